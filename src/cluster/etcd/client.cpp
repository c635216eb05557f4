#include <cluster/etcd/client.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/net/http_client.hpp>

#include <fmt/core.h>

namespace otento::etcd {
namespace {

constexpr uint32_t CONNECT_TIMEOUT_MS = 1'000;
constexpr uint32_t STALL_TIMEOUT_S = 2;
constexpr uint32_t REQUEST_TIMEOUT_MS = 30'000;
constexpr size_t RESPONSE_BYTES_MAX = size_t{64} << 20;
// Maximum number of logins per call. An expired token causes one more login.
constexpr int LOG_INS = 2;

bool says(std::string_view text, std::string_view words) {
    return text.find(words) != std::string_view::npos;
}

}  // namespace

Failure read_failure(const std::string& server, const std::string& body) {
    const auto document = jsonrpc::parse(body.substr(0, body.find('\n')));
    std::string said;
    if (document && document->root().is_object()) {
        // A streamed response nests the message inside an "error" object.
        const auto inner = document->root().find("error");
        said = inner && inner->is_object()
                   ? std::string(jsonrpc::text_of(*inner, "message"))
                   : std::string(jsonrpc::text_of(document->root(), "error"));
    }
    if (said.empty() && !body.starts_with('<')) {
        said = body.substr(0, std::min<size_t>(body.find('\n'), 200));
    }
    // These are etcd's own error messages (server/etcdserver/api/v3rpc/rpctypes).
    const Failure::Kind kind = says(said, "database space exceeded")     ? Failure::no_space
                               : says(said, "request is too large")      ? Failure::too_large
                               : says(said, "larger than max")           ? Failure::too_large
                               : says(said, "requested lease not found") ? Failure::lease_expired
                               : says(said, "request timed out")         ? Failure::unreachable
                               : says(said, "no leader")                 ? Failure::unreachable
                               : says(said, "leader changed")            ? Failure::unreachable
                               : says(said, "too many requests")         ? Failure::unreachable
                               : says(said, "connection")                ? Failure::unreachable
                                                                         : Failure::refused;
    return {
        .kind = kind,
        .text = fmt::format(
            "{}: {}", server,
            said.empty() ? "the response is not from an etcd server; check the endpoint" : said)};
}

/// Sends POST requests to etcd servers over connections that stay open.
class Client::Exchange {
  public:
    using Response = Result<net::HttpClientResponse, net::HttpClientError>;

    Exchange(const Access& access, const std::atomic<bool>& stopping)
        : access_(access), stopping_(stopping) {}

    /// Sends a request and returns the complete response.
    Response post(const std::string& url, const std::string& body, const std::string& token) {
        net::HttpClientRequest request = make_request(url, body, token);
        request.timeout_ms = REQUEST_TIMEOUT_MS;
        request.stall_timeout_s = STALL_TIMEOUT_S;
        request.response_bytes_max = RESPONSE_BYTES_MAX;
        return http_.send(request);
    }

    /// Sends a request and passes each line of the response to `on_line` until it returns false.
    Response stream(const std::string& url, const std::string& body, const std::string& token,
                    const std::function<bool(std::string line)>& on_line) {
        net::HttpClientRequest request = make_request(url, body, token);
        // A watch may be idle for any length of time, so only TCP can detect a dead server.
        request.tcp_keepalive = true;
        std::string pending;
        request.on_data = [&](std::string_view chunk) {
            if (chunk.size() > RESPONSE_BYTES_MAX - pending.size()) {
                return false;
            }
            pending.append(chunk);
            for (size_t end = 0; (end = pending.find('\n')) != std::string::npos;) {
                std::string line = pending.substr(0, end);
                pending.erase(0, end + 1);
                if (!on_line(std::move(line))) {
                    return false;
                }
            }
            return true;
        };
        return http_.send(request);
    }

    /// Returns the error for a request that failed or whose HTTP status is not 200.
    static Failure error_of(const std::string& server, const Response& response) {
        return response ? read_failure(server, response->body)
                        : Failure{.text = fmt::format("{}: {}", server, response.error().text)};
    }

