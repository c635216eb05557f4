#include <tools/restore/restore_plan.hpp>

#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <common/base/utc_time.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/restore/error_codes.hpp>
#include <tools/restore/restore.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::restore {
namespace {

/// Returns the creation time of an archived block in Unix nanoseconds.
ToolResult<uint64_t> archived_time_ns(archive::ObjectStore& store, const archive::Catalog& catalog,
                                      uint64_t number) {
    TRY(const auto block, archive::read_block(store, catalog, number));
    if (!block) {
        return tool_failure(archive::ARCHIVE_DAMAGED,
                            fmt::format("{} does not have block {}", store.name(), number));
    }
    return block_time_ns(block->header);
}

/// Returns whether the block number or time at which the restore should end comes before the first
/// block that is missing from the archive.
ToolResult<bool> ends_before_gap(archive::ObjectStore& store, const archive::Catalog& catalog,
                                 const RestoreTarget& target) {
    const auto head = catalog.head();
    if (target.block && *target.block <= head.value_or(0)) {
        return true;
    }
    if (!target.time_ns || !head) {
        return false;
    }
    TRY(const uint64_t head_time_ns, archived_time_ns(store, catalog, *head));
    return head_time_ns > *target.time_ns;
}

}  // namespace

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

std::string partial_restore_advice(uint64_t last_intact) {
    return fmt::format(
        "if no node has the blocks, add --to-block {0} to restore the intact part and lose all "
        "blocks after {0}",
        last_intact);
}

ToolResult<void> check_restore_target(archive::ObjectStore& store, const archive::Catalog& catalog,
                                      const RestoreTarget& target) {
    const uint64_t head = catalog.head().value_or(0);
    if (!catalog.missing_blocks().empty()) {
        TRY(const bool complete, ends_before_gap(store, catalog, target));
        if (!complete) {
            return tool_failure(
                archive::ARCHIVE_DAMAGED,
                fmt::format("{}; {}", archive::check_file_list(store, catalog).error().text,
                            partial_restore_advice(head)));
        }
    } else if (target.block > head) {
        return tool_failure(
            RESTORE_TARGET_OUT_OF_RANGE,
            fmt::format("--to-block is beyond the end of the archive: {} ends at block {}",
                        store.name(), head));
    }
    if (target.time_ns && catalog.head()) {
        // The genesis block's timestamp is usually 0, so block 1 marks the start of the chain.
        const uint64_t first = std::min<uint64_t>(head, 1);
        TRY(const uint64_t first_ns, archived_time_ns(store, catalog, first));
        if (first_ns > *target.time_ns) {
            return tool_failure(
                RESTORE_TARGET_OUT_OF_RANGE,
                fmt::format("--to-time is before the first block of {}: block {} was made at {}; "
                            "choose a later time, or use --to-block 0 for the genesis state",
                            store.name(), first, utc_time_text(first_ns / NS_PER_SECOND)));
        }
    }
    return {};
}

ToolResult<uint64_t> restored_generation(archive::ObjectStore& store,
                                         const archive::Catalog& catalog) {
    std::vector<archive::Segment> files = catalog.segments;
    files.insert(files.end(), catalog.extra_segments.begin(), catalog.extra_segments.end());
    std::ranges::sort(files, std::greater<>(), &archive::Segment::last);
    uint64_t newest_ms = 0;
    for (const archive::Segment& file : files) {
        // This catalog lets the reader start at a file that comes after a gap.
        const archive::Catalog single{.identity = catalog.identity, .segments = {file}};
        const auto block = archive::read_block(store, single, file.last);
        if (!block && !archive::is_damage(block.error())) {
            return Err(block.error());
        }
        if (block && *block) {
            newest_ms = block_time_ns((*block)->header) / NS_PER_MS;
            break;
        }
    }
    return std::max(catalog.manifest ? catalog.manifest->generation : 0, newest_ms) + 1;
}

}  // namespace otento::restore
