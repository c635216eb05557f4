// Looks up the hosts and ports of nodes in DNS SRV records (RFC 2782).
#pragma once

#include <cluster/sync/join_target.hpp>
#include <common/base/bytes.hpp>

namespace otento::sync {

/// Returns the hosts and ports of the SRV records in a DNS response. Other records are ignored.
[[nodiscard]] Result<std::vector<JoinTarget>, std::string> parse_srv_response(BytesView message);

/// Queries the system's DNS resolver for SRV records. Blocks until it responds or times out.
/// @param name  For example `_otento._tcp.prod.internal`.
[[nodiscard]] Result<std::vector<JoinTarget>, std::string> resolve_srv(const std::string& name);

}  // namespace otento::sync
