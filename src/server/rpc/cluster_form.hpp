// The members of the cluster as JSON (docs/reference/goquorum-network.md#cluster-members).
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <server/rpc/backend.hpp>

namespace otento::rpc {

void write_cluster(jsonrpc::Writer& out, const std::vector<ClusterMember>& members);

/// The same with `inSync`: whether it has what this node has, whose newest block is `head`, but for
/// the last moment.
void write_cluster_sync(jsonrpc::Writer& out, const std::vector<ClusterMember>& members,
                        uint64_t head);

/// The same with `number`, the newest block that each member has told of, or null.
void write_cluster_progress(jsonrpc::Writer& out, const std::vector<ClusterMember>& members);

}  // namespace otento::rpc
