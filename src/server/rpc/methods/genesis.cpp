// Implements the methods that supply a starting point for another node of the same chain:
// otento_genesis returns the genesis file, and otento_getSnapshotPage a later state.
#include <common/text/text_file.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/chain/snapshot_anchor.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/state/state_stream.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>
#include <server/rpc/method.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

/// Maximum number of bytes per response. A genesis file can hold millions of accounts, so it is
/// returned in chunks.
constexpr size_t CHUNK_BYTES = size_t{4} << 20;
constexpr size_t DOCUMENT_BYTES_MAX = size_t{1} << 30;

Result<uint64_t, jsonrpc::Cause> decode_offset(jsonrpc::Value value) {
    return jsonrpc::decode_number64(value,
                                    "the offset into the genesis file must be a number of bytes");
}

Result<void, Error> otento_genesis(Context& context, const Params& params, Writer& out) {
    TRY(const auto given, params.optional(0, decode_offset));
    const config::Datadir datadir{.root = context.backend.node_info().datadir};
    const auto document = text::read_file_bytes(datadir.genesis(), DOCUMENT_BYTES_MAX);
    if (!document) {
        return Err(
            coded_error(error_codes::GENESIS_FILE_MISSING,
                        "this node has no genesis file in its data directory: it was started with "
                        "--genesis and was never initialised with 'otento init'"));
    }
    const size_t offset = std::min<uint64_t>(given.value_or(0), document->size());
    out.begin_object();
    out.key("size").number(document->size());
    out.key("data").data(bytes_of(std::string_view(*document).substr(offset, CHUNK_BYTES)));
    out.end_object();
    return {};
}

/// Returns the page of a snapshot at `cursor`, which consists of a hashed address and optionally a
/// hashed slot key. Without a cursor, the page is the snapshot's anchor.
Result<state::StreamPage, Error> read_snapshot_page(const Context& context, const StateAt& at,
                                                    const std::optional<Bytes>& cursor) {
    constexpr size_t KEYS_PER_PAGE = 4096;
    if (!cursor) {
        TRY(Bytes anchor, available(chain::encode_snapshot_anchor(*context.view, at.number)));
        return state::StreamPage{std::move(anchor), state::StreamCursor{}};
    }
    if (cursor->size() != Hash::SIZE && cursor->size() != 2 * Hash::SIZE) {
        return Err(invalid_params("invalid cursor: pass the field 'next' of the previous page"));
    }
    state::StreamCursor from{.account = Hash::from(BytesView(*cursor).first(Hash::SIZE))};
    if (cursor->size() > Hash::SIZE) {
        from.slot = Hash::from(BytesView(*cursor).last(Hash::SIZE));
    }
    return available(state::read_stream(at.state, from, KEYS_PER_PAGE));
}

Result<void, Error> otento_get_snapshot_page(Context& context, const Params& params, Writer& out) {
    TRY(const auto block, params.required(0, jsonrpc::decode_block));
    TRY(const auto cursor, params.optional(1, jsonrpc::decode_data));
    TRY(const StateAt at, find_state(*context.view, block));
    TRY(const auto page, read_snapshot_page(context, at, cursor));
    out.begin_object();
    out.key("data").data(page.records);
    if (!cursor) {
        TRY(const auto header, available(context.view->header(at.number)));
        if (const auto fork = chain::fork_of_block(context.view->config(), *header)) {
            out.key("fork").string(to_string(*fork));
        }
        out.key("ruleChanges").number(context.view->config().rule_changes.size());
    }
    if (page.next) {
        Bytes next = to_bytes(page.next->account);
        if (page.next->slot) {
            append(next, *page.next->slot);
        }
        out.key("next").data(next);
    } else {
        out.key("next").null();
    }
    out.end_object();
    return {};
}

}  // namespace

void add_genesis_methods(std::vector<Method>& out) {
    out.push_back({.name = "otento_genesis",
                   .reads = Reads::nothing,
                   .signature = "[offset] -> {size, data}",
                   .summary = "Returns the size of this node's genesis file and up to 4 MiB of it, "
                              "starting at the given byte offset.",
                   .sync = otento_genesis,
                   .slow = true});
    out.push_back({.name = "otento_getSnapshotPage",
                   .reads = Reads::nothing,
                   .signature = "block, [cursor] -> {data, next}",
                   .summary = "Returns one page of the state snapshot of a block, and the cursor "
                              "of the next page or null; the archiver uses it.",
                   .sync = otento_get_snapshot_page,
                   .slow = true});
}

}  // namespace otento::rpc
