// otento archive head: prints the number of an archive's newest block. Nodes run it, too.
#include <apps/tools/archive_location.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/writer.hpp>
#include <tools/archive/segment_reader.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

void print_head_json(const std::optional<archive::ArchiveSummary>& summary, const Hash& hash) {
    jsonrpc::Writer out;
    out.begin_object();
    if (summary) {
        out.key("number").number(summary->head);
        out.key("hash").data(hash);
        out.key("genesis").data(summary->identity.genesis);
        out.key("chainId").number(summary->identity.chain_id);
    } else {
        for (const char* const key : {"number", "hash", "genesis", "chainId"}) {
            out.key(key).null();
        }
    }
    out.key("generation").number(summary ? summary->generation : uint64_t{0});
    out.key("members").begin_array();
    if (summary) {
        for (const archive::NodeKey& member : summary->members) {
            out.string(to_hex(member));
        }
    }
    out.end_array().end_object();
    print_json(out.view());
}

ToolResult<void> print_archive_head(archive::ObjectStore& store, bool json) {
    TRY(const auto catalog, archive::read_catalog(store));
    if (!catalog) {
        if (json) {
            print_head_json(std::nullopt, {});
        } else {
            fmt::print(stderr, "{} has no archive\n", store.name());
        }
        return {};
    }
    TRY(const auto summary, archive::summarize(store, *catalog));
    if (json) {
        TRY(const Hash hash, archive::read_head_hash(store, *catalog));
        print_head_json(summary, hash);
    } else {
        fmt::print("{}\n", summary.head);
    }
    return {};
}

}  // namespace

int run_archive_head(const config::CommandLine& line) {
    const auto store = open_archive(line.tool);
    if (!store) {
        return fail(store.error().text);
    }
    const auto printed = print_archive_head(**store, line.tool.json);
    return printed ? 0 : fail(printed.error().text);
}

}  // namespace otento::apps
