// The HTTP interface of the AWS clients. It sends one request at a time and reuses connections.
#pragma once

#include <common/aws/request.hpp>
#include <common/base/result.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace otento::aws {

struct HttpOptions {
    uint32_t connect_timeout_ms = 5'000;
    /// File of CA certificates that verify servers. Empty selects AWS_CA_BUNDLE or, if that is not
    /// set, the system's certificates.
    std::string ca_file{};
    /// A request fails if it transfers no data for this many seconds.
    uint32_t stall_timeout_s = 20;
    /// Called at least once a second during a request. Returning true cancels the request.
    std::function<bool()> interrupted = {};
};

struct Response {
    long status = 0;
    Pairs headers = {};  ///< Response headers with lowercase names.
    Bytes body = {};

    /// Returns the value of the first header with this lowercase name, or nothing if there is none.
    [[nodiscard]] std::optional<std::string> header(std::string_view name) const;
};

struct HttpFailure {
    std::string text;  ///< Error message that names the server.
    /// True if the failure is temporary, so that sending the request again may succeed.
    bool temporary = true;
    bool interrupted = false;  ///< True if HttpOptions::interrupted cancelled the request.
};

struct ExchangeOptions {
    size_t response_bytes_max = size_t{8} << 20;
    /// Query string, including its "?", that is appended to the URL unchanged.
    std::string raw_query = {};
};

/// Sends HTTP requests for the AWS clients, so that tests can replace the network. Not thread-safe.
class Http {
  public:
    Http() = default;
    Http(const Http&) = delete;
    Http& operator=(const Http&) = delete;
    virtual ~Http() = default;

    [[nodiscard]] virtual Result<Response, HttpFailure> send(const Request& request,
                                                             const ExchangeOptions& exchange) = 0;
};

/// Returns an Http that uses the network. It does not follow redirects, because a signature is
/// valid for one host only.
[[nodiscard]] std::unique_ptr<Http> make_http(HttpOptions options = {});

}  // namespace otento::aws
