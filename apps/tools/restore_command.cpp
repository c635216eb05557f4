// otento restore: a data directory from an archive.
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/archive_location.hpp>
#include <apps/tools/import_progress.hpp>
#include <tools/restore/restore_rules.hpp>

#include <cluster/storage/durable_file.hpp>
#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/base/utc_time.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/genesis.hpp>
#include <server/node/datadir.hpp>
#include <server/node/thread_pool.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archiver/genesis_document.hpp>
#include <tools/restore/restore.hpp>
#include <tools/restore/restore_plan.hpp>

#include <fmt/core.h>

#include <filesystem>
#include <thread>

namespace otento::apps {
namespace {

namespace fs = std::filesystem;
using config::Datadir;

constexpr int ENDS_ELSEWHERE = 3;  // Exit code.
/// Holds the restored ledger's generation: one decimal number and a newline. The node reads it.
constexpr const char* GENERATION_FILE = "geth/generation";

bool exists(const std::string& path) {
    std::error_code error;
    return fs::exists(path, error);
}

/// Looks at the directory without touching it: it has nothing, or a part of this ledger.
Result<void, std::string> check_datadir(const config::NodeOptions& options, const Datadir& datadir,
                                        const archive::ChainIdentity& identity) {
    if (exists(node::raft_log_directory(options))) {
        return Err(fmt::format("{} is that of a node that has run: restore into a new directory",
                               datadir.root));
    }
    if (!exists(datadir.genesis())) {
        return exists(datadir.chain())
                   ? Result<void, std::string>(Err(fmt::format(
                         "{} has a chain, and nothing says which: restore into a new directory",
                         datadir.root)))
                   : Result<void, std::string>();
    }
    const auto text = text::read_text_file(datadir.genesis(), config::GENESIS_BYTES_MAX);
    if (!text) {
        return Err(text.error().message);
    }
    TRY(const auto document, archiver::read_genesis_document(*text, datadir.genesis()));
    if (document.identity.genesis != identity.genesis) {
        return Err(fmt::format(
            "{} holds another ledger: its genesis block is {}, that of the "
            "archive {}; restore into a new directory",
            datadir.root, to_hex0x(document.identity.genesis), to_hex0x(identity.genesis)));
    }
    return {};
}

/// The chain of the data directory, begun with the archive's genesis document if there is none.
Result<node::OpenedChain, std::string> open_restored_chain(const config::NodeOptions& options,
                                                           archive::ObjectStore& store,
                                                           const archive::Catalog& catalog) {
    const Datadir datadir{.root = options.datadir};
    TRY_VOID(check_datadir(options, datadir, catalog.identity));
    if (exists(datadir.genesis())) {
        TRY_VOID(restore::check_initialized_rules(datadir, store, catalog));
    } else {
        const auto text = restore::genesis_for_restore(store, catalog);
        if (!text && text.error().damaged) {
            return Err(fmt::format(
                "{}; or run 'otento init --datadir {} GENESIS.json' with a copy of the genesis "
                "document, and restore again",
                text.error().text, datadir.root));
        }
        if (!text) {
            return Err(text.error().text);
        }
        TRY_VOID(node::open_datadir(options));
        TRY_VOID(node::keep_document(datadir, *text));
    }
    config::NodeOptions existing = options;
    existing.genesis.clear();
    return node::open_chain_for_import(existing);
}

/// What is there, and what to type next.
void tell_outcome(const chain::Chain& chain, const std::string& datadir, uint64_t generation) {
    const auto head = chain.head();
    const types::Header& header = head->block->header;
    logger::info("restore", "{} has block {} {} of {}, state root {}, generation {}", datadir,
                 header.number, to_hex0x(head->hash),
                 utc_time_text(restore::block_time_ns(header) / NS_PER_SECOND),
                 to_hex0x(header.state_root), generation);
    logger::info("restore",
                 "next, with Raft: restore every node of the new cluster to this same block, then "
                 "start them together: otento --datadir {} --bootstrap-expect N --join HOST:PORT … "
                 "with their previous flags",
                 datadir);
    logger::info("restore",
                 "next, with --order etcd://…: restore only this node, then start all nodes with "
                 "their previous flags; etcd supplies the blocks that the archive lacks");
}

/// Tells the user what a restore without the manifest cannot check.
void warn_without_manifest(const archive::ObjectStore& store, const archive::Catalog& catalog) {
    if (const auto checked = archive::check_manifest(store, catalog); !checked) {
        logger::warn("restore", "{}", checked.error().text);
        logger::warn("restore",
                     "continuing without the manifest. Every block is checked and executed, but "
                     "restore cannot check whether files after block {} are missing, whether {} "
                     "is unchanged, or which generation the old cluster had",
                     catalog.head().value_or(0), archive::GENESIS_FILE);
    }
}

/// Executes the archive's blocks and reports the result. Returns the exit code.
int restore_blocks(const config::CommandLine& line, archive::ObjectStore& store,
                   archive::Catalog catalog, node::OpenedChain& opened, uint64_t generation) {
    const config::ToolOptions& tool = line.tool;
    const std::string& datadir = line.options.datadir;
    chain::Chain& chain = *opened.chain;
    restore::RestoreOptions options{.to_block = tool.to_block.value_or(UINT64_MAX),
                                    .to_time_ns = tool.to_time_ns.value_or(UINT64_MAX),
                                    .scratch = opened.datadir.geth() + "/restore.rlp"};
    options.import.progress = [](const auto& at) { tell_progress("restore", at); };
    options.import.stop = stop_wanted;
    options.import.rules_found = [&](const types::ChainConfig& config, const std::string&) {
        opened.genesis.config = config;
        return node::keep_genesis(opened.datadir, opened.genesis);
    };
    node::ThreadPool pool(std::max(1U, std::thread::hardware_concurrency()) - 1);
    SystemClock clock;
    const auto report = restore::restore(store, std::move(catalog), chain, pool, clock, options);
    const auto flushed = chain.flush();
    std::string error;
    if (!report && report.error().block_rejected) {
        error = fmt::format(
            "{}; {} has block {}. The ledger may have a fork that this genesis document lacks: {}",
            report.error().message, datadir, chain.head_number(), restore::INIT_BEFORE_RESTORE);
    } else if (!report || report->stopped) {
        error = fmt::format("{}{} has block {}; the same command goes on from there",
                            report ? "stopped: " : report.error().message + "; ", datadir,
                            chain.head_number());
    } else if (!flushed) {
        error = flushed.error().detail;
    } else {
        tell_outcome(chain, datadir, generation);
    }
    logger::flush();
    if (tool.json) {
        print_outcome(chain, report ? report->progress.imported : report.error().progress.imported,
                      error);
    }
    return error.empty() ? 0 : fail(error);
}

}  // namespace

int run_restore(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    const std::string& datadir = line.options.datadir;
    if (tool.archive_location.empty() || datadir.empty()) {
        return misused("--from and --datadir are needed", line.command);
    }
    listen_to_stop_signals();
    const auto store = open_archive(tool, stop_wanted);
    if (!store) {
        return fail(store.error());
    }
    auto catalog = archive::read_catalog(**store);
    if (!catalog || !*catalog) {
        return fail(catalog ? fmt::format("{}: there is no archive here", tool.archive_location)
                            : catalog.error().text);
    }
    const auto newest = (*catalog)->newest_file();
    const uint64_t archived = newest ? newest->last : 0;
    if (tool.if_ends_at.value_or(archived) != archived) {
        logger::info("restore", "nothing restored: {} ends at block {}, not {}",
                     tool.archive_location, archived, *tool.if_ends_at);
        logger::flush();
        return ENDS_ELSEWHERE;
    }
    warn_without_manifest(**store, **catalog);
    if (const auto checked = restore::check_restore_target(
            **store, **catalog, {.block = tool.to_block, .time_ns = tool.to_time_ns});
        !checked) {
        return fail(checked.error());
    }
    const auto generation = restore::restored_generation(**store, **catalog);
    if (!generation) {
        return fail(generation.error().text);
    }
    auto opened = open_restored_chain(line.options, **store, **catalog);
    if (!opened) {
        return fail(opened.error());
    }
    const chain::Chain& chain = *opened->chain;
    const bool too_late =
        chain.head_number() > 0 &&
        restore::block_time_ns(chain.head()->block->header) > tool.to_time_ns.value_or(UINT64_MAX);
    if (chain.head_number() > tool.to_block.value_or(UINT64_MAX) || too_late) {
        return fail(fmt::format("{} has block {} already: restore into a new directory", datadir,
                                chain.head_number()));
    }
    // Written before the blocks, so that an interrupted restore has a generation, too.
    if (const auto written = storage::write_durably(fmt::format("{}/{}", datadir, GENERATION_FILE),
                                                    bytes_of(fmt::format("{}\n", *generation)));
        !written) {
        return fail(written.error());
    }
    logger::info("restore", "from {}, which ends at block {}, into {}, which has block {}",
                 tool.archive_location, archived, datadir, chain.head_number());
    return restore_blocks(line, **store, **std::move(catalog), *opened, *generation);
}

}  // namespace otento::apps
