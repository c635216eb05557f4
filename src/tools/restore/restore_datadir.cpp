#include <tools/restore/restore_datadir.hpp>

#include <common/base/hex.hpp>
#include <common/disk/durable_file.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/genesis.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archiver/genesis_document.hpp>
#include <tools/restore/error_codes.hpp>
#include <tools/restore/restore.hpp>
#include <tools/restore/restore_rules.hpp>
#include <tools/restore/restore_snapshot.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::restore {
namespace {

using tool_error::TOOL_DATADIR_UNUSABLE;

bool path_exists(const std::string& path) {
    std::error_code error;
    return std::filesystem::exists(path, error);
}

Err<ToolError> datadir_conflict(const std::string& problem) {
    return tool_failure(
        RESTORE_DATADIR_CONFLICT,
        problem + "; restore into a new directory by passing an empty one to --datadir");
}

}  // namespace

ToolResult<void> check_datadir(const config::NodeOptions& options,
                               const archive::ChainIdentity& identity) {
    const config::Datadir directory{.root = options.datadir};
    if (path_exists(datadir::raft_log_directory(options))) {
        return datadir_conflict(
            fmt::format("{} belongs to a node that has already run, and a restore never overwrites "
                        "a node's data",
                        directory.root));
    }
    if (!path_exists(directory.genesis())) {
        if (path_exists(directory.chain())) {
            return datadir_conflict(fmt::format(
                "{} has a chain but no genesis document that identifies it", directory.root));
        }
        return {};
    }
    const auto text = text::read_text_file(directory.genesis(), config::GENESIS_BYTES_MAX);
    if (!text) {
        return tool_failure(TOOL_DATADIR_UNUSABLE, text.error().message);
    }
    TRY(const auto document, with_code(TOOL_DATADIR_UNUSABLE, archiver::read_genesis_document(
                                                                  *text, directory.genesis())));
    const auto check =
        sources::check_source({directory.root, document.identity.ledger()}, identity.ledger());
    if (check.is_foreign()) {
        return datadir_conflict(check.problem);
    }
    return {};
}

ToolResult<datadir::OpenedChain> open_restored_chain(const config::NodeOptions& options,
                                                     archive::ObjectStore& store,
                                                     const archive::Catalog& catalog) {
    const config::Datadir directory{.root = options.datadir};
    TRY_VOID(check_datadir(options, catalog.identity));
    if (path_exists(directory.genesis())) {
        TRY_VOID(check_initialized_rules(directory, store, catalog));
    } else {
        const auto text = genesis_for_restore(store, catalog);
        if (!text && archive::is_damage(text.error())) {
            return tool_failure(
                text.error().code,
                fmt::format("{}; to restore without the archive's genesis document, run 'otento "
                            "init --datadir {} GENESIS.json' with a copy of the genesis document, "
                            "and restore again",
                            text.error().text, directory.root));
        }
        if (!text) {
            return Err(text.error());
        }
        TRY_VOID(with_code(TOOL_DATADIR_UNUSABLE, datadir::open_datadir(options)));
        TRY_VOID(
            with_code(tool_error::TOOL_STORAGE_FAILED, datadir::keep_document(directory, *text)));
    }
    config::NodeOptions existing = options;
    existing.genesis.clear();
    return otento::with_code(TOOL_DATADIR_UNUSABLE, datadir::open_chain_for_import(existing));
}

ToolResult<void> check_not_past_target(const chain::Chain& chain, const RestoreTarget& target,
                                       const std::string& directory) {
    const uint64_t head = chain.head_number();
    const bool too_late = head > 0 && block_time_ns(chain.head()->block->header) >
                                          target.time_ns.value_or(UINT64_MAX);
    if (head > target.block.value_or(UINT64_MAX) || too_late) {
        return datadir_conflict(fmt::format(
            "{} already has block {}, which is after the restore target", directory, head));
    }
    return {};
}

ToolResult<std::optional<uint64_t>> start_from_snapshot(const config::NodeOptions& options,
                                                        archive::ObjectStore& store,
                                                        const archive::Catalog& catalog,
                                                        const RestoreTarget& target,
                                                        datadir::OpenedChain& opened,
                                                        const std::function<bool()>& stop) {
    namespace fs = std::filesystem;
    const config::Datadir& directory = opened.datadir;
    chain::ChainOptions loading;
    loading.path = directory.chain() + ".snapshot";
    loading.genesis.config = opened.genesis.config;
    TRY(const auto number, load_newest_snapshot(store, catalog, target, loading, stop));
    if (!number) {
        return number;
    }
    // After an interruption between the two renames, the next restore creates block 0 again.
    opened.chain.reset();
    const std::string replaced = directory.chain() + ".replaced";
    std::error_code error;
    fs::remove_all(replaced, error);
    fs::rename(directory.chain(), replaced, error);
    fs::rename(loading.path, directory.chain(), error);
    if (error) {
        return tool_failure(tool_error::TOOL_STORAGE_FAILED,
                            fmt::format("cannot move {} to {}: {}", loading.path, directory.chain(),
                                        error.message()));
    }
    fs::remove_all(replaced, error);
    TRY_VOID(with_code(tool_error::TOOL_STORAGE_FAILED, disk::sync_folder(directory.geth())));
    TRY(opened.chain,
        with_code(TOOL_DATADIR_UNUSABLE,
                  datadir::open_chain(options, directory,
                                      datadir::document_of(
                                          opened.genesis, config::print_genesis(opened.genesis)))));
    return number;
}

ToolResult<void> write_restored_from(const config::Datadir& directory,
                                     const datadir::ArchiveLocation& archive) {
    return with_code(tool_error::TOOL_STORAGE_FAILED,
                     disk::write_durably(directory.restored_from(),
                                         bytes_of(datadir::print_restored_from(archive))));
}

ToolResult<void> write_generation(const config::Datadir& directory, uint64_t generation) {
    return with_code(
        tool_error::TOOL_STORAGE_FAILED,
        disk::write_durably(directory.generation(), bytes_of(fmt::format("{}\n", generation))));
}

}  // namespace otento::restore