  private:
    net::HttpClientRequest make_request(const std::string& url, const std::string& body,
                                        const std::string& token) const {
        net::HttpClientRequest request{.url = url,
                                       .headers = {"Content-Type: application/json", "Expect:"},
                                       .body_mode = net::HttpClientRequest::BodyMode::post,
                                       .body = body,
                                       .connect_timeout_ms = CONNECT_TIMEOUT_MS,
                                       .ca_file = access_.authorities,
                                       .certificate_file = access_.certificate,
                                       .key_file = access_.key,
                                       .interrupted = [this] { return stopping_.load(); }};
        if (!token.empty()) {
            request.headers.push_back("Authorization: " + token);
        }
        return request;
    }

    const Access& access_;
    const std::atomic<bool>& stopping_;
    net::HttpClient http_;
};

Client::Client(Access access, const std::atomic<bool>& stopping)
    : access_(std::move(access)), stopping_(&stopping) {}
Client::~Client() = default;

Result<void, Failure> Client::log_in() {
    jsonrpc::Writer body;
    body.begin_object().key("name").string(access_.user);
    body.key("password").string(access_.password).end_object();
    const std::string& server = access_.endpoints[current_];
    const auto answer = exchange_->post(server + "/v3/auth/authenticate", body.take(), "");
    if (!answer || answer->status != 200) {
        return Err(Exchange::error_of(server, answer));
    }
    const auto document = jsonrpc::parse(answer->body);
    token_ = document ? std::string(jsonrpc::text_of(document->root(), "token")) : std::string();
    return {};
}

Result<jsonrpc::Document, Failure> Client::call(const std::string& path, const std::string& body) {
    if (!exchange_) {
        exchange_ = std::make_unique<Exchange>(access_, *stopping_);
    }
    int log_ins = 0;
    for (size_t tried = 0;;) {
        const std::string& server = access_.endpoints[current_];
        if (!access_.user.empty() && token_.empty()) {
            TRY_VOID(log_in());
            ++log_ins;
        }
        auto answer = exchange_->post(server + path, body, token_);
        if (answer && answer->status == 200) {
            auto document =
                jsonrpc::parse(std::move(answer->body), {.bytes_max = RESPONSE_BYTES_MAX});
            return document ? Result<jsonrpc::Document, Failure>(*std::move(document))
                            : Err(Failure{.kind = Failure::refused,
                                          .text = server + ": the response is not valid JSON; "
                                                           "check that this is an etcd endpoint"});
        }
        if (answer && says(answer->body, "invalid auth token") && log_ins < LOG_INS) {
            token_.clear();
            continue;
        }
        using HttpError = net::HttpClientError::Kind;
        const bool not_begun = !answer && (answer.error().kind == HttpError::connect_failed ||
                                           answer.error().kind == HttpError::resolve_failed);
        const Failure failure = Exchange::error_of(server, answer);
        if (failure.kind == Failure::unreachable) {
            current_ = (current_ + 1) % access_.endpoints.size();
        }
        if (!not_begun || ++tried == access_.endpoints.size() || *stopping_) {
            return Err(failure);
        }
    }
}

Failure Client::listen(const std::string& path, const std::string& body,
                       const std::function<bool(std::string line)>& hear) {
    if (!exchange_) {
        exchange_ = std::make_unique<Exchange>(access_, *stopping_);
    }
    const std::string server = access_.endpoints[current_];
    if (!access_.user.empty()) {
        if (auto done = log_in(); !done) {
            current_ = (current_ + 1) % access_.endpoints.size();
            return std::move(done).error();
        }
    }
    const auto answer = exchange_->stream(server + path, body, token_, hear);
    current_ = (current_ + 1) % access_.endpoints.size();
    return {.text =
                fmt::format("{}: {}", server,
                            answer ? "the server ended the response stream" : answer.error().text)};
}

}  // namespace otento::etcd
