// Decides what a call needs from the other members before a node with session guarantees runs it.
#pragma once

#include <common/jsonrpc/envelope.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

/// Adds what `request` needs to `query`. It leaves `query` unset if the method does not read the
/// chain, so that such a call works even while the cluster has no leader.
void extend_session_query(std::optional<consistency::Query>& query, Reads::Kind reads,
                          const jsonrpc::Request& request, const Backend& backend);

/// Returns a function that calls `reply` once this node may show its newest block.
[[nodiscard]] Reply after_announcement(const Backend& backend, Reply reply);

/// Returns the error for a call that did not run, because this node could not catch up.
[[nodiscard]] Error session_unavailable(const Backend& backend);

}  // namespace otento::rpc
