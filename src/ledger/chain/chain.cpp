#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <ledger/chain/backfill.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/chain/genesis_block.hpp>
#include <ledger/chain/log_indexer.hpp>
#include <ledger/chain/read_failure.hpp>
#include <ledger/chain/stored_view.hpp>
#include <ledger/evm/code_cache.hpp>
#include <ledger/execution/block_roots.hpp>
#include <ledger/permission/admission.hpp>
#include <ledger/state/genesis_state.hpp>
#include <ledger/state/prove.hpp>
#include <ledger/types/encoded_block.hpp>

#include <fmt/core.h>

#include <deque>

namespace otento::chain {

using execution::BlockExecutor;
using execution::Rules;
using state::LayerPtr;

namespace {

constexpr uint64_t PRUNE_BLOCKS_PER_COMMIT =
    4;  // Catches up with the head when history was shortened.
constexpr size_t GATHERED_BYTES_MAX = 64 << 10;  // Some 30 small blocks; large ones go alone.
constexpr size_t BLOCK_OVERHEAD_BYTES = 2048;    // Header, seal and list headers.
constexpr size_t TX_OVERHEAD_BYTES = 5;          // String header of a typed transaction.

using GenesisPtr = std::shared_ptr<const types::Genesis>;

/// With its accounts; not longer than `options`.
[[nodiscard]] Result<GenesisPtr, ChainFailure> whole_genesis(const ChainOptions& options) {
    if (!options.document) {
        return GenesisPtr(GenesisPtr(), &options.genesis);
    }
    auto loaded = options.document->load();
    if (!loaded) {
        return failure(ChainError::bad_genesis, std::move(loaded).error());
    }
    return *std::move(loaded);
}

[[nodiscard]] BlockFault state_fault(state::StoreError error) {
    return {.error = BlockError::state_unreadable, .detail = std::string{state::to_string(error)}};
}

void tell(const BuildRequest& request, BuildStep step) {
    if (request.step_done) {
        request.step_done(step);
    }
}

}  // namespace

size_t PendingBlock::size_bytes() const noexcept {
    return encoded_->size() * 3 + (layer_ ? layer_->size_bytes() : 0);
}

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
    [[nodiscard]] LayerPtr layer_of(const PendingPtr& block) const {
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
    [[nodiscard]] Result<void, ChainFailure> remember_document(const ChainOptions& options);
    [[nodiscard]] Result<void, ChainFailure> complete_blocks(const ExecutedBlock& genesis);
    void advance(std::shared_ptr<const ExecutedBlock> block, uint64_t log_index);

    /// Blocks that are committed in memory only.
    std::optional<database::WriteBatch> gathered_;
    std::deque<Hash> recent_hashes_;  ///< Of the last blocks up to the head, oldest first.
    uint64_t history_ = 0;
};

/// BLOCKHASH of a block on `parent`: through uncommitted ones down to the committed chain.
class Chain::Impl::AncestorHashes final : public execution::BlockHashes {
  public:
    /// Both must outlive it.
    AncestorHashes(const Impl& chain, const PendingPtr& parent) : chain_(chain), parent_(parent) {}

    [[nodiscard]] Hash block_hash(uint64_t number) const override {
        for (const PendingBlock* at = parent_.get(); at != nullptr; at = at->parent_.get()) {
            if (at->number() == number) {
                return at->hash();
            }
        }
        return chain_.committed_hash(number);
    }

