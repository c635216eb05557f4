// Nodes that a name server lists as a service: host and port of each (RFC 2782).
#pragma once

#include <cluster/sync/join_target.hpp>
#include <common/base/bytes.hpp>

namespace otento::sync {

/// The targets of a name server's answer, whatever came with them.
[[nodiscard]] Result<std::vector<JoinTarget>, std::string> read_service_answer(BytesView message);

/// Asks the name servers of this machine, as long as they take.
/// @param name  As `_otento._tcp.prod.internal`.
[[nodiscard]] Result<std::vector<JoinTarget>, std::string> look_up_service(const std::string& name);

}  // namespace otento::sync
