#include <common/base/logger.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/chain/stored_view.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::chain {

namespace {

/// RocksDB takes a folder without the file CURRENT for an empty one, whatever lies there.
[[nodiscard]] bool has_lost_its_files(const std::string& path) {
    std::error_code error;
    if (std::filesystem::exists(path + "/CURRENT", error)) {
        return false;
    }
    for (const auto& entry : std::filesystem::directory_iterator(path, error)) {
        const auto kind = entry.path().extension();
        if (kind == ".sst" || (kind == ".log" && entry.file_size(error) != 0)) {
            return true;
        }
    }
    return false;
}

[[nodiscard]] ReadFault history_incomplete(std::string_view problem) {
    return {.kind = ReadFault::not_here,
            .text = fmt::format("{}: this node joined or was restored recently and is still "
                                "fetching its history; retry later or use another node",
                                problem)};
}

}  // namespace

database::StoreResult<std::shared_ptr<ViewSource>> ViewSource::open(const ChainOptions& options) {
    database::StoreOptions store;
    store.path = options.path;
    store.block_cache_bytes = options.block_cache_bytes;
    store.write_buffers_bytes = options.write_buffers_bytes;
    store.create_if_missing = options.create;
    store.read_only = options.read_only;
    store.column_families = BlockStore::chain_columns();
    if (options.read_only) {
        // Not asked there; a store of an earlier release has none, and cannot be given one.
        store.column_families.resize(BlockStore::log_index_column());
    }
    const auto reported = std::make_shared<std::atomic<bool>>(false);
    store.on_damage = [tell = options.on_damage, reported](const database::Damage& damage) {
        *reported = true;
        if (tell) {
            tell({.block = BlockStore::block_of(damage), .text = damage.text});
        } else {
            logger::error("chain", "damaged: {}", damage.text);
        }
    };
    if (has_lost_its_files(options.path)) {
        return Err(database::StoreError{
            database::StoreError::corrupt,
            fmt::format(
                "{}: the file CURRENT is missing, so RocksDB cannot open this chain database",
                options.path)});
    }
    TRY(auto kv, database::KeyValueStore::open(store));
    auto source = std::make_shared<ViewSource>(std::move(kv), options.config(),
                                               options.recent_blocks, options.recent_bytes);
    source->damage_reported = reported;
    return source;
}

ViewSource::ViewSource(std::unique_ptr<database::KeyValueStore> kv_in, types::ChainConfig config_in,
                       size_t recent_count, size_t recent_bytes)
    : kv(std::move(kv_in)),
      blocks(*kv, BlockStore::first_column(),
             {.quorum_private = config_in.rule_set == types::RuleSet::classic}),
      log_index(*kv, BlockStore::log_index_column()),
      genesis_config(std::move(config_in)),
      configs{genesis_config},
      config(&configs.front()),
      recent(recent_count, recent_bytes) {}

StoredView::StoredView(std::shared_ptr<ViewSource> source,
                       std::shared_ptr<const ExecutedBlock> head,
                       std::shared_ptr<const state::Snapshot> state, uint64_t applied_index,
                       uint64_t missing_history)
    : source_(std::move(source)),
      head_(std::move(head)),
      state_(std::move(state)),
      applied_index_(applied_index),
      missing_history_(missing_history) {}

bool StoredView::lacks_index_entries() const {
    return missing_history_ != 0 && blocks_begin() > 1;  // Each block brings its own entries.
}

Result<void, ReadFault> StoredView::check_history(uint64_t number) const {
    if (missing_history_ == 0 || number >= state_->history_begin()) {
        return {};
    }
    return Err(history_incomplete(fmt::format("the state of block {} is not here yet", number)));
}

template <typename Read>
auto StoredView::existing(uint64_t number, Read&& read) const
    -> Result<typename std::invoke_result_t<Read&>::value_type::value_type, ReadFault> {
    const uint64_t begin = source_->blocks_begin;  // Before reading: it falls once a block is here.
    auto found = read();
    if (found && *found) {
        return **std::move(found);
    }
    if (found && number != 0 && number < begin) {
        return Err(not_here_yet(number));
    }
    if (found) {
        source_->blocks.report_missing(number);
    }
    return Err(unreadable(fmt::format("block {}", number)));
}

FoundBlock StoredView::block(uint64_t number) const {
    if (number >= head_number()) {
        return number == head_number() ? head_ : nullptr;
    }
    if (auto held = source_->recent.get(number)) {
        return held;
    }
    TRY(auto stored, existing(number, [&] { return source_->blocks.block(number); }));
    auto block = std::make_shared<const ExecutedBlock>(std::move(stored));
    source_->recent.put(block);
    return block;
}

