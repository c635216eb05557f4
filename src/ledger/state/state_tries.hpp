// The account trie and the storage tries of a kept state, as far as somebody needs them: for proofs
// (EIP-1186), and for the roots of blocks that are simulated on top. The store has trie nodes of
// one height only, that of the last flush; for others the keys that changed in between are applied
// to it, in memory.
#pragma once

#include <ledger/state/account_proof.hpp>
#include <ledger/state/historic_view.hpp>
#include <ledger/state/stored_nodes.hpp>

#include <map>
#include <set>
#include <span>

namespace otento::state {

/// A value: a copy goes its own way. One owner; may be made in any thread.
class StateTries {
  public:
    /// too_old if that would mean to undo more than PROOF_CHANGES_MAX changes.
    /// @param only  The one account whose slots matter; null: any.
    [[nodiscard]] static Result<StateTries, StoreError> open(
        const std::shared_ptr<const SnapshotSource>& source, uint64_t number, const Address* only);

    /// Of the state as it was opened.
    [[nodiscard]] Result<AccountProof, StoreError> prove(const Address& address,
                                                         std::span<const Hash> slots);

    /// Puts the changes of a block on top; the new state root.
    [[nodiscard]] Result<Hash, StoreError> apply(const StateDiff& diff);

  private:
    /// Keys that changed in the blocks after this state, up to the last flush.
    struct Undone {
        std::set<Address> accounts;
        std::map<Address, std::set<Hash>> slots;
        size_t count = 0;
    };
    struct StorageTrie {
        trie::Root root{};
        Hash area{};  ///< Where the store has nodes of it; zero: nowhere.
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
    std::map<Address, StorageTrie> storage_;  ///< Those that were needed, and those that are new.
};

}  // namespace otento::state
