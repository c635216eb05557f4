// The state of a Chain, which chain.cpp and chain_open.cpp share.
#pragma once

#include <ledger/chain/chain.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/chain/stored_view.hpp>
#include <ledger/evm/code_cache.hpp>
#include <ledger/permission/admission.hpp>

#include <deque>

namespace otento::chain {

class Chain::Impl {
  public:
    [[nodiscard]] Result<void, ChainFailure> open(const ChainOptions& options);
    [[nodiscard]] Result<PendingPtr, BlockFault> build(const PendingPtr& parent,
                                                       const BuildRequest& request);
    [[nodiscard]] Result<PendingPtr, BlockFault> verify(const PendingPtr& parent,
                                                        const DecodedBlock& block);
    [[nodiscard]] Result<void, ChainFailure> commit(const PendingPtr& block, uint64_t log_index,
                                                    bool may_wait);
    [[nodiscard]] Result<void, ChainFailure> write_gathered();
    [[nodiscard]] Result<void, ChainFailure> commit_noop(uint64_t log_index, BytesView members);
    [[nodiscard]] Result<void, ChainFailure> flush_state(database::Durability durability);
    [[nodiscard]] Result<void, ChainFailure> prove_hashes() const;

    [[nodiscard]] const Header& header_of(const PendingPtr& parent) const noexcept {
        return parent ? parent->header() : head->block->header;
    }
    [[nodiscard]] const Hash& hash_of(const PendingPtr& parent) const noexcept {
        return parent ? parent->hash() : head->hash;
    }
    [[nodiscard]] const types::ChainConfig& config_after(const PendingPtr& parent) const noexcept {
        for (const PendingBlock* at = parent.get(); at != nullptr; at = at->parent_.get()) {
            if (at->changed_config_ != nullptr) {
                return *at->changed_config_;
            }
        }
        return *source->config;
    }
    /// Returns the genesis file's rules with `records` applied. They live as long as the views.
    [[nodiscard]] const types::ChainConfig* make_config(std::vector<Hash> records) {
        return &source->configs.emplace_back(
            with_rule_changes(source->genesis_config, std::move(records)));
    }
    [[nodiscard]] Hash committed_hash(uint64_t number) const noexcept;
    [[nodiscard]] std::shared_ptr<const state::StateView> state_of(const PendingPtr& parent) const {
        return state->view(parent ? layer_of(parent) : nullptr);
    }

    std::shared_ptr<ViewSource> source;  // First: outlives the state store.
    std::unique_ptr<state::Store> state;
    std::shared_ptr<const ExecutedBlock> head;
    Hash genesis_hash;
    std::shared_ptr<const Block> first;
    evm::CodeCache code_cache;   ///< Contracts in use stay analysed from block to block.
    uint64_t applied_index = 0;  ///< Of the last entry.
    uint64_t head_index = 0;     ///< Of the entry that carried the head.
    std::shared_ptr<permission::Rights> rights;  ///< In blocks on the head; null: without limits.
    Published<ChainView> published;
    uint64_t missing_history = 0;  ///< See ChainView.
    void publish();

    /// Null: everybody may do everything in that child of `parent`.
    [[nodiscard]] std::shared_ptr<permission::Rights> rights_in(const PendingPtr& parent,
                                                                uint64_t number) const {
        const auto& after = rights_after(parent);
        return after && after->hold_at(number) ? after : nullptr;
    }

  private:
    class AncestorHashes;

    /// Null once the block is committed: it is then the base itself.
    [[nodiscard]] state::LayerPtr layer_of(const PendingPtr& block) const {
        return block->hash() == head->hash ? nullptr : block->layer_;
    }
    [[nodiscard]] const std::shared_ptr<permission::Rights>& rights_after(
        const PendingPtr& parent) const noexcept {
        return parent ? parent->rights_ : rights;
    }
    [[nodiscard]] Result<void, BlockFault> check_rights(const PendingPtr& parent,
                                                        const state::StateView& before,
                                                        const DecodedBlock& decoded) const;
    [[nodiscard]] execution::RootFunction root_function(const PendingPtr& parent, uint64_t number);
    [[nodiscard]] Result<PendingPtr, BlockFault> seal_up(const PendingPtr& parent, Block block,
                                                         std::span<const types::RecoveredPtr> taken,
                                                         execution::BlockOutcome outcome,
                                                         const BuildRequest& request);
    [[nodiscard]] Result<void, ChainFailure> write_genesis(const types::Genesis& genesis,
                                                           const ChainOptions& options);
    [[nodiscard]] Result<ExecutedBlock, ChainFailure> first_block(
        const ChainOptions& options) const;
    [[nodiscard]] Result<void, ChainFailure> load(const ChainOptions& options,
                                                  const Hash& stored_genesis);
    [[nodiscard]] Result<void, ChainFailure> load_rules();
    [[nodiscard]] Result<const types::ChainConfig*, BlockFault> record_rule_change(
        const PendingPtr& parent, const Block& block, state::StateDiff& diff);
    [[nodiscard]] Result<void, ChainFailure> remember_document(const ChainOptions& options);
    [[nodiscard]] Result<void, ChainFailure> complete_blocks(const ExecutedBlock& genesis);
    void advance(std::shared_ptr<const ExecutedBlock> block, uint64_t log_index);

    /// Blocks that are committed in memory only.
    std::optional<database::WriteBatch> gathered_;
    std::deque<Hash> recent_hashes_;  ///< Of the last blocks up to the head, oldest first.
    uint64_t history_ = 0;
    std::optional<evm::Fork> passed_fork_;  ///< The store's record of it; see BlockStore.
};

}  // namespace otento::chain
