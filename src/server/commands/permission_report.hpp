// The output of `otento permission`: organisations with their roles, accounts and nodes, and the
// change that awaits approval.
#pragma once

#include <common/base/result.hpp>
#include <common/jsonrpc/json.hpp>

#include <string>

namespace otento::commands {

/// Formats the result of the RPC method otento_permissions for a terminal.
/// @param endpoint  The node's endpoint, for the command that approves a pending change.
[[nodiscard]] std::string format_permissions(jsonrpc::Value permissions,
                                             const std::string& endpoint);

/// Queries the node at `endpoint`, and returns its formatted permissions.
[[nodiscard]] Result<std::string, std::string> fetch_permissions(const std::string& endpoint);

}  // namespace otento::commands
