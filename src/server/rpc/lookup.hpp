// Block parameters on a view: what "latest" and its kin mean on a chain of final blocks
// (docs/reference/json-rpc-protocol.md#block-parameters).
#pragma once

#include <common/jsonrpc/decode.hpp>
#include <ledger/eth_json/forms.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

using BlockPtr = std::shared_ptr<const chain::ExecutedBlock>;

/// Number of the block that a parameter names; `pending` counts as the head. Empty if there is
/// none.
[[nodiscard]] Result<std::optional<uint64_t>, Error> block_number(const chain::ChainView& view,
                                                                  const jsonrpc::BlockParam& param);

/// Null if there is no such block.
[[nodiscard]] Result<BlockPtr, Error> find_block(const chain::ChainView& view,
                                                 const jsonrpc::BlockParam& param);
[[nodiscard]] Result<BlockPtr, Error> find_block(const chain::ChainView& view, const Hash& hash);

[[nodiscard]] Result<Hash, Error> genesis_hash(const chain::ChainView& view);

/// Writes a block's transaction as an event of a pending transaction filter or subscription: its
/// hash, or if `full` is true, its object without the block's fields.
void write_as_pending(const chain::ExecutedBlock& block, size_t index, bool full, Writer& out);

/// A mined transaction: its block and place in it.
struct Mined {
    BlockPtr block;
    size_t index = 0;
};
/// Empty if no block has it.
[[nodiscard]] Result<std::optional<Mined>, Error> find_mined(const chain::ChainView& view,
                                                             const Hash& hash);
/// Looks like find_mined(), but for a transaction that was pending a moment ago. No old block can
/// have it, so a missing history is not an error.
[[nodiscard]] Result<std::optional<Mined>, Error> find_just_mined(const chain::ChainView& view,
                                                                  const Hash& hash);

/// Decides how receipts are shown to one client. Unlike a Context, it may outlive the call.
struct ReceiptFormat {
    explicit ReceiptFormat(const Context& context)
        : backend(context.backend),
          time_unit(context.caller.time_unit),
          revert_reasons(context.options.revert_reasons.get()) {}

    const Backend& backend;
    TimeUnit time_unit;
    RevertReasons* revert_reasons;  ///< Null if receipts have no `revertReason`.
};
void write_receipt_of(const ReceiptFormat& format, const chain::ChainView& view, const Mined& mined,
                      Writer& out);
/// Of all transactions of a block, in an array.
void write_receipts_of(const ReceiptFormat& format, const chain::ChainView& view,
                       const chain::ExecutedBlock& block, Writer& out);

/// State after a block, with its number; errors of a method that reads state.
struct StateAt {
    uint64_t number = 0;
    state::StateReader state;
};
[[nodiscard]] Result<StateAt, Error> find_state(const chain::ChainView& view,
                                                const jsonrpc::BlockParam& param);

/// Parameter `index`, latest if left out.
[[nodiscard]] Result<jsonrpc::BlockParam, Error> block_param(const Params& params, size_t index);

/// Where transaction `index` of a block stands, for its JSON form.
[[nodiscard]] eth_json::MinedAt mined_at(const Backend& backend, TimeUnit unit,
                                         const chain::ChainView& view,
                                         const chain::ExecutedBlock& block, size_t index);

/// The block after the head as a view: no transactions, fees and time of now. Not sealed, no hash.
[[nodiscard]] types::Block pending_block(const Context& context);
/// What it would hold: the pool's executable transactions, as far as its gas limit goes.
[[nodiscard]] std::vector<types::RecoveredPtr> pending_transactions(const Context& context);

/// How far a node is that is behind; empty if it is ready.
struct SyncProgress {
    uint64_t head = 0;
    uint64_t highest = 0;
};
[[nodiscard]] std::optional<SyncProgress> sync_progress(const Backend& backend,
                                                        const chain::ChainView& view);
void write_sync_progress(Writer& out, const SyncProgress& progress);

/// The JSON form of a transaction that no block has.
void write_pooled(const types::RecoveredTransaction& tx, Writer& out);
/// A transaction that came into the pool, as JSON, wherever it is by now; null if it is nowhere.
[[nodiscard]] std::string arrived_transaction(const Backend& backend, TimeUnit unit,
                                              const Hash& hash);

/// Fee rules of the block after the head.
[[nodiscard]] uint256 next_base_fee(const chain::ChainView& view);

}  // namespace otento::rpc
