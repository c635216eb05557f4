// A document from a URL.
#pragma once

#include <common/base/result.hpp>

#include <cstddef>
#include <cstdint>
#include <string>

namespace otento::net {

struct FetchOptions {
    uint32_t timeout_ms = 5'000;
    size_t bytes_max = size_t{1} << 20;
    std::string bearer = {};  ///< A token that says who asks.
    std::string form = {};    ///< Goes along by POST, as application/x-www-form-urlencoded.
};

/// GET, which follows no redirection. An error is a sentence that names the URL.
[[nodiscard]] Result<std::string, std::string> fetch(const std::string& url,
                                                     const FetchOptions& options = {});

}  // namespace otento::net