  private:
    const Impl& chain_;
    const PendingPtr& parent_;
};

// Opening.

Result<void, ChainFailure> Chain::Impl::open(const ChainOptions& options) {
    history_ = options.history;
    if (options.config().permissions) {
        rights = std::make_shared<permission::Rights>(options.config().permissions);
    }
    auto store = ViewSource::open(options);
    if (!store) {
        return failure(store.error());
    }
    source = *std::move(store);
    auto opened = state::Store::open(*source->kv, 0, options.state);
    if (!opened) {
        return failure(opened.error());
    }
    state = *std::move(opened);
    TRY(const auto stored_genesis, checked_read(*source, source->blocks.genesis()));
    if (stored_genesis) {
        TRY_VOID(load(options, *stored_genesis));
    } else if (options.create) {
        TRY(const GenesisPtr genesis, whole_genesis(options));
        TRY_VOID(write_genesis(*genesis, options));
    } else {
        return failure(ChainError::no_genesis, options.path);
    }
    publish();
    return {};
}

Result<void, ChainFailure> Chain::Impl::write_genesis(const types::Genesis& genesis,
                                                      const ChainOptions& options) {
    const auto root = state->write_genesis(genesis);
    if (!root) {
        return failure(root.error());
    }
    auto executed = std::make_shared<ExecutedBlock>();
    executed->block = std::make_shared<const Block>(genesis_block(genesis, *root));
    executed->hash = types::header_hash(executed->block->header);
    const Bytes encoded = types::encode_block(*executed->block);
    executed->encoded_size = encoded.size();

    auto batch = source->kv->batch();
    state->stage_head(batch);
    source->blocks.stage_block(batch, *executed, encoded);
    source->blocks.stage_head(batch, *executed, 0);
    source->blocks.stage_genesis(batch, executed->hash);
    if (options.document) {
        source->blocks.stage_genesis_document(batch, options.document->digest);
    }
    if (auto written = source->kv->commit(batch, database::Durability::synced); !written) {
        return failure(written.error());
    }
    genesis_hash = executed->hash;
    first = executed->block;
    advance(std::move(executed), 0);
    return {};
}

/// The block that the genesis makes. Its state takes long to work out where it has many accounts,
/// so that is done once for each document.
Result<ExecutedBlock, ChainFailure> Chain::Impl::first_block(const ChainOptions& options) const {
    const auto executed = [](std::shared_ptr<const Block> block) {
        ExecutedBlock out;
        out.hash = types::header_hash(block->header);
        out.block = std::move(block);
        return out;
    };
    if (options.document) {
        if (options.document->first_block) {
            return executed(options.document->first_block);
        }
        const auto known = source->blocks.genesis_document();
        if (known && *known == options.document->digest) {
            if (auto stored = source->blocks.block(0); stored && *stored) {
                return **std::move(stored);
            }
        }
    }
    TRY(const GenesisPtr genesis, whole_genesis(options));
    return executed(
        std::make_shared<const Block>(genesis_block(*genesis, state::genesis_root(*genesis))));
}

Result<void, ChainFailure> Chain::Impl::load(const ChainOptions& options,
                                             const Hash& stored_genesis) {
    TRY(const ExecutedBlock begin, first_block(options));
    if (begin.hash != stored_genesis) {
        return failure(ChainError::genesis_mismatch,
                       fmt::format("database contains incompatible genesis (have {}, new {})",
                                   to_hex0x(stored_genesis), to_hex0x(begin.hash)));
    }
    genesis_hash = stored_genesis;
    first = begin.block;
    TRY_VOID(complete_blocks(begin));
    TRY_VOID(remember_document(options));
    TRY(const auto head_record, checked_read(*source, source->blocks.head()));
    TRY(const auto applied, checked_read(*source, source->blocks.applied_index()));
    TRY(const auto carried, checked_read(*source, source->blocks.head_index()));
    if (!head_record) {
        return failure(
            ChainError::corrupt,
            "the chain database has no record of which block is the latest (the head block)");
    }
    const uint64_t number = head_record->number;
    TRY(auto block, checked_read(*source, source->blocks.block(number)));
    if (!block || block->hash != head_record->hash) {
        return failure(ChainError::corrupt, fmt::format("invalid head block {}", number));
    }
    if (state->number() != number || state->state_root() != block->block->header.state_root) {
        return failure(ChainError::corrupt,
                       fmt::format("the chain database is inconsistent: its state (block {}) does "
                                   "not match its head block {}",
                                   state->number(), number));
    }
    for (uint64_t n = number - std::min(number, BLOCK_HASH_WINDOW); n < number; ++n) {
        TRY(const auto hash, checked_read(*source, source->blocks.hash_of(n)));
        if (!hash) {
            return failure(
                ChainError::corrupt,
                fmt::format("the hash of block {} is missing from the chain database", n));
        }
        recent_hashes_.push_back(*hash);
    }
    advance(std::make_shared<const ExecutedBlock>(*std::move(block)), carried.value_or(0));
    applied_index = applied.value_or(0);
    return {};
}

/// A fetched state comes without blocks; the first one needs no fetching.
Result<void, ChainFailure> Chain::Impl::complete_blocks(const ExecutedBlock& genesis) {
    TRY(const auto begin, checked_read(*source, source->blocks.blocks_begin()));
    TRY(const auto present, checked_read(*source, source->blocks.stored_block(0)));
    TRY(const auto started_at, checked_read(*source, source->blocks.missing_history()));
    source->blocks_begin = begin.value_or(0);
    missing_history = started_at.value_or(0);
    if (present) {
        return {};
    }
    auto batch = source->kv->batch();
    source->blocks.stage_block(batch, genesis, types::encode_block(*genesis.block));
    if (auto written = source->kv->commit(batch); !written) {
        return failure(written.error());
    }
    return {};
}

/// So that the next start need not read it whole.
Result<void, ChainFailure> Chain::Impl::remember_document(const ChainOptions& options) {
    const auto known = source->blocks.genesis_document();
    if (!options.document || (known && *known == options.document->digest)) {
        return {};
    }
    auto batch = source->kv->batch();
    source->blocks.stage_genesis_document(batch, options.document->digest);
    if (auto written = source->kv->commit(batch); !written) {
        return failure(written.error());
    }
    return {};
}

/// What BLOCKHASH will say.
Result<void, ChainFailure> Chain::Impl::prove_hashes() const {
    uint64_t number = head->block->header.number;
    // The members confirm only the head's hash. This check ties the state root to that hash.
    if (types::header_hash(head->block->header) != head->hash) {
        return failure(ChainError::corrupt,
                       fmt::format("the header of block {} in the chain database is unreadable or "
                                   "does not match the block's hash",
                                   number));
    }
    Hash expected = head->block->header.parent_hash;
    for (size_t known = recent_hashes_.size(); known > 1; --known) {
        const auto header = source->blocks.header(--number);
        if (!header || !*header || types::header_hash(**header) != expected ||
            recent_hashes_[known - 2] != expected) {
            return failure(ChainError::corrupt,
                           fmt::format("the header of block {} in the chain database is unreadable "
                                       "or does not match the block's hash",
                                       number));
        }
        expected = (*header)->parent_hash;
    }
    return {};
}

// Following the head.

void Chain::Impl::advance(std::shared_ptr<const ExecutedBlock> block, uint64_t log_index) {
    recent_hashes_.push_back(block->hash);
    if (recent_hashes_.size() > BLOCK_HASH_WINDOW + 1) {
        recent_hashes_.pop_front();
    }
    source->recent.put(block);
    head = std::move(block);
    head_index = log_index;
    applied_index = log_index;
}

void Chain::Impl::publish() {
    published.set(std::make_shared<const StoredView>(source, head, state->snapshot(), head_index,
                                                     missing_history));
}

Hash Chain::Impl::committed_hash(uint64_t number) const noexcept {
    const uint64_t last = head->block->header.number;
    if (number > last || last - number >= recent_hashes_.size()) {
        return {};
    }
    return recent_hashes_[recent_hashes_.size() - 1 - (last - number)];
}

// Executing.

execution::RootFunction Chain::Impl::root_function(const PendingPtr& parent, uint64_t number) {
    return
        [this, base = parent ? layer_of(parent) : nullptr, number](const state::StateDiff& diff) {
            // Zero never matches: an unreadable state fails the block, as failed() tells the
            // caller.
            const auto layer = state->compute_layer(base, number, diff);
            return layer ? (*layer)->state_root() : Hash{};
        };
}

Result<PendingPtr, BlockFault> Chain::Impl::build(const PendingPtr& parent,
                                                  const BuildRequest& request) {
    const types::ChainConfig& config = source->config;
    Block block;
    block.header = prepare_header(config, header_of(parent), hash_of(parent), request.header);
    const Rules rules = execution::rules_at(config, block.header.number, block.header.timestamp);
    if (rules.at_least(evm::Fork::shanghai)) {
        block.withdrawals.emplace();
    }
    const AncestorHashes hashes(*this, parent);
    const auto view = state_of(parent);
    BlockExecutor executor(*view, rules, context_of(block.header, rules, &hashes),
                           root_function(parent, block.header.number), &code_cache);
    const size_t before = (parent ? parent->executed() : head)->receipts.size();
    executor.reserve(before + before / 4);  // Blocks are much like their parents.
    executor.begin();

    const auto may = rights_in(parent, block.header.number);
    std::vector<types::RecoveredPtr> taken;
    size_t bytes = BLOCK_OVERHEAD_BYTES;
    size_t refusals = 0;
    while (taken.size() < request.limits.transactions && refusals < request.limits.refusals &&
           executor.gas_left() >= execution::TX_BASE_COST && !(request.stop && request.stop())) {
        types::RecoveredPtr candidate = request.source->next();
        if (!candidate) {
            break;
        }
        const size_t size = candidate->encoded->size() + TX_OVERHEAD_BYTES;
        if (bytes + size > request.limits.bytes && !taken.empty()) {
            break;
        }
        const bool permitted =
            !may || permission::may_submit(candidate->tx, candidate->sender, *may, *view);
        const auto result = permitted ? executor.add(candidate->tx, candidate->sender)
                                      : Result<execution::TxResult, execution::TxError>(
                                            Err(execution::TxError::not_permitted));
        if (executor.failed()) {
            return Err(BlockFault{.error = BlockError::state_unreadable});
        }
        if (!result) {
            ++refusals;
            request.source->refused(*candidate, result.error());
            continue;
        }
        bytes += size;
        taken.push_back(std::move(candidate));
    }
    if (taken.empty() && !request.allow_empty) {
        return PendingPtr{};
    }
    auto outcome = executor.finish();
    if (executor.failed()) {
        return Err(BlockFault{.error = BlockError::state_unreadable});
    }
    if (!outcome) {
        return Err(BlockFault{.error = BlockError::system_call});
    }
    tell(request, BuildStep::executed);
    return seal_up(parent, std::move(block), taken, *std::move(outcome), request);
}

Result<PendingPtr, BlockFault> Chain::Impl::seal_up(const PendingPtr& parent, Block block,
                                                    std::span<const types::RecoveredPtr> taken,
                                                    execution::BlockOutcome outcome,
                                                    const BuildRequest& request) {
    auto executed = std::make_shared<ExecutedBlock>();
    std::vector<BytesView> encoded;
    block.transactions.reserve(taken.size());
    encoded.reserve(taken.size());
    for (const types::RecoveredPtr& candidate : taken) {
        block.transactions.push_back(candidate->tx);
        encoded.emplace_back(*candidate->encoded);
        executed->tx_hashes.push_back(candidate->hash);
        executed->senders.push_back(candidate->sender);
    }
    auto layer = state->compute_layer(parent ? layer_of(parent) : nullptr, block.header.number,
                                      outcome.diff);
    if (!layer) {
        return Err(state_fault(layer.error()));
    }
    tell(request, BuildStep::state_rooted);
    Header& header = block.header;
    header.state_root = (*layer)->state_root();
    header.transactions_root = execution::transactions_root(encoded);
    header.receipts_root = execution::receipts_root(outcome.receipts);
    header.logs_bloom = execution::receipts_bloom(outcome.receipts);
    header.gas_used = outcome.gas_used;
    if (request.seal) {
        request.seal(header);
    }
    auto pending = std::make_shared<PendingBlock>();
    pending->encoded_ = std::make_shared<const Bytes>(types::encode_block(block, encoded));
    executed->hash = types::header_hash(header);
    executed->block = std::make_shared<const Block>(std::move(block));
    executed->receipts = std::move(outcome.receipts);
    executed->encoded_size = pending->encoded_->size();
    pending->executed_ = std::move(executed);
    pending->diff_ = std::move(outcome.diff);
    pending->layer_ = *std::move(layer);
    pending->rights_ = permission::Rights::after(rights_after(parent), pending->diff_);
    pending->parent_ = parent && layer_of(parent) ? parent : nullptr;
    tell(request, BuildStep::sealed);
    return pending;
}

/// Who may not do what by the state before the block has nothing in it.
Result<void, BlockFault> Chain::Impl::check_rights(const PendingPtr& parent,
                                                   const state::StateView& before,
                                                   const DecodedBlock& decoded) const {
    const Block& block = *decoded.block;
    const auto may = rights_in(parent, block.header.number);
    for (size_t i = 0; may && i < block.transactions.size(); ++i) {
        if (may->may(block.transactions[i], decoded.senders[i], before)) {
            continue;
        }
        if (before.failed()) {
            return Err(BlockFault{.error = BlockError::state_unreadable});
        }
        return Err(BlockFault{.error = BlockError::invalid_transaction,
                              .detail = fmt::format("transaction {}: {}", i,
                                                    to_string(execution::TxError::not_permitted)),
                              .tx_error = execution::TxError::not_permitted});
    }
    return {};
}

Result<PendingPtr, BlockFault> Chain::Impl::verify(const PendingPtr& parent,
                                                   const DecodedBlock& decoded) {
    const Block& block = *decoded.block;
    const Header& header = block.header;
    if (header.parent_hash != hash_of(parent)) {
        return Err(BlockFault{
            .error = BlockError::unknown_parent,
            .detail = fmt::format("block {} has the parent hash {}, but the expected parent is {}",
                                  header.number, to_hex0x(header.parent_hash),
                                  to_hex0x(hash_of(parent)))});
    }
    TRY_VOID(check_header(source->config, header, header_of(parent)));
    const Rules rules = execution::rules_at(source->config, header.number, header.timestamp);
    TRY_VOID(check_size(decoded.encoded->size(), rules));
    TRY_VOID(execution::check_body(block, decoded.transactions));
    const AncestorHashes hashes(*this, parent);
    const auto view = state_of(parent);
    TRY_VOID(check_rights(parent, *view, decoded));
    TRY(auto outcome, execution::execute_block(*view, rules, block, decoded.senders, &hashes,
                                               root_function(parent, header.number), &code_cache));
    auto layer =
        state->compute_layer(parent ? layer_of(parent) : nullptr, header.number, outcome.diff);
    if (!layer) {
        return Err(state_fault(layer.error()));
    }
    if ((*layer)->state_root() != header.state_root) {
        return Err(BlockFault{
            .error = BlockError::state_root,
            .detail = fmt::format("header says {}, computed {}", to_hex0x(header.state_root),
                                  to_hex0x((*layer)->state_root()))});
    }
    auto executed = std::make_shared<ExecutedBlock>();
    executed->block = decoded.block;
    executed->hash = decoded.hash;
    executed->tx_hashes = decoded.tx_hashes;
    executed->senders = decoded.senders;
    executed->receipts = std::move(outcome.receipts);
    executed->encoded_size = decoded.encoded->size();
    auto pending = std::make_shared<PendingBlock>();
    pending->executed_ = std::move(executed);
    pending->encoded_ = decoded.encoded;
    pending->diff_ = std::move(outcome.diff);
    pending->layer_ = *std::move(layer);
    pending->rights_ = permission::Rights::after(rights_after(parent), pending->diff_);
    pending->parent_ = parent && layer_of(parent) ? parent : nullptr;
    return pending;
}

// Committing.

Result<void, ChainFailure> Chain::Impl::commit(const PendingPtr& block, uint64_t log_index,
                                               bool may_wait) {
    if (block->header().parent_hash != head->hash) {
        return failure(ChainError::wrong_parent, fmt::format("block {}", block->number()));
    }
    const bool waits = may_wait && history_ == 0 && !state->needs_writing(block->layer_) &&
                       (!gathered_ || gathered_->bytes() < GATHERED_BYTES_MAX);
    if (!waits) {
        TRY_VOID(write_gathered());
    } else if (!gathered_) {
        gathered_ = source->kv->batch();
    }
    std::optional<database::WriteBatch> own;
    database::WriteBatch& batch = waits ? *gathered_ : own.emplace(source->kv->batch());
    if (auto staged = state->stage_commit(block->layer_, batch, !waits); !staged) {
        return failure(staged.error());
    }
    source->blocks.stage_block(batch, *block->executed_, *block->encoded_);
    if (!waits) {
        source->blocks.stage_head(batch, *block->executed_, log_index);
        if (auto written = source->kv->commit(batch); !written) {
            return failure(written.error());
        }
    }
    state->finish_commit(block->layer_);
    block->parent_.reset();
    rights = block->rights_;
    advance(block->executed_, log_index);
    if (waits) {
        return {};
    }
    // Pruning waits for a missing history, which must connect to the oldest state.
    if (history_ != 0 && block->number() > history_ && missing_history == 0) {
        if (!state->prune_history(block->number() - history_, PRUNE_BLOCKS_PER_COMMIT)) {
            logger::warn("chain", "could not prune the state history at block {}", block->number());
        }
    }
    publish();
    return {};
}

/// What cannot be written stays gathered, for the next try.
Result<void, ChainFailure> Chain::Impl::write_gathered() {
    if (!gathered_) {
        return {};
    }
    state->stage_head(*gathered_);
    source->blocks.stage_head(*gathered_, *head, head_index);
    if (auto written = source->kv->commit(*gathered_); !written) {
        return failure(written.error());
    }
    gathered_.reset();
    publish();
    return {};
}

Result<void, ChainFailure> Chain::Impl::commit_noop(uint64_t log_index, BytesView members) {
    TRY_VOID(write_gathered());
    auto batch = source->kv->batch();
    source->blocks.stage_applied(batch, log_index);
    if (!members.empty()) {
        source->blocks.stage_members(batch, members);
    }
    if (auto written = source->kv->commit(batch); !written) {
        return failure(written.error());
    }
    applied_index = log_index;
    return {};
}

Result<void, ChainFailure> Chain::Impl::flush_state(database::Durability durability) {
    TRY_VOID(write_gathered());
    auto batch = source->kv->batch();
    if (auto staged = state->stage_flush(batch); !staged) {
        return failure(staged.error());
    }
    if (auto written = source->kv->commit(batch, durability); !written) {
        return failure(written.error());
    }
    state->finish_flush();
    publish();  // The last view holds on to all that waited.
    return {};
}

// The public face.

Chain::Chain(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Chain::~Chain() = default;

Result<std::unique_ptr<Chain>, ChainFailure> Chain::open(const ChainOptions& options) {
    auto impl = std::make_unique<Impl>();
    TRY_VOID(impl->open(options));
    return std::unique_ptr<Chain>(new Chain(std::move(impl)));
}

const types::ChainConfig& Chain::config() const noexcept {
    return impl_->source->config;
}
void Chain::amend_rules(const types::ChainConfig& config) {
    ASSERT(config.rule_set == impl_->source->config.rule_set);
    ASSERT(config.chain_id == impl_->source->config.chain_id);
    impl_->source->config = config;
}
const Hash& Chain::genesis_hash() const noexcept {
    return impl_->genesis_hash;
}
const std::shared_ptr<const Block>& Chain::first_block() const noexcept {
    return impl_->first;
}
std::shared_ptr<const ExecutedBlock> Chain::head() const noexcept {
    return impl_->head;
}
uint64_t Chain::applied_index() const noexcept {
    return impl_->applied_index;
}
std::shared_ptr<const ChainView> Chain::view() const {
    return impl_->published.get();
}
Result<Backfill, std::string> Chain::backfill() const {
    return Backfill::of(impl_->source);
}
Result<void, ChainFailure> Chain::finish_history(uint64_t oldest_state) {
    if (impl_->missing_history == 0) {
        return {};
    }
    TRY_VOID(write_gathered());
    auto batch = store().batch();
    impl_->source->blocks.stage_missing_history(batch, 0);
    if (const auto extended = impl_->state->extend_history(oldest_state, batch); !extended) {
        return failure(extended.error());
    }
    impl_->missing_history = 0;
    impl_->publish();
    return {};
}
LogIndexer Chain::log_indexer() const {
    return LogIndexer(impl_->source);
}
uint64_t Chain::log_index_blocks() const {
    return impl_->source->log_index.end().value_or(0);
}
const database::KeyValueStore& Chain::store() const noexcept {
    return *impl_->source->kv;
}
database::KeyValueStore& Chain::store() noexcept {
    return *impl_->source->kv;
}

Rules Chain::next_rules(const PendingPtr& parent, uint64_t timestamp) const {
    return execution::rules_at(config(), impl_->header_of(parent).number + 1, timestamp);
}

std::shared_ptr<permission::Rights> Chain::next_rights() const {
    return impl_->rights_in(nullptr, head_number() + 1);
}

std::shared_ptr<const state::StateView> Chain::state(const PendingPtr& parent) const {
    return impl_->state_of(parent);
}

Result<PendingPtr, BlockFault> Chain::build(const PendingPtr& parent, const BuildRequest& request) {
    return impl_->build(parent, request);
}

Result<PendingPtr, BlockFault> Chain::verify(const PendingPtr& parent, const DecodedBlock& block) {
    return impl_->verify(parent, block);
}

Result<void, ChainFailure> Chain::commit(const PendingPtr& block, uint64_t log_index) {
    return impl_->commit(block, log_index, false);
}

Result<void, ChainFailure> Chain::gather(const PendingPtr& block, uint64_t log_index) {
    return impl_->commit(block, log_index, true);
}

Result<void, ChainFailure> Chain::write_gathered() {
    return impl_->write_gathered();
}

Result<void, ChainFailure> Chain::commit_noop(uint64_t log_index, BytesView members) {
    return impl_->commit_noop(log_index, members);
}
Result<Bytes, ChainFailure> Chain::members() const {
    auto members = impl_->source->blocks.members();
    if (!members) {
        return read_failure(*impl_->source, members.error());
    }
    return std::move(*members).value_or(Bytes{});
}
Result<void, ChainFailure> Chain::flush() {
    TRY_VOID(impl_->flush_state(database::Durability::synced));
    if (auto flushed = impl_->source->kv->flush(); !flushed) {
        return failure(flushed.error());
    }
    return {};
}

void Chain::flush_ahead() {
    if (impl_->state->flush_due() && !impl_->source->kv->failure()) {
        // What fails here fails the next commit, too, whose caller knows what to do.
        static_cast<void>(impl_->flush_state(database::Durability::logged).has_value());
    }
}
Result<void, ChainFailure> Chain::prove_state() {
    TRY_VOID(impl_->prove_hashes());
    TRY_VOID(write_gathered());
    if (const auto verified = verify_stored_block(*impl_->source, head_number(), head()->hash);
        !verified) {
        return failure(ChainError::corrupt,
                       fmt::format("block {}: {}", head_number(), verified.error()));
    }
    TRY_VOID(flush());
    // No root covers history and indexes: they must at least be what the other node wrote.
    if (const auto whole = impl_->source->kv->verify(); !whole) {
        return failure(whole.error());
    }
    const auto root = state::recompute_root(*impl_->source->kv, 0);
    if (!root) {
        return failure(root.error());
    }
    const Hash& expected = head()->block->header.state_root;
    if (*root != expected) {
        return failure(ChainError::corrupt,
                       fmt::format("the state in the chain database has the root {}, but the "
                                   "header of block {} has the state root {}",
                                   to_hex0x(*root), head_number(), to_hex0x(expected)));
    }
    return {};
}

}  // namespace otento::chain
