// An HTTP request to an AWS service, before it is signed and sent.
#pragma once

#include <common/base/bytes.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace otento::aws {

using Pairs = std::vector<std::pair<std::string, std::string>>;

struct Request {
    std::string method = "GET";
    /// Scheme and host without a trailing slash, such as "https://s3.eu-central-1.amazonaws.com".
    std::string endpoint;
    std::string path = "/";  ///< URL path without percent-encoding.
    /// Query parameters, with names and values not yet percent-encoded.
    Pairs query = {};
    Pairs headers = {};  ///< Request headers with lowercase names.
    BytesView body = {};
};

/// Returns `text` with every byte except letters, digits and "-._~" encoded as %XX. Slashes stay
/// unchanged if `keep_slash` is true.
[[nodiscard]] std::string uri_encode(std::string_view text, bool keep_slash = false);

/// Returns the canonical query string used for signing: percent-encoded and sorted, as in "a=1&b=".
[[nodiscard]] std::string query_text(const Pairs& query);

[[nodiscard]] std::string url_of(const Request& request);
/// Returns the value of the Host header for `endpoint`. It omits the scheme's default port.
[[nodiscard]] std::string host_of(std::string_view endpoint);

}  // namespace otento::aws
