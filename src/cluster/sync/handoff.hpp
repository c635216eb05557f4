// What becomes of the transactions that a node has accepted when it is removed: it offers them to
// the members, which answer for them from then on, until all of them have a new home.
#pragma once

#include <cluster/p2p/conversation.hpp>
#include <cluster/sync/requests.hpp>
#include <ledger/txpool/rejection.hpp>
#include <ledger/types/recovered_transaction.hpp>

#include <functional>
#include <string>
#include <vector>

namespace otento::sync {

/// The ledger as the giver needs it; called on any thread, may block.
struct Unsettled {
    /// Accepted here and not known to be committed, oldest first.
    std::function<std::vector<types::EncodedTransaction>()> list;
    /// Somebody else answers for these.
    std::function<void(std::vector<Hash>)> settle;
};

struct HandoffResult {
    size_t settled = 0;
    size_t refused = 0;
    std::string first_refusal{};
};
/// Offers everything to one member. Blocks; settles what that member takes.
[[nodiscard]] Result<HandoffResult, std::string> hand_off(p2p::Conversation& member,
                                                          const Unsettled& unsettled);

/// The taker's end: submits all of them and answers with one text each, in their order. Empty:
/// this node answers for it now, or the ledger is past it.
void accept_handoff(std::vector<Bytes> transactions,
                    const std::function<void(Bytes, txpool::SubmitDone)>& submit,
                    std::function<void(std::vector<std::string>)> done);

}  // namespace otento::sync
