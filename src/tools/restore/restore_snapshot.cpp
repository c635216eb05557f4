#include <tools/restore/restore_snapshot.hpp>

#include <common/base/logger.hpp>
#include <ledger/chain/stored_view.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archiver/error_codes.hpp>
#include <tools/archiver/snapshot.hpp>
#include <tools/restore/restore.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <filesystem>

namespace otento::restore {
namespace {

ToolResult<void> load_snapshot(archive::ObjectStore& store, const archive::CheckedBlock& block,
                               const Hash& genesis, const chain::ChainOptions& options,
                               const std::function<bool()>& stop) {
    const auto source = chain::ViewSource::open(options);
    if (!source) {
        return tool_failure(tool_error::TOOL_STORAGE_FAILED, source.error().text);
    }
    database::KeyValueStore& database = *(*source)->kv;
    const auto anchor = archiver::read_snapshot(store, block, &database, stop);
    if (const auto failure = database.failure()) {  // A full disk is not the snapshot's fault.
        return tool_failure(tool_error::TOOL_STORAGE_FAILED, failure->text);
    }
    TRY_VOID(anchor);
    return with_code(tool_error::TOOL_STORAGE_FAILED,
                     chain::store_snapshot_anchor(**source, *anchor, genesis));
}

}  // namespace

ToolResult<std::optional<uint64_t>> load_newest_snapshot(archive::ObjectStore& store,
                                                         const archive::Catalog& catalog,
                                                         const RestoreTarget& target,
                                                         const chain::ChainOptions& options,
                                                         const std::function<bool()>& stop) {
    TRY(const auto numbers, archiver::list_snapshots(store));
    std::error_code ignored;
    std::filesystem::remove_all(options.path, ignored);
    for (const uint64_t number : numbers) {
        if (number > std::min(target.block.value_or(UINT64_MAX), catalog.head().value_or(0))) {
            continue;
        }
        const auto block = archiver::read_snapshot_block(store, catalog, number);
        if (block && block_time_ns(block->header) > target.time_ns.value_or(UINT64_MAX)) {
            continue;
        }
        const auto loaded =
            block ? load_snapshot(store, *block, catalog.identity.genesis, options, stop)
                  : ToolResult<void>(Err(block.error()));
        if (loaded) {
            return std::optional(number);
        }
        std::filesystem::remove_all(options.path, ignored);
        if (loaded.error().code != archiver::ARCHIVE_SNAPSHOT_DAMAGED &&
            !archive::is_damage(loaded.error())) {
            return Err(loaded.error());
        }
        logger::warn(
            "restore",
            "{}; using an older snapshot instead, or executing every block if there is none",
            loaded.error().text);
    }
    return std::optional<uint64_t>();
}

}  // namespace otento::restore
