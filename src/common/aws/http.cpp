#include <common/aws/http.hpp>

#include <common/net/http_client.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

namespace otento::aws {
namespace {

class NetworkHttp final : public Http {
  public:
    explicit NetworkHttp(HttpOptions options) : options_(std::move(options)) {}

    [[nodiscard]] Result<Response, HttpFailure> send(const Request& request,
                                                     const ExchangeOptions& exchange) override {
        using BodyMode = net::HttpClientRequest::BodyMode;
        const bool has_body =
            !request.body.empty() || request.method == "PUT" || request.method == "POST";
        Bytes body;
        net::HttpClientRequest outgoing{
            .url = url_of(request) + exchange.raw_query,
            .method = request.method,
            .headers = {"Expect:"},  // Suppressing "Expect: 100-continue" saves a round trip.
            .body_mode = has_body ? BodyMode::upload : BodyMode::none,
            .body = as_text(request.body),
            .path_as_is = true,  // The signature covers the exact path.
            .connect_timeout_ms = options_.connect_timeout_ms,
            .stall_timeout_s = options_.stall_timeout_s,
            .response_bytes_max = exchange.response_bytes_max,
            .ca_file = options_.ca_file,
            .keep_headers = true,
            .interrupted = options_.interrupted};
        outgoing.on_data = [&body](std::string_view chunk) {
            append(body, bytes_of(chunk));
            return true;
        };
        for (const auto& [name, value] : request.headers) {
            outgoing.headers.push_back(fmt::format("{}: {}", name, value));
        }
        auto received = client_.send(outgoing);
        if (!received) {
            return Err(to_failure(request.endpoint, received.error()));
        }
        return Response{.status = received->status,
                        .headers = std::move(received->headers),
                        .body = std::move(body)};
    }

  private:
    static HttpFailure to_failure(const std::string& endpoint, const net::HttpClientError& error) {
        using Kind = net::HttpClientError::Kind;
        const bool permanent = error.kind == Kind::not_initialized || error.kind == Kind::bad_url ||
                               error.kind == Kind::untrusted_certificate ||
                               error.kind == Kind::too_large;
        return {.text = fmt::format("{}: {}", endpoint, error.text),
                .temporary = !permanent,
                .interrupted = error.kind == Kind::interrupted};
    }

    const HttpOptions options_;
    net::HttpClient client_;
};

}  // namespace

std::optional<std::string> Response::header(std::string_view name) const {
    const auto found = std::ranges::find(headers, name, &Pairs::value_type::first);
    return found == headers.end() ? std::nullopt : std::optional(found->second);
}

std::unique_ptr<Http> make_http(HttpOptions options) {
    if (const char* const bundle = std::getenv("AWS_CA_BUNDLE");
        bundle != nullptr && options.ca_file.empty()) {
        options.ca_file = bundle;
    }
    return std::make_unique<NetworkHttp>(std::move(options));
}

}  // namespace otento::aws
