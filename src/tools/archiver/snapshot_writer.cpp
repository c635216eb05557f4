#include <tools/archiver/snapshot_writer.hpp>

#include <common/base/logger.hpp>
#include <common/crypto/precompiles.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/archiver/error_codes.hpp>

#include <algorithm>
#include <utility>

namespace otento::archiver {
namespace {

constexpr size_t SNAPSHOT_PART_BYTES = size_t{16} << 20;

/// Copies the snapshot of one block from a node into the archive, without its descriptor.
class SnapshotUpload {
  public:
    SnapshotUpload(archive::ObjectStore& store, uint64_t number, const Hash& hash)
        : store_(store), checker_(number, hash, nullptr), descriptor_{.number = number} {}

    [[nodiscard]] ToolResult<SnapshotDescriptor> run(const SnapshotSource& source) {
        Bytes part;
        std::optional<Bytes> cursor;
        do {
            TRY(follow::SnapshotPage page,
                with_code(follow::SOURCE_UNAVAILABLE, source(descriptor_.number, cursor)));
            // Cursors are keys in ascending order, so a source cannot keep this loop running.
            if (cursor && page.next && *page.next <= *cursor) {
                return tool_failure(follow::SOURCE_INCONSISTENT, "the pages do not advance");
            }
            TRY_VOID(with_code(follow::SOURCE_INCONSISTENT, checker_.add(page.data)));
            append(part, page.data);
            if (!cursor) {
                descriptor_.fork = evm::fork_from_name(page.fork);
                descriptor_.has_rule_changes = page.rule_changes != 0;
            }
            if (!cursor || !page.next || part.size() >= SNAPSHOT_PART_BYTES) {
                TRY_VOID(write_part(std::exchange(part, {})));
            }
            cursor = std::move(page.next);
        } while (cursor);
        TRY_VOID(with_code(follow::SOURCE_INCONSISTENT, checker_.finish()));
        return descriptor_;
    }

    /// Deletes the parts that this upload has created, after a failure.
    void discard() {
        for (const std::string& name : created_) {
            // A part that remains is deleted together with the old snapshots.
            static_cast<void>(store_.remove(name).has_value());
        }
    }

  private:
    [[nodiscard]] ToolResult<void> write_part(const Bytes& part) {
        const Hash sha256 = crypto::sha256(part);
        const std::string name = part_name(descriptor_.number, sha256);
        TRY(const bool created, store_.create(name, part));
        if (created) {
            created_.push_back(name);
        }
        descriptor_.parts.push_back(sha256);
        descriptor_.bytes += part.size();
        return {};
    }

    archive::ObjectStore& store_;
    SnapshotChecker checker_;
    SnapshotDescriptor descriptor_;
    std::vector<std::string> created_;
};

/// Returns the newest readable descriptor, or an empty one if there is none.
ToolResult<SnapshotDescriptor> newest_descriptor(archive::ObjectStore& store) {
    TRY(const auto numbers, list_snapshots(store));
    for (const uint64_t number : numbers) {
        auto descriptor = read_descriptor(store, number);
        if (descriptor || descriptor.error().code != ARCHIVE_SNAPSHOT_DAMAGED) {
            return descriptor;
        }
    }
    return SnapshotDescriptor{};
}

ToolResult<SnapshotDescriptor> upload_snapshot(archive::ObjectStore& store,
                                               std::span<const SnapshotSource> sources,
                                               uint64_t number, const Hash& hash) {
    ToolResult<SnapshotDescriptor> out =
        tool_failure(follow::SOURCE_UNAVAILABLE, "there is no node to read the state from");
    for (const SnapshotSource& source : sources) {
        SnapshotUpload upload(store, number, hash);
        out = upload.run(source);
        if (out) {
            break;
        }
        upload.discard();
    }
    return out;
}

ToolResult<void> prune_snapshots(archive::ObjectStore& store) {
    TRY(const auto numbers, list_snapshots(store));
    if (numbers.empty()) {
        return {};
    }
    const uint64_t oldest = numbers[std::min(numbers.size(), SNAPSHOTS_KEPT) - 1];
    return remove_snapshots(store, [oldest](uint64_t number) { return number < oldest; });
}

}  // namespace

ToolResult<uint64_t> write_snapshot_if_due(archive::ObjectStore& store,
                                           std::span<const SnapshotSource> sources,
                                           std::optional<uint64_t> interval) {
    const auto interval_after = [interval](const SnapshotDescriptor& last) {
        return interval.value_or(std::max(SNAPSHOT_INTERVAL_BYTES, last.bytes));
    };
    TRY(const SnapshotDescriptor last, newest_descriptor(store));
    TRY(const auto catalog, archive::read_catalog(store));
    const uint64_t number = catalog ? catalog->head().value_or(0) : 0;
    if (!catalog || number <= last.number) {
        return interval_after(last);
    }
    uint64_t block_bytes = 0;
    for (const archive::Segment& segment : catalog->segments) {
        block_bytes += segment.bytes;
    }
    const uint64_t added = block_bytes - std::min(block_bytes, last.block_bytes);
    if (added < interval_after(last)) {
        return interval_after(last) - added;
    }
    TRY(const archive::CheckedBlock block, read_snapshot_block(store, *catalog, number));
    TRY(SnapshotDescriptor descriptor, upload_snapshot(store, sources, number, block.hash));
    descriptor.block_bytes = block_bytes;
    TRY_VOID(store.replace(descriptor_name(number), bytes_of(print_descriptor(descriptor))));
    logger::info("archive", "wrote a snapshot of the state at block {} ({} bytes)", number,
                 descriptor.bytes);
    TRY_VOID(prune_snapshots(store));
    return interval_after(descriptor);
}

}  // namespace otento::archiver
