// HTTP requests, one after another, over connections that stay open.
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
    /// File of the authorities that servers are believed; empty: AWS_CA_BUNDLE, or the system's.
    std::string ca_file{};
    uint32_t stall_timeout_s = 20;  ///< An exchange that moves nothing for so long has failed.
    /// Asked at least once a second while an answer is awaited; true ends the exchange.
    std::function<bool()> interrupted = {};
};

struct Response {
    long status = 0;
    Pairs headers = {};  ///< Names in small letters.
    Bytes body = {};

    [[nodiscard]] std::optional<std::string> header(std::string_view name) const;
};

struct HttpFailure {
    std::string text;          ///< A sentence that names the server.
    bool temporary = true;     ///< Another try may do better.
    bool interrupted = false;  ///< As HttpOptions::interrupted wanted.
};

struct ExchangeOptions {
    size_t response_bytes_max = size_t{8} << 20;
    std::string raw_query = {};  ///< Goes behind the path as it is, with its question mark.
};

/// One thread.
class Http {
  public:
    Http() = default;
    Http(const Http&) = delete;
    Http& operator=(const Http&) = delete;
    virtual ~Http() = default;

    [[nodiscard]] virtual Result<Response, HttpFailure> send(const Request& request,
                                                             const ExchangeOptions& exchange) = 0;
};

/// The real one. It follows no redirection: what is signed for one host means nothing to another.
[[nodiscard]] std::unique_ptr<Http> make_http(HttpOptions options = {});

}  // namespace otento::aws
