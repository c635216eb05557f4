// Implements otento_genesis, which returns this node's genesis file so that another node of the
// same chain can be initialised.
#include <common/text/text_file.hpp>
#include <ledger/config/datadir.hpp>
#include <server/rpc/errors.hpp>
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

}  // namespace

void add_genesis_methods(std::vector<Method>& out) {
    out.push_back({.name = "otento_genesis",
                   .signature = "[offset] -> {size, data}",
                   .summary = "Returns the size of this node's genesis file and up to 4 MiB of it, "
                              "starting at the given byte offset.",
                   .sync = otento_genesis,
                   .slow = true});
}

}  // namespace otento::rpc
