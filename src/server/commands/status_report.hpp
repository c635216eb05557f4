// The output of `otento status`: a running node's identity, readiness and member list.
#pragma once

#include <common/base/result.hpp>
#include <common/jsonrpc/json.hpp>

#include <string>

namespace otento::commands {

/// A node's status, formatted for people and for scripts.
struct StatusReport {
    bool ready = false;
    std::string text;  ///< A summary and a table of the members.
    std::string json;  ///< The result of otento_status, with that of raft_cluster as `members`.
};

/// Formats the results of the RPC methods otento_status and raft_cluster.
[[nodiscard]] StatusReport format_status(jsonrpc::Value status, jsonrpc::Value members);

/// Queries the node at `endpoint`, and returns its formatted status.
[[nodiscard]] Result<StatusReport, std::string> fetch_status(const std::string& endpoint);

}  // namespace otento::commands
