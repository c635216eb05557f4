// What readers see: an immutable view of the chain at its committed head. RPC threads take one and
// keep it as long as a request lasts; they never touch the ledger thread's objects.
#pragma once

#include <ledger/chain/log_query.hpp>
#include <ledger/state/account_proof.hpp>
#include <ledger/types/block.hpp>
#include <ledger/types/genesis.hpp>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace otento::chain {

using state::Found;
using state::ReadFault;
using types::Block;
using types::Header;
using types::Receipt;
using types::Transaction;

/// A stored block with what execution added. Immutable, shared.
struct ExecutedBlock {
    std::shared_ptr<const Block> block;
    Hash hash;
    std::vector<Hash> tx_hashes;
    std::vector<Address> senders;
    std::vector<Receipt> receipts;
    uint64_t encoded_size = 0;  ///< Bytes of the block's RLP.
};

struct TxLocation {
    uint64_t number = 0;
    uint32_t index = 0;
};

/// A block that exists and was not fetched yet.
[[nodiscard]] ReadFault not_here_yet(uint64_t number);
/// `what` is on this node's disk and cannot be read, now or for good.
[[nodiscard]] ReadFault unreadable(std::string_view what);

/// Null: there is no such block.
using FoundBlock = Result<std::shared_ptr<const ExecutedBlock>, ReadFault>;

using LogVisitor = std::function<void(const LogAt&)>;
/// The matching logs of a block, in order.
void for_each_match(const ExecutedBlock& block, const LogQuery& query, const LogVisitor& visit);

/// Thread-safe, immutable. What does not exist is an empty answer; what exists and cannot be shown
/// is a fault.
class ChainView {
  public:
    ChainView() = default;
    ChainView(const ChainView&) = delete;
    ChainView& operator=(const ChainView&) = delete;
    virtual ~ChainView() = default;

    [[nodiscard]] virtual const types::ChainConfig& config() const = 0;
    [[nodiscard]] virtual uint64_t head_number() const = 0;
    [[nodiscard]] virtual std::shared_ptr<const ExecutedBlock> head() const = 0;
    /// Blocks from 1 up to this one are not here yet: the chain began with a fetched state, and
    /// they follow from the newest to the oldest, also while this view is in use. At most 1: all
    /// are here.
    [[nodiscard]] virtual uint64_t blocks_begin() const = 0;
    /// Returns the block at which this chain started from a state without history, or 0 once the
    /// history is complete. Until then, a lookup of an earlier state or of a hash that is not in
    /// the indexes gives a ReadFault (history.hpp).
    [[nodiscard]] virtual uint64_t missing_history() const { return 0; }
    /// Nothing above the head exists, here and below.
    [[nodiscard]] virtual FoundBlock block(uint64_t number) const = 0;
    [[nodiscard]] virtual Found<uint64_t> number_of(const Hash& block_hash) const = 0;
    [[nodiscard]] virtual Found<Header> header(uint64_t number) const = 0;
    [[nodiscard]] virtual Found<Hash> hash_of(uint64_t number) const = 0;
    /// Returns the sum of the difficulties up to a block, if the chain began under GoQuorum's rules
    /// and the sum is known yet (total_difficulty.hpp).
    [[nodiscard]] virtual std::optional<uint256> total_difficulty(uint64_t /*number*/) const {
        return std::nullopt;
    }
    /// Blocks that may have matching logs, in a step from `from` towards `to`, at most the head.
    [[nodiscard]] virtual LogCandidates log_candidates(uint64_t from, uint64_t to,
                                                       const LogQuery& query) const;
    /// As for_each_match(), of a block up to the head. After a fault what was visited is void.
    [[nodiscard]] virtual Result<void, ReadFault> visit_logs(uint64_t number, const LogQuery& query,
                                                             const LogVisitor& visit) const;
    /// The block that it names has the transaction there, or is a fault.
    [[nodiscard]] virtual Found<TxLocation> find_transaction(const Hash& tx_hash) const = 0;
    /// World state after block `number`; empty if it was pruned. Accounts carry exact storage
    /// roots.
    [[nodiscard]] virtual Found<state::StateReader> state_at(uint64_t number) const = 0;
    /// Proves an account and slots of it in the state after block `number`; empty if it was pruned.
    [[nodiscard]] virtual Found<state::AccountProof> prove(uint64_t number, const Address& address,
                                                           std::span<const Hash> slots) const = 0;
    /// For the roots of blocks that are simulated on top of block `number`; null if its state was
    /// pruned. The view outlives it.
    [[nodiscard]] virtual Result<std::unique_ptr<state::SimulatedRoots>, ReadFault> simulate_on(
        uint64_t number) const = 0;
    /// Log index of the consensus entry that carried the head.
    [[nodiscard]] virtual uint64_t applied_index() const = 0;
};

/// Nonce of an account's next transaction, as of the head.
[[nodiscard]] Result<uint64_t, ReadFault> next_nonce(const ChainView& view, const Address& address);

/// Returns the number of blocks whose content or history this node does not have yet.
[[nodiscard]] inline uint64_t missing_blocks(const ChainView& view) {
    const uint64_t begin = view.blocks_begin();
    return std::max(begin - std::min<uint64_t>(begin, 1), view.missing_history());
}

}  // namespace otento::chain
