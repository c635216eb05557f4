// A blocking HTTP client, built on libcurl.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace otento::net {

/// One HTTP request with its limits. The viewed data must stay valid until the request has ended.
struct HttpClientRequest {
    /// Selects how the request body is sent.
    enum class BodyMode : uint8_t {
        /// Sends the HTTP request without a body. The method defaults to GET.
        none,
        /// Sends the body as an HTTP POST, by default with the content type
        /// application/x-www-form-urlencoded. The body is sent again if a reused connection turns
        /// out to be closed.
        post,
        /// Sends the body as an upload: the HTTP method defaults to PUT, and no content type is
        /// added.
        upload,
    };

    std::string url = {};     ///< URL to request. Only http and https are allowed.
    std::string method = {};  ///< HTTP method. Empty selects the default of `body_mode`.
    /// Header lines of the form "Name: value". "Name:" suppresses a header that libcurl would add.
    std::vector<std::string> headers = {};
    std::string bearer = {};  ///< Token for bearer authentication. Empty sends none.
    BodyMode body_mode = BodyMode::none;
    std::string_view body = {};
    bool path_as_is = false;  ///< If true, "." and ".." in the URL's path are not resolved.
    bool decompress = false;  ///< If true, the client accepts and decodes compressed responses.

    uint32_t connect_timeout_ms = 0;  ///< Time limit for connecting. 0 selects libcurl's 300 s.
    uint32_t timeout_ms = 0;          ///< Time limit for the entire request. 0 means no limit.
    /// The request fails if it transfers less than one byte per second for this many seconds.
    /// 0 means no limit.
    uint32_t stall_timeout_s = 0;
    /// If true, TCP keepalive probes start after 10 idle seconds and repeat every 5 seconds.
    bool tcp_keepalive = false;
    /// Maximum size of the response body in bytes. A larger body fails the request.
    size_t response_bytes_max = SIZE_MAX;

    std::string ca_file = {};  ///< CA certificates that verify the server. Empty uses the system's.
    std::string certificate_file = {};  ///< TLS client certificate in PEM form. Empty sends none.
    std::string key_file = {};          ///< Private key of the client certificate, in PEM form.

    bool keep_headers = false;  ///< If true, the response includes its first 100 headers.
    /// Receives the response body in chunks as it arrives, and returns false to end the request.
    /// If it is empty, the body is stored in the response instead.
    std::function<bool(std::string_view chunk)> on_data = {};
    /// Called about once a second and after each signal. Returning true ends the request.
    std::function<bool()> interrupted = {};
};

/// A complete HTTP response, with any status code.
struct HttpClientResponse {
    long status = 0;
    /// Response headers with lowercase names. Empty unless the request set `keep_headers`.
    std::vector<std::pair<std::string, std::string>> headers = {};
    std::string body = {};  ///< Response body. Empty if the request set `on_data`.
};

/// Describes why a request got no complete response.
struct HttpClientError {
    enum class Kind : uint8_t {
        not_initialized,        ///< libcurl could not be initialized.
        bad_url,                ///< The URL is malformed, or its scheme is not http or https.
        resolve_failed,         ///< The host name did not resolve, so nothing was sent.
        connect_failed,         ///< No connection could be opened, so nothing was sent.
        untrusted_certificate,  ///< The server's TLS certificate failed verification.
        timed_out,              ///< One of the request's time limits expired.
        too_large,              ///< The response body exceeded `response_bytes_max`.
        interrupted,            ///< The request's `interrupted` callback returned true.
        /// The HTTP request failed for a reason that has no error code of its own, for example
        /// because the `on_data` callback returned false.
        other,
    };

    Kind kind = Kind::other;
    std::string text = {};  ///< Description of the failure for users. It does not name the server.
};

/// Sends HTTP requests one at a time and keeps connections open between them. It never follows
/// redirects, and it uses the proxy that http_proxy, https_proxy and no_proxy select. Only one
/// thread may use a client at a time.
class HttpClient {
  public:
    /// Sends the request and waits until the response is complete. No setting of an earlier request
    /// carries over.
    [[nodiscard]] Result<HttpClientResponse, HttpClientError> send(
        const HttpClientRequest& request);

  private:
    /// The libcurl handle, which owns the open connections. The first request creates it.
    std::unique_ptr<void, void (*)(void*)> handle_{nullptr, nullptr};
};

}  // namespace otento::net
