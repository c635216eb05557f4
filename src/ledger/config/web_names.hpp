// Converts the values of --http.vhosts, --http.corsdomain and similar flags to the forms that
// browsers send in the Host and Origin headers.
#pragma once

#include <string>
#include <string_view>

namespace otento::config {

/// Returns the host name in `entry`, without scheme, port and path.
[[nodiscard]] std::string virtual_host_of(std::string_view entry);

/// Returns `entry` without a path and without its scheme's default port (RFC 6454 section 6.2).
[[nodiscard]] std::string origin_of(std::string_view entry);

}  // namespace otento::config
