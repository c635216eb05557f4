// The HTTP transport, which keeps its connection open between calls.
#include <common/client/transport.hpp>

#include <common/net/http_client.hpp>

#include <fmt/core.h>

#include <cstdlib>

namespace otento::client {
namespace {

class HttpTransport final : public Transport {
  public:
    HttpTransport(std::string url, const TransportOptions& options)
        : request_{.url = std::move(url),
                   // Suppressing "Expect: 100-continue" saves a round trip for large bodies.
                   .headers = {"Content-Type: application/json", "Expect:"},
                   .body_mode = net::HttpClientRequest::BodyMode::post,
                   .decompress = true,
                   .connect_timeout_ms = options.connect_timeout_ms,
                   .timeout_ms = options.timeout_ms,
                   .response_bytes_max = options.response_bytes_max,
                   .interrupted = options.interrupted} {
        if (options.accepts_stale) {
            request_.headers.emplace_back("Otento-Fresh: false");
        }
        // OpenSSL's variable for a private CA. libcurl does not read it by itself.
        if (const char* const authorities = std::getenv("SSL_CERT_FILE")) {
            request_.ca_file = authorities;
        }
        if (!options.bearer.empty()) {
            request_.headers.push_back("Authorization: Bearer " + options.bearer);
        }
    }

    [[nodiscard]] const std::string& endpoint() const noexcept override { return request_.url; }

    [[nodiscard]] Result<std::string, TransportFailure> exchange(std::string_view text) override {
        request_.body = text;
        auto response = client_.send(request_);
        request_.body = {};
        if (!response) {
            return Err(to_failure(response.error()));
        }
        if (response->status != 200) {
            return Err(TransportFailure{
                TransportError::refused,
                fmt::format("{} responded with HTTP status {}: {}", endpoint(), response->status,
                            std::string_view(response->body).substr(0, 200))});
        }
        return std::move(response->body);
    }

  private:
    [[nodiscard]] TransportFailure to_failure(const net::HttpClientError& error) const {
        using Kind = net::HttpClientError::Kind;
        std::string detail = fmt::format("{}: {}", endpoint(), error.text);
        switch (error.kind) {
            case Kind::too_large:
                return {TransportError::too_large, std::move(detail)};
            case Kind::timed_out:
                return {TransportError::timed_out, std::move(detail)};
            case Kind::bad_url:
                return {TransportError::bad_endpoint, std::move(detail)};
            case Kind::resolve_failed:
                return {TransportError::unreachable, std::move(detail)};
            case Kind::connect_failed:
                return {TransportError::unreachable,
                        fmt::format("{}: cannot connect; check that a node is running with --http, "
                                    "and that --http.addr and --http.port match this URL",
                                    endpoint())};
            case Kind::interrupted:
                return {TransportError::interrupted,
                        std::string(to_string(TransportError::interrupted))};
            default:
                return {TransportError::broken, std::move(detail)};
        }
    }

    /// The HTTP request that is reused for every JSON-RPC call. Only its body changes.
    net::HttpClientRequest request_;
    net::HttpClient client_;
};

}  // namespace

std::unique_ptr<Transport> make_http_transport(std::string url, const TransportOptions& options) {
    return std::make_unique<HttpTransport>(std::move(url), options);
}

}  // namespace otento::client
