// Opens a chain: writes block 0 into an empty database, or loads and checks the stored head.
#include <ledger/chain/chain_impl.hpp>

#include <common/base/hex.hpp>
#include <ledger/chain/genesis_block.hpp>
#include <ledger/chain/read_failure.hpp>
#include <ledger/state/genesis_state.hpp>
#include <ledger/types/encoded_block.hpp>

#include <fmt/core.h>

namespace otento::chain {
namespace {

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

}  // namespace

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
    return load_rules();
}

/// Applies the ledger's rule changes, and checks that the result has the head's fork.
Result<void, ChainFailure> Chain::Impl::load_rules() {
    const auto view = state_of(nullptr);
    auto records = read_rule_changes(*view);
    if (view->failed()) {
        return failure(ChainError::storage, "cannot read the ledger's rule changes from the state");
    }
    if (!records) {
        return failure(ChainError::bad_genesis, std::move(records).error());
    }
    if (auto conflict = conflict_with_records(source->genesis_config, *records);
        !conflict.empty()) {
        return failure(ChainError::bad_genesis, std::move(conflict));
    }
    if (!records->empty()) {  // A state from a snapshot has no guard yet.
        auto batch = source->kv->batch();
        source->blocks.stage_guarded_genesis(batch, genesis_hash);
        if (auto written = source->kv->commit(batch); !written) {
            return failure(written.error());
        }
    }
    source->config = make_config(*std::move(records));
    TRY(const auto passed, checked_read(*source, source->blocks.passed_fork()));
    if (!passed) {
        return {};
    }
    passed_fork_ =
        static_cast<evm::Fork>(std::min(*passed, static_cast<uint64_t>(evm::Fork::osaka)));
    if (fork_of_block(*source->config, head->block->header) < passed_fork_) {
        return failure(
            ChainError::fork_dropped,
            fmt::format("the genesis file is outdated: block {} follows Otento's rules with the "
                        "fork {}, which the file does not activate. Use geth/genesis.json from the "
                        "data directory of an up-to-date member",
                        head->block->header.number, to_string(*passed_fork_)));
    }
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

}  // namespace otento::chain
