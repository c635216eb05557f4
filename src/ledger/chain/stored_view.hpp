// The ChainView that a Chain publishes: a head in memory, everything below it from the store.
#pragma once

#include <ledger/chain/block_store.hpp>
#include <ledger/chain/log_index.hpp>
#include <ledger/chain/recent_blocks.hpp>
#include <ledger/chain/total_difficulty.hpp>
#include <ledger/state/store.hpp>

#include <atomic>
#include <deque>

namespace otento::chain {

struct ChainOptions;

/// What all views of a chain share. Keeps the key-value store open for the last reader.
struct ViewSource {
    [[nodiscard]] static database::StoreResult<std::shared_ptr<ViewSource>> open(
        const ChainOptions& options);
    ViewSource(std::unique_ptr<database::KeyValueStore> kv_in, types::ChainConfig config_in,
               size_t recent_count, size_t recent_bytes);

    std::unique_ptr<database::KeyValueStore> kv;
    BlockStore blocks;
    LogIndex log_index;
    types::ChainConfig genesis_config;  ///< The rules of the genesis file.
    /// Every version of the rules that was ever current or proposed, so that references stay valid.
    /// Only the chain's thread uses the container.
    std::deque<types::ChainConfig> configs;
    /// The rules with the head's recorded changes. A change concerns only later blocks, so these
    /// rules are also right for an older view.
    std::atomic<const types::ChainConfig*> config;
    RecentBlocks recent;
    TotalDifficulty total_difficulty;
    std::atomic<uint64_t> blocks_begin = 0;  ///< See ChainView; falls while others read.
    /// Set once the store has reported damage. Without it, a failed read is an error of the system,
    /// such as a lack of file descriptors.
    std::shared_ptr<const std::atomic<bool>> damage_reported;
};

/// Records above the head are hidden: the store may have moved on while somebody reads an older
/// view.
class StoredView final : public ChainView {
  public:
    StoredView(std::shared_ptr<ViewSource> source, std::shared_ptr<const ExecutedBlock> head,
               std::shared_ptr<const state::Snapshot> state, uint64_t applied_index,
               uint64_t missing_history);

    [[nodiscard]] const types::ChainConfig& config() const override { return *source_->config; }
    [[nodiscard]] uint64_t head_number() const override { return head_->block->header.number; }
    [[nodiscard]] std::shared_ptr<const ExecutedBlock> head() const override { return head_; }
    [[nodiscard]] uint64_t blocks_begin() const override { return source_->blocks_begin; }
    [[nodiscard]] uint64_t missing_history() const override { return missing_history_; }
    [[nodiscard]] FoundBlock block(uint64_t number) const override;
    [[nodiscard]] Found<uint64_t> number_of(const Hash& block_hash) const override;
    [[nodiscard]] Found<Header> header(uint64_t number) const override;
    [[nodiscard]] Found<Hash> hash_of(uint64_t number) const override;
    [[nodiscard]] std::optional<uint256> total_difficulty(uint64_t number) const override {
        return config().serves_as_goquorum() ? source_->total_difficulty.of(*this, number)
                                             : std::nullopt;
    }
    [[nodiscard]] LogCandidates log_candidates(uint64_t from, uint64_t to,
                                               const LogQuery& query) const override;
    [[nodiscard]] Result<void, ReadFault> visit_logs(uint64_t number, const LogQuery& query,
                                                     const LogVisitor& visit) const override;
    [[nodiscard]] Found<TxLocation> find_transaction(const Hash& tx_hash) const override;
    [[nodiscard]] Found<state::StateReader> state_at(uint64_t number) const override;
    [[nodiscard]] Found<state::AccountProof> prove(uint64_t number, const Address& address,
                                                   std::span<const Hash> slots) const override;
    [[nodiscard]] Result<std::unique_ptr<state::SimulatedRoots>, ReadFault> simulate_on(
        uint64_t number) const override;
    [[nodiscard]] uint64_t applied_index() const override { return applied_index_; }

  private:
    /// What `read` finds about block `number`, which exists: that there is no record is a fault.
    template <typename Read>
    [[nodiscard]] auto existing(uint64_t number, Read&& read) const
        -> Result<typename std::invoke_result_t<Read&>::value_type::value_type, ReadFault>;

    /// Returns true if a hash that the indexes lack may still belong to an old block.
    [[nodiscard]] bool lacks_index_entries() const;
    /// Fails if the state after block `number` is part of the history that has not arrived yet.
    [[nodiscard]] Result<void, ReadFault> check_history(uint64_t number) const;

    std::shared_ptr<ViewSource> source_;  // First: outlives the snapshot.
    std::shared_ptr<const ExecutedBlock> head_;
    std::shared_ptr<const state::Snapshot> state_;
    uint64_t applied_index_;
    uint64_t missing_history_;
};

}  // namespace otento::chain
