// Transaction handoff. A node that was removed from the cluster sends the uncommitted transactions
// that it had accepted to a remaining member, which becomes responsible for them.
#pragma once

#include <cluster/p2p/conversation.hpp>
#include <cluster/sync/requests.hpp>
#include <ledger/txpool/rejection.hpp>
#include <ledger/types/recovered_transaction.hpp>

#include <functional>
#include <string>
#include <vector>

namespace otento::sync {

/// Callbacks with which a node that was removed from the cluster lists the uncommitted transactions
/// that it accepted, and drops them once a remaining member has taken them. They may be called on
/// any thread and may block.
struct Unsettled {
    /// Returns the transactions that this node accepted and has not seen committed, oldest first.
    std::function<std::vector<types::EncodedTransaction>()> list;
    /// Stops tracking the transactions with these hashes, because another member is now responsible
    /// for getting them committed.
    std::function<void(std::vector<Hash>)> settle;
};

/// How many transactions a member accepted and rejected in a handoff, and its first rejection
/// reason.
struct HandoffResult {
    size_t settled = 0;
    size_t rejected = 0;
    std::string first_rejection{};
};
/// Sends all of this node's accepted, uncommitted transactions to `member`, and stops tracking
/// those that the member accepts. Blocks until the member has responded.
[[nodiscard]] Result<HandoffResult, std::string> hand_off(p2p::Conversation& member,
                                                          const Unsettled& unsettled);

/// Handles a handoff on the receiving member. Submits each transaction and calls `done` with one
/// rejection reason per transaction, in order. An empty reason means that this node is now
/// responsible for the transaction, or that its nonce is already used.
void accept_handoff(std::vector<Bytes> transactions,
                    const std::function<void(Bytes, txpool::SubmitDone)>& submit,
                    std::function<void(std::vector<std::string>)> done);

}  // namespace otento::sync