Found<uint64_t> StoredView::number_of(const Hash& block_hash) const {
    if (block_hash == head_->hash) {
        return std::optional(head_number());
    }
    const bool incomplete = lacks_index_entries();  // Before reading: entries arrive meanwhile.
    const auto number = source_->blocks.number_of(block_hash);
    if (number && !*number && incomplete) {
        return Err(history_incomplete("cannot tell whether an old block has this hash"));
    }
    if (!number) {
        return Err(unreadable("the block index"));
    }
    return *number && **number <= head_number() ? *number : std::nullopt;
}

Found<Header> StoredView::header(uint64_t number) const {
    if (number >= head_number()) {
        return number == head_number() ? std::optional{head_->block->header} : std::nullopt;
    }
    if (const auto held = source_->recent.get(number)) {
        return std::optional{held->block->header};
    }
    TRY(auto stored, existing(number, [&] { return source_->blocks.header(number); }));
    return std::optional{std::move(stored)};
}

Found<Hash> StoredView::hash_of(uint64_t number) const {
    if (number >= head_number()) {
        return number == head_number() ? std::optional{head_->hash} : std::nullopt;
    }
    if (const auto held = source_->recent.get(number)) {
        return std::optional{held->hash};
    }
    TRY(const Hash stored, existing(number, [&] { return source_->blocks.hash_of(number); }));
    return std::optional{stored};
}

LogCandidates StoredView::log_candidates(uint64_t from, uint64_t to, const LogQuery& query) const {
    constexpr uint64_t NEWEST = 4;  // Which filters ask for all the time, and are in memory.
    constexpr uint64_t BLOOMS_AT_ONCE = 4096;
    if (from + NEWEST > head_number()) {
        return ChainView::log_candidates(from, to, query);
    }
    if (auto indexed = source_->log_index.find(from, to, query)) {
        return *std::move(indexed);
    }
    const uint64_t last = std::min(to, from + BLOOMS_AT_ONCE - 1);
    return {.blocks = source_->blocks.blocks_by_bloom(from, last, query), .end = last + 1};
}

Result<void, ReadFault> StoredView::visit_logs(uint64_t number, const LogQuery& query,
                                               const LogVisitor& visit) const {
    // From memory, or with the reason why it is not here.
    if (number == head_number() || number < blocks_begin() || source_->recent.get(number)) {
        return ChainView::visit_logs(number, query, visit);
    }
    if (!source_->blocks.visit_logs(number, query, visit)) {
        return Err(unreadable(fmt::format("block {}", number)));
    }
    return {};
}

Found<TxLocation> StoredView::find_transaction(const Hash& tx_hash) const {
    const bool incomplete = lacks_index_entries();  // Before reading: entries arrive meanwhile.
    const auto location = source_->blocks.find_transaction(tx_hash);
    if (location && !*location && incomplete) {
        return Err(history_incomplete("cannot tell whether an old block has this transaction"));
    }
    if (!location) {
        return Err(unreadable("the transaction index"));
    }
    return *location && (*location)->number <= head_number() ? *location : std::nullopt;
}

Found<state::StateReader> StoredView::state_at(uint64_t number) const {
    TRY_VOID(check_history(number));
    auto state = number <= head_number() ? state_->at(number) : nullptr;
    if (state == nullptr) {
        return std::optional<state::StateReader>{};
    }
    struct Kept {
        std::shared_ptr<ViewSource> source;  // First: the key-value store outlives the state.
        std::shared_ptr<const state::StateView> state;
    };
    auto kept = std::make_shared<Kept>(source_, std::move(state));
    return std::optional(
        state::StateReader(std::shared_ptr<const state::StateView>(kept, kept->state.get())));
}

Found<state::AccountProof> StoredView::prove(uint64_t number, const Address& address,
                                             std::span<const Hash> slots) const {
    TRY_VOID(check_history(number));
    auto proof = state_->prove(number, address, slots);
    if (proof) {
        return std::optional(*std::move(proof));
    }
    if (proof.error() == state::StoreError::pruned) {
        return std::optional<state::AccountProof>{};
    }
    return Err(state::read_fault(proof.error(), number));
}

Result<std::unique_ptr<state::SimulatedRoots>, ReadFault> StoredView::simulate_on(
    uint64_t number) const {
    TRY_VOID(check_history(number));
    auto roots = state_->simulate_on(number);
    if (roots) {
        return *std::move(roots);
    }
    if (roots.error() == state::StoreError::pruned) {
        return nullptr;
    }
    return Err(state::read_fault(roots.error(), number));
}

}  // namespace otento::chain
