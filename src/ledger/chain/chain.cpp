#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <ledger/chain/backfill.hpp>
#include <ledger/chain/chain_impl.hpp>
#include <ledger/chain/log_indexer.hpp>
#include <ledger/chain/read_failure.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/chain/stored_view.hpp>
#include <ledger/execution/block_roots.hpp>
#include <ledger/permission/admission.hpp>
#include <ledger/state/prove.hpp>
#include <ledger/types/encoded_block.hpp>

#include <fmt/core.h>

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

/// If `block` carries a rule change, checks it, adds it to `diff` and returns the new rules.
Result<const types::ChainConfig*, BlockFault> Chain::Impl::record_rule_change(
    const PendingPtr& parent, const Block& block, state::StateDiff& diff) {
    const types::ChainConfig& config = config_after(parent);
    const auto change = decode_rule_change(block.header.prev_randao);
    if (!change || config.rule_set == types::RuleSet::ethereum) {
        return nullptr;
    }
    const std::string obstacle =
        block.transactions.empty()
            ? rule_change_obstacle(config, moment_of(config, block.header), *change)
            : "its block must have no transactions";
    if (!obstacle.empty()) {
        return Err(
            BlockFault{.error = BlockError::header, .detail = "invalid rule change: " + obstacle});
    }
    const auto view = state_of(parent);
    write_rule_change(*change, *view, diff);
    if (view->failed()) {
        return Err(BlockFault{.error = BlockError::state_unreadable});
    }
    std::vector<Hash> records = config.rule_changes;
    records.push_back(block.header.prev_randao);
    return make_config(std::move(records));
}

Result<PendingPtr, BlockFault> Chain::Impl::build(const PendingPtr& parent,
                                                  const BuildRequest& request) {
    const types::ChainConfig& config = config_after(parent);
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
    TRY(const auto* const changed_config, record_rule_change(parent, block, outcome.diff));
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
    pending->changed_config_ = changed_config;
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
    const types::ChainConfig& config = config_after(parent);
    TRY_VOID(check_header(config, header, header_of(parent)));
    const Rules rules = execution::rules_at(config, header.number, header.timestamp);
    TRY_VOID(check_size(decoded.encoded->size(), rules));
    TRY_VOID(execution::check_body(block, decoded.transactions));
    const AncestorHashes hashes(*this, parent);
    const auto view = state_of(parent);
    TRY_VOID(check_rights(parent, *view, decoded));
    TRY(auto outcome, execution::execute_block(*view, rules, block, decoded.senders, &hashes,
                                               root_function(parent, header.number), &code_cache));
    TRY(const auto* const changed_config, record_rule_change(parent, block, outcome.diff));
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
    pending->changed_config_ = changed_config;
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
    const auto fork = fork_of_block(*source->config, block->header());
    if (fork > passed_fork_) {
        source->blocks.stage_passed_fork(batch, *fork);
    }
    if (block->changed_config_ != nullptr) {
        source->blocks.stage_guarded_genesis(batch, genesis_hash);
    }
    if (!waits) {
        source->blocks.stage_head(batch, *block->executed_, log_index);
        if (auto written = source->kv->commit(batch); !written) {
            return failure(written.error());
        }
    }
    state->finish_commit(block->layer_);
    block->parent_.reset();
    rights = block->rights_;
    passed_fork_ = std::max(passed_fork_, fork);
    if (block->changed_config_ != nullptr) {
        source->config = std::exchange(block->changed_config_, nullptr);
    }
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
    return *impl_->source->config;
}
const types::ChainConfig& Chain::config_after(const PendingPtr& parent) const noexcept {
    return impl_->config_after(parent);
}
const types::ChainConfig& Chain::genesis_config() const noexcept {
    return impl_->source->genesis_config;
}
void Chain::amend_rules(const types::ChainConfig& amended) {
    ASSERT(amended.rule_set == config().rule_set && amended.chain_id == config().chain_id);
    ASSERT(amended.rule_changes.empty());
    impl_->source->genesis_config = amended;
    impl_->source->config = impl_->make_config(config().rule_changes);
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
bool Chain::sum_difficulties() const {
    const uint64_t before = impl_->source->total_difficulty.blocks();
    const auto current = view();
    return !current->total_difficulty(current->head_number()) &&
           impl_->source->total_difficulty.blocks() > before;
}
const database::KeyValueStore& Chain::store() const noexcept {
    return *impl_->source->kv;
}
database::KeyValueStore& Chain::store() noexcept {
    return *impl_->source->kv;
}

Rules Chain::next_rules(const PendingPtr& parent, uint64_t timestamp) const {
    return execution::rules_at(config_after(parent), impl_->header_of(parent).number + 1,
                               timestamp);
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
