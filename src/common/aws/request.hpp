// A request to a service of AWS before it is signed and sent.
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
    std::string endpoint;  ///< "https://s3.eu-central-1.amazonaws.com", without a slash behind it.
    std::string path = "/";  ///< As it is meant, without escapes; so are names and values of:
    Pairs query = {};
    Pairs headers = {};  ///< Names in small letters.
    BytesView body = {};
};

/// Everything but letters, digits and "-._~" as %XX, the slash too unless it is kept.
[[nodiscard]] std::string uri_encode(std::string_view text, bool keep_slash = false);

/// "a=1&b=": sorted, as it is signed.
[[nodiscard]] std::string query_text(const Pairs& query);

[[nodiscard]] std::string url_of(const Request& request);
/// What HTTP names in the header `Host`: without a port that goes without saying.
[[nodiscard]] std::string host_of(std::string_view endpoint);

}  // namespace otento::aws
