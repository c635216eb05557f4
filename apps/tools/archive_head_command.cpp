// otento archive head: prints the number of an archive's newest block. Nodes run it, too.
#include <apps/tools/archive_place.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/writer.hpp>
#include <tools/archive/run_reader.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

/// Returns the hash of the newest block. Reads a block file only if the manifest does not list it.
archive::PlaceResult<Hash> read_head_hash(archive::Place& place, const archive::Catalog& catalog) {
    if (catalog.pieces.empty()) {
        return catalog.mark.genesis;
    }
    if (const archive::ListedPiece* const listed = catalog.find(catalog.pieces.back())) {
        return listed->hash;
    }
    TRY(const auto block, archive::read_block(place, catalog, catalog.pieces.back().last));
    ASSERT(block.has_value());  // read_block() fails if a block of the catalog has disappeared.
    return block->hash;
}

void print_head_json(const std::optional<archive::ArchivedLedger>& ledger, const Hash& hash) {
    jsonrpc::Writer out;
    out.begin_object();
    if (ledger) {
        out.key("number").number(ledger->head);
        out.key("hash").data(hash);
        out.key("genesis").data(ledger->mark.genesis);
        out.key("chainId").number(ledger->mark.chain_id);
    } else {
        for (const char* const key : {"number", "hash", "genesis", "chainId"}) {
            out.key(key).null();
        }
    }
    out.key("generation").number(ledger ? ledger->generation : uint64_t{0});
    out.key("members").begin_array();
    if (ledger) {
        for (const archive::NodeKey& member : ledger->members) {
            out.string(to_hex(member));
        }
    }
    out.end_array().end_object();
    print_json(out.view());
}

archive::PlaceResult<void> print_archive_head(archive::Place& place, bool json) {
    TRY(const auto catalog, archive::read_catalog(place));
    if (!catalog) {
        if (json) {
            print_head_json(std::nullopt, {});
        }
        return {};
    }
    TRY(const auto ledger, archive::summarize(place, *catalog));
    if (json) {
        TRY(const Hash hash, read_head_hash(place, *catalog));
        print_head_json(ledger, hash);
    } else {
        fmt::print("{}\n", ledger.head);
    }
    return {};
}

}  // namespace

int run_archive_head(const config::CommandLine& line) {
    const auto place = open_archive(line.tool);
    if (!place) {
        return fail(place.error());
    }
    const auto printed = print_archive_head(**place, line.tool.json);
    return printed ? 0 : fail(printed.error().text);
}

}  // namespace otento::apps
