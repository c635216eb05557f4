#include <ledger/chain/backfill.hpp>

#include <ledger/chain/history.hpp>
#include <ledger/chain/stored_view.hpp>
#include <ledger/execution/block_roots.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::chain {
namespace {

/// The block as if it had been executed here. What the receipts root does not cover is worked out.
[[nodiscard]] Result<ExecutedBlock, std::string> prove(DecodedBlock decoded, BytesView receipts) {
    const Block& block = *decoded.block;
    if (const auto whole = execution::check_body(block, decoded.transactions); !whole) {
        return Err(std::string(to_string(whole.error().error)));
    }
    auto outcomes = decode_receipts(receipts);
    if (!outcomes || outcomes->size() != block.transactions.size() ||
        execution::receipts_root(*outcomes) != block.header.receipts_root) {
        return Err(std::string("the block's receipts do not match the header's receipts root"));
    }
    uint64_t gas_before = 0;
    for (size_t i = 0; i < outcomes->size(); ++i) {
        const Transaction& tx = block.transactions[i];
        Receipt& receipt = (*outcomes)[i];
        receipt.gas_used = receipt.cumulative_gas_used - gas_before;
        gas_before = receipt.cumulative_gas_used;
        receipt.contract_address =
            tx.to ? std::nullopt
                  : std::optional(execution::creation_address(decoded.senders[i], tx.nonce));
    }
    return ExecutedBlock{.block = std::move(decoded.block),
                         .hash = decoded.hash,
                         .tx_hashes = std::move(decoded.tx_hashes),
                         .senders = std::move(decoded.senders),
                         .receipts = *std::move(outcomes),
                         .encoded_size = decoded.encoded->size()};
}

/// Proves blocks that follow each other downwards from `newest`, and adds them to `batch`.
/// @param expected  Hash of the first.
/// @return  Hash of the one below the last.
[[nodiscard]] Result<Hash, std::string> stage_proven(const ViewSource& source,
                                                     database::WriteBatch& batch,
                                                     std::span<const StoredBlock> newest_first,
                                                     uint64_t newest, Hash expected) {
    std::vector<std::shared_ptr<const Bytes>> encoded;
    for (const StoredBlock& block : newest_first) {
        encoded.push_back(std::make_shared<const Bytes>(block.block));
    }
    auto decoded = decode_and_recover_many(encoded, *source.config);
    for (size_t i = 0; i < decoded.size(); ++i) {
        const uint64_t number = newest - i;
        if (!decoded[i]) {
            return Err(fmt::format("block {}: {}", number, decoded[i].error().detail));
        }
        if (decoded[i]->hash != expected) {
            return Err(fmt::format(
                "the hash of received block {} does not match the parent hash in the next block",
                number));
        }
        expected = decoded[i]->block->header.parent_hash;
        auto proven = prove(*std::move(decoded[i]), newest_first[i].receipts);
        if (!proven) {
            return Err(fmt::format("block {}: {}", number, proven.error()));
        }
        source.blocks.stage_block(batch, *proven, *encoded[i]);
    }
    return expected;
}

/// Checks the index entries that lead to a verified block and to its transactions.
[[nodiscard]] Result<void, std::string> verify_indexes(const BlockStore& blocks,
                                                       const ExecutedBlock& block) {
    const uint64_t number = block.block->header.number;
    TRY(const auto indexed, blocks.number_of(block.hash));
    if (indexed != number) {
        return Err(std::string(
            "the chain database's block index does not map this block's hash to its number"));
    }
    for (size_t i = 0; i < block.tx_hashes.size(); ++i) {
        TRY(const auto location, blocks.find_transaction(block.tx_hashes[i]));
        if (!location || location->number != number || location->index != i) {
            return Err(
                fmt::format("the chain database's transaction index does not list transaction {} "
                            "at its position in this block",
                            i));
        }
    }
    return {};
}

using StorePtr = std::unique_ptr<database::KeyValueStore>;

/// Creates a checkpoint of `store` in `directory`, and opens it.
[[nodiscard]] Result<StorePtr, std::string> open_checkpoint(
    const database::KeyValueStore& store, const std::string& directory,
    std::span<const database::ColumnId> left_out) {
    if (const auto made = store.checkpoint(directory, left_out); !made) {
        return Err(made.error().text);
    }
    database::StoreOptions options;
    options.path = directory;
    options.column_families = BlockStore::chain_columns();
    options.create_if_missing = false;
    options.merges = false;
    auto copy = database::KeyValueStore::open(options);
    if (!copy) {
        return Err(copy.error().text);
    }
    return *std::move(copy);
}

/// Creates and opens a checkpoint that has neither blocks nor the columns in `left_out`.
[[nodiscard]] Result<StorePtr, std::string> checkpoint_without_blocks(
    const database::KeyValueStore& store, const std::string& directory,
    std::vector<database::ColumnId> left_out) {
    for (const database::ColumnId column : BlockStore::block_columns()) {
        left_out.push_back(column);
    }
    // No root proves the log index, so each node makes its own.
    left_out.push_back(BlockStore::log_index_column());
    return open_checkpoint(store, directory, left_out);
}

/// Adds to `batch` the blocks of `store` that the head of `copy` needs. Returns the head's number.
[[nodiscard]] Result<uint64_t, std::string> stage_newest_blocks(
    const database::KeyValueStore& store, const database::KeyValueStore& copy,
    database::WriteBatch& batch) {
    const BlockStore blocks(copy, BlockStore::first_column(), {});
    TRY(const auto head, blocks.head());
    if (!head) {
        return Err(std::string("the copy of the chain database has no head block"));
    }
    TRY_VOID(blocks.stage_newest(batch, BlockStore(store, BlockStore::first_column(), {}),
                                 head->number));
    return head->number;
}

[[nodiscard]] Result<void, std::string> commit_to_copy(database::KeyValueStore& copy,
                                                       database::WriteBatch& batch) {
    if (const auto written = copy.commit(batch); !written) {
        return Err(written.error().text);
    }
    return {};
}

}  // namespace

