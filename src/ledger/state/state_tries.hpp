// Reconstructs the parts of a past state's account and storage tries that are needed for proofs
// (EIP-1186) and for the roots of simulated blocks. The store holds trie nodes only for the last
// flushed block. For any other block, the keys that changed in between are applied to those nodes
// in memory.
#pragma once

#include <ledger/state/account_proof.hpp>
#include <ledger/state/historic_view.hpp>
#include <ledger/state/stored_nodes.hpp>

#include <map>
#include <set>
#include <span>

namespace otento::state {

/// The tries of one state. Copies are independent of each other. Any thread may create an instance,
/// but an instance is not thread-safe.
class StateTries {
  public:
    /// Opens the tries of the state after block `number`. Fails with too_old if that requires
    /// undoing more than PROOF_CHANGES_MAX changes. If `only` is not null, only that account's
    /// storage is needed.
    [[nodiscard]] static Result<StateTries, StoreError> open(
        const std::shared_ptr<const SnapshotSource>& source, uint64_t number, const Address* only);

    /// Returns the proof of an account and the given `slots` in the state as it was opened.
    [[nodiscard]] Result<AccountProof, StoreError> prove(const Address& address,
                                                         std::span<const Hash> slots);

    /// Applies a block's changes and returns the new state root.
    [[nodiscard]] Result<Hash, StoreError> apply(const StateDiff& diff);

  private:
    /// Keys changed between the requested state and the newer trie on disk, which must be reverted.
    struct Undone {
        std::set<Address> accounts;
        std::map<Address, std::set<Hash>> slots;
        size_t count = 0;
    };
    struct StorageTrie {
        trie::Root root{};
        Hash area{};  ///< Key prefix of this trie's nodes in the store; zero if it has none there.
    };

    StateTries(std::shared_ptr<const SnapshotSource> source, uint64_t number);

    [[nodiscard]] Result<void, StoreError> open_accounts(const Address* only);
    [[nodiscard]] Result<Undone, StoreError> read_undone(const Address* only) const;
    [[nodiscard]] Result<StorageTrie*, StoreError> storage_trie(const Address& address);
    [[nodiscard]] Result<StorageTrie, StoreError> open_storage(const Address& address,
                                                               const AccountRecord& record) const;
    [[nodiscard]] Result<void, StoreError> add_area(const Hash& area,
                                                    std::map<Hash, Bytes>& leaves) const;
    [[nodiscard]] StoredNodes nodes_of(const std::optional<Hash>& area) const {
        return {source_->kv, source_->columns, area, source_->content.get()};
    }
    [[nodiscard]] bool is_before_flush() const noexcept {
        return number_ < source_->flushed_number;
    }

    std::shared_ptr<const SnapshotSource> source_;
    uint64_t number_;
    std::shared_ptr<const HistoricView> view_;
    std::shared_ptr<const Undone> undone_;
    trie::Root accounts_;
    /// The storage tries that have been opened or created so far.
    std::map<Address, StorageTrie> storage_;
};

}  // namespace otento::state
