// otento restore: rebuilds a data directory from an archive.
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/archive_location.hpp>
#include <apps/tools/failure.hpp>
#include <apps/tools/import_output.hpp>
#include <apps/tools/restore_policy.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/base/utc_time.hpp>
#include <server/datadir/datadir.hpp>
#include <server/runtime/thread_pool.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/archiver/snapshot.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/restore/error_codes.hpp>
#include <tools/restore/restore.hpp>
#include <tools/restore/restore_datadir.hpp>
#include <tools/restore/restore_plan.hpp>

#include <fmt/core.h>

#include <thread>

namespace otento::apps {
namespace {

/// Exit code when the archive's newest block is not the one that --if-ends-at names.
constexpr int EXIT_HEAD_MISMATCH = 3;

/// Logs the restored head and how to start the new cluster.
void log_next_steps(const chain::Chain& chain, const std::string& directory, uint64_t generation) {
    const auto head = chain.head();
    const types::Header& header = head->block->header;
    logger::info("restore",
                 "the restored chain in {} has block {} {} (number and hash) as its head, created "
                 "at {}, state root {}, cluster generation {}",
                 directory, header.number, to_hex0x(head->hash),
                 utc_time_text(restore::block_time_ns(header) / NS_PER_SECOND),
                 to_hex0x(header.state_root), generation);
    logger::info(
        "restore",
        "next step with Raft: restore every node of the new cluster to this same block, then "
        "start them together: otento --datadir {} --bootstrap-expect N --join HOST:PORT … "
        "with their previous flags",
        directory);
    logger::info(
        "restore",
        "next step with --order etcd://…: restore only this node, then start all nodes with "
        "their previous flags; etcd supplies the blocks that the archive lacks");
}

/// What a restore has established before it executes blocks.
struct RestorePlan {
    restore::RestoreTarget target;
    uint64_t generation = 0;
    std::optional<PolicyCheck> check = {};
    std::optional<Hash> head_hash = {};  ///< With --policy, the hash that the last block must have.
};

/// Executes the archive's blocks and reports the result. Returns the exit code.
int execute_archive(const config::CommandLine& line, archive::ObjectStore& store,
                    archive::Catalog catalog, datadir::OpenedChain& opened,
                    const RestorePlan& plan) {
    const config::ToolOptions& tool = line.tool;
    const std::string& directory = line.options.datadir;
    chain::Chain& chain = *opened.chain;
    restore::RestoreOptions options{.to_block = plan.target.block.value_or(UINT64_MAX),
                                    .to_time_ns = plan.target.time_ns.value_or(UINT64_MAX),
                                    .scratch = opened.datadir.geth() + "/restore.rlp"};
    options.import.progress = [](const auto& at) {
        logger::info("restore", "{}", migrate::describe_progress(at));
    };
    options.import.stop = stop_wanted;
    options.import.rules_found = [&](const types::ChainConfig& config, const std::string&) {
        opened.genesis.config = config;
        return datadir::keep_genesis(opened.datadir, opened.genesis);
    };
    runtime::ThreadPool pool(std::max(1U, std::thread::hardware_concurrency()) - 1);
    SystemClock clock;
    const auto result =
        restore::restore_blocks(store, std::move(catalog), chain, pool, clock, options);
    auto error = restore::restore_error(result, directory, chain.head_number());
    if (!error && plan.head_hash.value_or(chain.head()->hash) != chain.head()->hash) {
        error =
            ToolError{.code = attest::ATTEST_HISTORY_REWRITTEN,
                      .text = fmt::format("{} does not have the verified blocks, because it had "
                                          "others before or the archive has changed; delete it "
                                          "and restore again",
                                          directory)};
    }
    const int code = finish_import(chain, result, error, tool.json);
    if (code == 0) {
        log_restored_attestation(store, plan.check, chain.head_number());
        log_next_steps(chain, directory, plan.generation);
        logger::flush();
    }
    return code;
}

Err<ToolError> no_snapshot(const config::ToolOptions& tool) {
    return tool_failure(restore::RESTORE_NO_SNAPSHOT,
                        fmt::format("{} has no usable snapshot", tool.archive_location));
}

/// Loads a snapshot into an empty chain, unless the operator wants every block executed.
ToolResult<void> use_snapshot(const config::CommandLine& line, archive::ObjectStore& store,
                              const archive::Catalog& catalog, const restore::RestoreTarget& target,
                              datadir::OpenedChain& opened) {
    const config::ToolOptions& tool = line.tool;
    if (!tool.execute_all && opened.chain->head_number() == 0) {
        TRY_VOID(restore::start_from_snapshot(line.options, store, catalog, target, opened,
                                              stop_wanted));
    }
    const uint64_t snapshot = opened.chain->view()->missing_history();
    if (snapshot == 0) {
        return tool.require_snapshot ? no_snapshot(tool) : ToolResult<void>();
    }
    if (tool.execute_all) {
        return tool_failure(restore::RESTORE_DATADIR_CONFLICT,
                            fmt::format("{} was restored from the snapshot of block {}; use "
                                        "--execute-all with a new directory",
                                        line.options.datadir, snapshot));
    }
    logger::info("restore",
                 "starting from the verified snapshot of block {}. The node fetches the earlier "
                 "blocks and states from {} in the background, so keep that archive readable for "
                 "it until otento_status shows \"missingBlocks\":0",
                 snapshot, tool.archive_location);
    return restore::write_restored_from(
        opened.datadir,
        {.location = tool.archive_location, .endpoint = tool.endpoint, .region = tool.region});
}

/// Checks the archive and the data directory, and then restores. Returns the exit code, or an error
/// that occurred before the first block was executed.
ToolResult<int> check_and_restore(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    const std::string& directory = line.options.datadir;
    TRY(const auto store, open_archive(tool, stop_wanted));
    RestorePlan plan{.target = {.block = tool.to_block, .time_ns = tool.to_time_ns}};
    TRY(plan.check, begin_policy_check(tool, store.get(), "the archive " + tool.archive_location));
    if (tool.require_snapshot) {  // This saves reading the catalog and creating a database.
        TRY(const auto snapshots, archiver::list_snapshots(*store));
        if (snapshots.empty()) {
            return no_snapshot(tool);
        }
    }
    TRY(auto catalog, archive::read_catalog(*store));
    if (!catalog) {
        return tool_failure(
            archive::ARCHIVE_NOT_FOUND,
            fmt::format("{}: there is no archive here; check the location", tool.archive_location));
    }
    const auto newest = catalog->newest_file();
    const uint64_t archived = newest ? newest->last : 0;
    if (tool.if_ends_at.value_or(archived) != archived) {
        logger::info("restore", "nothing restored: {} ends at block {}, but --if-ends-at is {}",
                     tool.archive_location, archived, *tool.if_ends_at);
        logger::flush();
        return EXIT_HEAD_MISMATCH;
    }
    restore::warn_without_manifest(*store, *catalog);
    restore::RestoreTarget& target = plan.target;
    TRY_VOID(restore::check_restore_target(*store, *catalog, target));
    if (plan.check) {
        TRY(const VerifiedTarget last,
            verify_before_restore(tool, *store, *catalog, target, *plan.check));
        target = {.block = last.number};
        plan.head_hash = last.hash;
    }
    TRY(plan.generation, restore::restored_generation(*store, *catalog));
    TRY(auto opened, restore::open_restored_chain(line.options, *store, *catalog));
    TRY_VOID(restore::check_not_past_target(*opened.chain, target, directory));
    // The generation is written before the blocks, so that an interrupted restore has one, too.
    TRY_VOID(restore::write_generation({.root = directory}, plan.generation));
    logger::info("restore",
                 "restoring from the archive {}, which ends at block {}, into the data directory "
                 "{}, whose head is block {}",
                 tool.archive_location, archived, directory, opened.chain->head_number());
    TRY_VOID(use_snapshot(line, *store, *catalog, target, opened));
    return execute_archive(line, *store, *std::move(catalog), opened, plan);
}

}  // namespace

int run_restore(const config::CommandLine& line) {
    if (line.tool.archive_location.empty() || line.options.datadir.empty()) {
        return misused("--from and --datadir are required", line.command);
    }
    if (line.tool.execute_all && line.tool.require_snapshot) {
        return misused("--execute-all and --require-snapshot exclude each other", line.command);
    }
    listen_to_stop_signals();
    const auto code = check_and_restore(line);
    return code ? *code : report_failure(code.error(), line.tool.json);
}

}  // namespace otento::apps
