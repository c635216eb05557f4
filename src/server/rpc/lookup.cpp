#include <server/rpc/lookup.hpp>

#include <common/base/clock.hpp>
#include <ledger/execution/fees.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/simulation/revert_reasons.hpp>

#include <algorithm>

namespace otento::rpc {

using jsonrpc::BlockParam;
using Tag = BlockParam::Tag;

namespace {

/// Now in the unit of the chain's headers.
uint64_t header_time(const chain::ChainView& view, const Clock& clock) {
    const uint64_t units = view.config().time_units_at(view.head_number() + 1);
    return clock.unix_ns() / (NS_PER_SECOND / units);
}

}  // namespace

Result<std::optional<uint64_t>, Error> block_number(const chain::ChainView& view,
                                                    const BlockParam& param) {
    switch (param.tag) {
        case Tag::number:
            return param.number <= view.head_number() ? std::optional(param.number) : std::nullopt;
        case Tag::hash:
            return available(view.number_of(param.hash));
        case Tag::earliest:
            return std::optional<uint64_t>(0);
        case Tag::latest:
        case Tag::safe:
        case Tag::finalized:
        case Tag::pending:
            break;
    }
    return std::optional(view.head_number());
}

Result<BlockPtr, Error> find_block(const chain::ChainView& view, const BlockParam& param) {
    TRY(const auto number, block_number(view, param));
    return number ? available(view.block(*number)) : BlockPtr();
}

Result<BlockPtr, Error> find_block(const chain::ChainView& view, const Hash& hash) {
    return find_block(view, BlockParam{.tag = Tag::hash, .hash = hash});
}

Result<Hash, Error> genesis_hash(const chain::ChainView& view) {
    if (view.head_number() == 0) {
        return view.head()->hash;
    }
    TRY(const auto hash, available(view.hash_of(0)));
    ASSERT(hash.has_value());
    return *hash;
}

Result<std::optional<Mined>, Error> find_mined(const chain::ChainView& view, const Hash& hash) {
    TRY(const auto location, available(view.find_transaction(hash)));
    if (!location) {
        return std::optional<Mined>();
    }
    TRY(auto block, available(view.block(location->number)));
    if (block == nullptr || location->index >= block->tx_hashes.size() ||
        block->tx_hashes[location->index] != hash) {
        return Err(not_available(chain::unreadable("the transaction index")));
    }
    return std::optional(Mined{std::move(block), location->index});
}

Result<std::optional<Mined>, Error> find_just_mined(const chain::ChainView& view,
                                                    const Hash& hash) {
    if (view.missing_history() != 0) {
        const auto location = view.find_transaction(hash);
        if (!location && location.error().kind == chain::ReadFault::not_here) {
            return std::optional<Mined>();
        }
    }
    return find_mined(view, hash);
}

Result<StateAt, Error> find_state(const chain::ChainView& view, const BlockParam& param) {
    TRY(const auto number, block_number(view, param));
    if (!number) {
        return Err(header_not_found(param.tag == Tag::hash));
    }
    TRY(auto state, available(view.state_at(*number)));
    if (!state) {
        return Err(pruned_state(*number));
    }
    return StateAt{*number, *std::move(state)};
}

Result<BlockParam, Error> block_param(const Params& params, size_t index) {
    TRY(const auto param, params.optional(index, jsonrpc::decode_block));
    return param.value_or(BlockParam{});
}

eth_json::MinedAt mined_at(const Backend& backend, TimeUnit unit, const chain::ChainView& view,
                           const chain::ExecutedBlock& block, size_t index) {
    const auto& header = block.block->header;
    return {.block_hash = block.hash,
            .block_number = header.number,
            .block_timestamp = backend.time_of(header, unit).timestamp,
            .index = index,
            .base_fee = header.base_fee_per_gas.value_or(uint256{}),
            .free_gas = view.config().free_gas_at(header.number)};
}

namespace {

uint256 blob_gas_price(const chain::ChainView& view, const types::Header& header) {
    if (!header.excess_blob_gas) {
        return {};
    }
    const auto rules = execution::rules_at(view.config(), header.number, header.timestamp);
    return execution::blob_base_fee(*header.excess_blob_gas, rules.blob);
}

/// The values that all receipts of a block share.
struct BlockReceiptParts {
    uint256 blob_price;
    std::shared_ptr<const RevertReasons::ByIndex> revert_reasons;  ///< May be null.
};

void write_receipt_at(const chain::ExecutedBlock& block, const eth_json::MinedAt& mined,
                      const BlockReceiptParts& shared, uint64_t first_log, Writer& out) {
    const size_t index = mined.index;
    const bool reverted = shared.revert_reasons && shared.revert_reasons->contains(index);
    eth_json::write_receipt(
        out, block.receipts[index],
        {.tx = block.block->transactions[index],
         .tx_hash = block.tx_hashes[index],
         .from = block.senders[index],
         .mined = mined,
         .first_log_index = first_log,
         .blob_gas_price = shared.blob_price,
         .revert_reason = reverted ? BytesView(shared.revert_reasons->at(index)) : BytesView()});
}

}  // namespace

void write_receipt_of(const ReceiptFormat& format, const chain::ChainView& view, const Mined& mined,
                      Writer& out) {
    const chain::ExecutedBlock& block = *mined.block;
    uint64_t first_log = 0;
    for (size_t i = 0; i < mined.index; ++i) {
        first_log += block.receipts[i].logs.size();
    }
    const bool wants_reason =
        format.revert_reasons != nullptr && !block.receipts[mined.index].success;
    write_receipt_at(
        block, mined_at(format.backend, format.time_unit, view, block, mined.index),
        {.blob_price = blob_gas_price(view, block.block->header),
         .revert_reasons = wants_reason ? format.revert_reasons->of(view, block) : nullptr},
        first_log, out);
}

void write_receipts_of(const ReceiptFormat& format, const chain::ChainView& view,
                       const chain::ExecutedBlock& block, Writer& out) {
    eth_json::MinedAt mined = mined_at(format.backend, format.time_unit, view, block, 0);
    const BlockReceiptParts shared{.blob_price = blob_gas_price(view, block.block->header),
                                   .revert_reasons = format.revert_reasons != nullptr
                                                         ? format.revert_reasons->of(view, block)
                                                         : nullptr};
    out.begin_array();
    uint64_t first_log = 0;
    for (mined.index = 0; mined.index < block.receipts.size(); ++mined.index) {
        write_receipt_at(block, mined, shared, first_log, out);
        first_log += block.receipts[mined.index].logs.size();
    }
    out.end_array();
}

std::optional<SyncProgress> sync_progress(const Backend& backend, const chain::ChainView& view) {
    const SyncProgress progress{.head = view.head_number(), .highest = backend.highest_block()};
    // A ready node counts as synced although a block may be on its way.
    if (progress.highest <= progress.head || backend.readiness().ready) {
        return std::nullopt;
    }
    return progress;
}

void write_sync_progress(Writer& out, const SyncProgress& progress) {
    out.begin_object();
    out.member("startingBlock", 0);
    out.member("currentBlock", progress.head);
    out.member("highestBlock", progress.highest);
    out.end_object();
}

void write_pooled(const types::RecoveredTransaction& tx, Writer& out) {
    eth_json::write_transaction(out, tx.tx, tx.hash, tx.sender, nullptr);
}

void write_as_pending(const chain::ExecutedBlock& block, size_t index, bool full, Writer& out) {
    if (full) {
        eth_json::write_transaction(out, block.block->transactions[index], block.tx_hashes[index],
                                    block.senders[index], nullptr);
    } else {
        out.data(block.tx_hashes[index]);
    }
}

std::string arrived_transaction(const Backend& backend, TimeUnit unit, const Hash& hash) {
    Writer out;
    if (const auto pooled = backend.pool_transaction(hash)) {
        write_pooled(*pooled, out);
        return out.take();
    }
    const auto view = backend.view();
    const auto mined = find_mined(*view, hash);
    if (mined && *mined) {
        const auto& [block, index] = **mined;
        const auto place = mined_at(backend, unit, *view, *block, index);
        eth_json::write_transaction(out, block->block->transactions[index], hash,
                                    block->senders[index], &place);
    } else {
        out.null();
    }
    return out.take();
}

uint256 next_base_fee(const chain::ChainView& view) {
    const auto head = view.head();
    const auto& header = head->block->header;
    const auto rules = execution::rules_at(view.config(), header.number + 1, header.timestamp);
    if (rules.fee_market && rules.at_least(evm::Fork::london)) {
        return execution::next_base_fee(header);
    }
    return header.base_fee_per_gas.value_or(uint256{});
}

types::Block pending_block(const Context& context) {
    const auto head = context.view->head();
    types::Block out;
    out.header = head->block->header;
    auto& header = out.header;
    header.parent_hash = head->hash;
    header.number += 1;
    // The unit of time changes where an imported chain switches to Otento's rules.
    const auto& config = context.view->config();
    header.timestamp /=
        config.time_units_at(header.number - 1) / config.time_units_at(header.number);
    header.timestamp = std::max(header.timestamp, header_time(*context.view, context.clock));
    header.gas_used = 0;
    header.logs_bloom = {};
    header.ommers_hash = types::EMPTY_OMMERS_HASH;
    header.transactions_root = types::EMPTY_TRIE_ROOT;
    header.receipts_root = types::EMPTY_TRIE_ROOT;
    header.extra_data.clear();
    if (header.base_fee_per_gas) {
        header.base_fee_per_gas = next_base_fee(*context.view);
    }
    if (head->block->withdrawals) {
        header.withdrawals_root = types::EMPTY_TRIE_ROOT;
        out.withdrawals.emplace();
    }
    return out;
}

std::vector<types::RecoveredPtr> pending_transactions(const Context& context) {
    std::vector<types::RecoveredPtr> out;
    uint64_t room = context.view->head()->block->header.gas_limit;
    for (txpool::PoolIndex::Entry& entry : pool_content(context, std::nullopt)) {
        if (!entry.executable) {
            continue;
        }
        if (entry.tx->tx.gas_limit > room) {
            break;  // The next of its sender must not come before it.
        }
        room -= entry.tx->tx.gas_limit;
        out.push_back(std::move(entry.tx));
    }
    return out;
}

}  // namespace otento::rpc
