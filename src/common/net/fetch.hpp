// Downloads a small document over HTTP or HTTPS.
#pragma once

#include <common/base/result.hpp>

#include <cstddef>
#include <cstdint>
#include <string>

namespace otento::net {

struct FetchOptions {
    uint32_t timeout_ms = 5'000;
    size_t bytes_max = size_t{1} << 20;
    std::string bearer = {};  ///< Bearer token that authenticates the request. Empty sends none.
    std::string basic = {};   ///< USER:PASSWORD for HTTP Basic authentication. Empty sends none.
    /// Body of type application/x-www-form-urlencoded. If it is not empty, the request is a POST.
    std::string form = {};
};

/// Requests `url` and returns the response body. Does not follow redirects. Any status other than
/// 200 is an error, and the error message names the URL.
[[nodiscard]] Result<std::string, std::string> fetch(const std::string& url,
                                                     const FetchOptions& options = {});

}  // namespace otento::net
