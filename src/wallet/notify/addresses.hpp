// Classifies IP addresses, so that a webhook cannot reach the wallet's own network.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>
#include <string_view>

namespace otento::notify {

/// Returns the 4 or 16 bytes of a host that is an IP address. IPv6 may be in square brackets.
[[nodiscard]] std::optional<Bytes> parse_ip_address(std::string_view host);
/// Returns true if an address of 4 or 16 bytes is globally reachable. Source: the IANA registries
/// of special-purpose addresses (RFC 6890).
[[nodiscard]] bool is_public_address(BytesView address) noexcept;
/// Returns true if a URL's host is `localhost` or a loopback address.
[[nodiscard]] bool is_loopback(std::string_view host);

}  // namespace otento::notify