Result<void, std::string> verify_stored_block(const ViewSource& source, uint64_t number,
                                              const Hash& hash) {
    TRY(auto encoded, source.blocks.stored_block(number));
    TRY(const auto stored, source.blocks.block(number));
    TRY(const auto header, source.blocks.header(number));
    if (!encoded || !stored || !header) {
        return Err(std::string("the block is missing from the chain database"));
    }
    auto decoded = decode_and_recover(std::make_shared<const Bytes>(std::move(encoded->block)),
                                      *source.config);
    if (!decoded) {
        return Err(decoded.error().detail);
    }
    // The store has two copies of the header: one in the body's record and one in its own.
    if (decoded->hash != hash || types::header_hash(*header) != hash) {
        return Err(std::string("the header in the chain database does not match the block's hash"));
    }
    TRY(const ExecutedBlock proven, prove(*std::move(decoded), encoded->receipts));
    // No root covers the following fields. They are derived from the body and the receipts.
    if (stored->senders != proven.senders) {
        return Err(
            std::string("the senders stored in the chain database are not the signers of the "
                        "block's transactions"));
    }
    if (stored->receipts != proven.receipts) {
        return Err(std::string(
            "a receipt in the chain database has the wrong gas used or contract address"));
    }
    return verify_indexes(source.blocks, proven);
}

Result<ExecutedBlock, std::string> stage_verified_block(const ViewSource& source,
                                                        database::WriteBatch& batch,
                                                        const StoredBlock& block,
                                                        const Hash& hash) {
    auto decoded = decode_and_recover(std::make_shared<const Bytes>(block.block), *source.config);
    if (!decoded) {
        return Err(decoded.error().detail);
    }
    if (decoded->hash != hash) {
        return Err(std::string("the block does not have the expected hash"));
    }
    TRY(ExecutedBlock proven, prove(*std::move(decoded), block.receipts));
    source.blocks.stage_block(batch, proven, block.block);
    return proven;
}

