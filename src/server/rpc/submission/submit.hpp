// Submission of an encoded transaction to this node's pool, for all methods that do so.
#pragma once

#include <server/rpc/method.hpp>

namespace otento::rpc {

/// Returns an error if the RPC options forbid the transaction: its fee exceeds the cap, or it has
/// no replay protection. A transaction that does not decode passes, because the pool reports that.
[[nodiscard]] Result<void, Error> check_submission(const Backend& backend, BytesView encoded,
                                                   const Options& options);

/// Replies with the hash, which says no more than that the transaction is in the pool.
void submit(Backend& backend, const Options& options, Bytes encoded, Reply reply);

}  // namespace otento::rpc
