// Writes the list of cluster members as JSON (docs/reference/goquorum-network.md#cluster-members).
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <server/rpc/backend.hpp>

namespace otento::rpc {

void write_cluster(jsonrpc::Writer& out, const std::vector<ClusterMember>& members);

/// Writes the members as JSON, each with an `inSync` field. It is true if the member is active and
/// not far behind `head`, this node's newest block.
void write_cluster_sync(jsonrpc::Writer& out, const std::vector<ClusterMember>& members,
                        uint64_t head);

/// Writes the members as JSON, each with a `number` field: the newest block that the member has
/// reported, or null.
void write_cluster_progress(jsonrpc::Writer& out, const std::vector<ClusterMember>& members);

}  // namespace otento::rpc
