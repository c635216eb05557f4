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
constexpr int LOGINS_MAX = 2;

bool mentions(std::string_view text, std::string_view phrase) {
    return text.find(phrase) != std::string_view::npos;
}

}  // namespace

Failure read_failure(const std::string& server, const std::string& body) {
    const auto document = jsonrpc::parse(body.substr(0, body.find('\n')));
    std::string message;
    if (document && document->root().is_object()) {
        // A streamed response nests the message inside an "error" object.
        const auto inner = document->root().find("error");
        message = inner && inner->is_object()
                      ? std::string(jsonrpc::text_of(*inner, "message"))
                      : std::string(jsonrpc::text_of(document->root(), "error"));
    }
    if (message.empty() && !body.starts_with('<')) {
        message = body.substr(0, std::min<size_t>(body.find('\n'), 200));
    }
    // These are etcd's own error messages (server/etcdserver/api/v3rpc/rpctypes).
    const Failure::Kind kind = mentions(message, "database space exceeded") ? Failure::no_space
                               : mentions(message, "request is too large")  ? Failure::too_large
                               : mentions(message, "larger than max")       ? Failure::too_large
                               : mentions(message, "requested lease not found")
                                   ? Failure::lease_expired
                               : mentions(message, "request timed out") ? Failure::unreachable
                               : mentions(message, "no leader")         ? Failure::unreachable
                               : mentions(message, "leader changed")    ? Failure::unreachable
                               : mentions(message, "too many requests") ? Failure::unreachable
                               : mentions(message, "connection")        ? Failure::unreachable
                                                                        : Failure::refused;
    return {.kind = kind,
            .text = fmt::format("{}: {}", server,
                                message.empty()
                                    ? "the response is not from an etcd server; check the endpoint"
                                    : message)};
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
    const auto response = exchange_->post(server + "/v3/auth/authenticate", body.take(), "");
    if (!response || response->status != 200) {
        return Err(Exchange::error_of(server, response));
    }
    const auto document = jsonrpc::parse(response->body);
    token_ = document ? std::string(jsonrpc::text_of(document->root(), "token")) : std::string();
    return {};
}

Result<jsonrpc::Document, Failure> Client::call(const std::string& path, const std::string& body) {
    if (!exchange_) {
        exchange_ = std::make_unique<Exchange>(access_, *stopping_);
    }
    int logins = 0;
    for (size_t tried = 0;;) {
        const std::string& server = access_.endpoints[current_];
        if (!access_.user.empty() && token_.empty()) {
            TRY_VOID(log_in());
            ++logins;
        }
        auto response = exchange_->post(server + path, body, token_);
        if (response && response->status == 200) {
            auto document =
                jsonrpc::parse(std::move(response->body), {.bytes_max = RESPONSE_BYTES_MAX});
            return document ? Result<jsonrpc::Document, Failure>(*std::move(document))
                            : Err(Failure{.kind = Failure::refused,
                                          .text = server + ": the response is not valid JSON; "
                                                           "check that this is an etcd endpoint"});
        }
        if (response && mentions(response->body, "invalid auth token") && logins < LOGINS_MAX) {
            token_.clear();
            continue;
        }
        using HttpError = net::HttpClientError::Kind;
        const bool never_sent = !response && (response.error().kind == HttpError::connect_failed ||
                                              response.error().kind == HttpError::resolve_failed);
        const Failure failure = Exchange::error_of(server, response);
        if (failure.kind == Failure::unreachable) {
            current_ = (current_ + 1) % access_.endpoints.size();
        }
        if (!never_sent || ++tried == access_.endpoints.size() || *stopping_) {
            return Err(failure);
        }
    }
}

Failure Client::listen(const std::string& path, const std::string& body,
                       const std::function<bool(std::string line)>& on_line) {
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
    const auto response = exchange_->stream(server + path, body, token_, on_line);
    current_ = (current_ + 1) % access_.endpoints.size();
    return {.text = fmt::format(
                "{}: {}", server,
                response ? "the etcd server ended the response stream" : response.error().text)};
}

}  // namespace otento::etcd
