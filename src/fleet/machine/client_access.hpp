// Decides which clients of a fleet need the operator's token to change the cluster. The nodes
// enforce it. They see the balancer as a local program, so the balancer marks the requests that
// need a token.
#pragma once

#include <fleet/machine/node_flags.hpp>

namespace otento::machine {

/// Returns true if HOST:PORT accepts connections from this machine only.
[[nodiscard]] bool is_loopback_listener(std::string_view address);
/// Returns true if non-browser clients of the load balancer need the operator token to change the
/// cluster.
[[nodiscard]] bool balancer_requires_token(const Fleet& fleet);

/// Returns true if the node program supports --rpc.operator-token. The older release built from
/// commit ec390ea does not.
[[nodiscard]] bool enforces_operator_token(const std::string& program);
/// Returns the file with the secret that signs operator tokens. The path is empty if the node flags
/// select an identity provider or client certificates.
[[nodiscard]] std::string operator_secret_file(const std::string& folder, const Fleet& fleet);
/// Returns the node flags that enforce the fleet's --operator-token setting, turn on the session
/// guarantees, and give the nodes of a permissioned fleet its accounts' keys. Also creates the JWT
/// secret that all nodes share, unless it exists.
[[nodiscard]] Result<NodeFlags, std::string> access_flags(const std::string& folder,
                                                          const Fleet& fleet, const Node& node);

/// Returns a warning for each way in which clients can change the cluster without the operator
/// token.
[[nodiscard]] std::vector<std::string> access_warnings(const Fleet& fleet);

}  // namespace otento::machine