Result<Backfill, std::string> Backfill::of(std::shared_ptr<ViewSource> source) {
    const uint64_t begin = source->blocks_begin;
    if (begin <= 1) {
        return Backfill(std::move(source), Hash{});
    }
    TRY(const auto above, source->blocks.header(begin));
    if (!above) {
        return Err(fmt::format("block {} is missing from the chain database", begin));
    }
    return Backfill(std::move(source), above->parent_hash);
}

std::optional<uint64_t> Backfill::wanted() const noexcept {
    const uint64_t begin = source_->blocks_begin;
    return begin > 1 ? std::optional(begin - 1) : std::nullopt;
}

Result<void, std::string> Backfill::add(std::span<const StoredBlock> newest_first) {
    const uint64_t begin = source_->blocks_begin;
    const size_t count =
        std::min<uint64_t>(newest_first.size(), begin - std::min<uint64_t>(begin, 1));
    auto batch = source_->kv->batch();
    TRY(const Hash expected,
        stage_proven(*source_, batch, newest_first.first(count), begin - 1, expected_));
    source_->blocks.stage_blocks_begin(batch, begin - count);
    if (const auto written = source_->kv->commit(batch); !written) {
        return Err(written.error().text);
    }
    expected_ = expected;
    source_->blocks_begin = begin - count;
    return {};
}

Result<BlockRepair, std::string> Backfill::repair(uint64_t number) const {
    for (uint64_t above = number + 1;; ++above) {
        const auto header = source_->blocks.header(above);
        if (header && !*header) {
            return Err(
                fmt::format("cannot repair block {}: the chain database has no readable header of "
                            "a later block to verify it against",
                            number));
        }
        if (header) {
            return BlockRepair(source_, number, above - 1, (*header)->parent_hash);
        }
    }
}

Result<void, std::string> BlockRepair::apply(std::span<const StoredBlock> newest_first) {
    size_t count = std::min<uint64_t>(newest_first.size(), from_ - number_ + 1);
    // A damaged piece of a file holds several blocks.
    while (count < newest_first.size() && !source_->blocks.block(from_ - count)) {
        ++count;
    }
    auto batch = source_->kv->batch();
    TRY_VOID(stage_proven(*source_, batch, newest_first.first(count), from_, expected_));
    if (const auto written = source_->kv->commit(batch); !written) {
        return Err(written.error().text);
    }
    return {};
}

Result<void, std::string> checkpoint_state(const database::KeyValueStore& store,
                                           const std::string& directory) {
    TRY(const auto copy, checkpoint_without_blocks(store, directory, {}));
    auto batch = copy->batch();
    TRY_VOID(stage_newest_blocks(store, *copy, batch));
    return commit_to_copy(*copy, batch);
}

Result<void, std::string> checkpoint_without_history(const database::KeyValueStore& store,
                                                     const std::string& directory) {
    // The head needs a few records of the columns that are left out, from the same moment. A
    // complete checkpoint, which consists of hard links, supplies them.
    const std::string complete_path = directory + ".complete";
    const auto made = [&]() -> Result<void, std::string> {
        TRY(const auto complete, open_checkpoint(store, complete_path, {}));
        TRY(const auto copy, checkpoint_without_blocks(*complete, directory, history_columns()));
        auto batch = copy->batch();
        TRY(const uint64_t head, stage_newest_blocks(*complete, *copy, batch));
        TRY_VOID(state::stage_head_without_history(*complete, batch));
        BlockStore(*copy, BlockStore::first_column(), {}).stage_missing_history(batch, head);
        return commit_to_copy(*copy, batch);
    }();
    std::error_code ignored;
    std::filesystem::remove_all(complete_path, ignored);
    return made;
}

}  // namespace otento::chain
