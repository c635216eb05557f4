#include <tools/archiver/snapshot_writer.hpp>

#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>
#include <common/crypto/precompiles.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/archiver/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <chrono>

namespace otento::archiver {
namespace {

constexpr size_t SNAPSHOT_PART_BYTES = size_t{16} << 20;
constexpr auto SNAPSHOT_CHECK_INTERVAL = std::chrono::seconds(1);
constexpr auto SNAPSHOT_RETRY_INTERVAL = std::chrono::seconds(60);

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

SnapshotWriter::SnapshotWriter(std::unique_ptr<archive::ObjectStore> store,
                               std::vector<std::unique_ptr<follow::Source>> nodes,
                               std::optional<uint64_t> interval)
    : store_(std::move(store)), nodes_(std::move(nodes)), interval_(interval) {
    thread_ = std::thread([this] { run(); });
}

SnapshotWriter::~SnapshotWriter() {
    stopping_ = true;
    wake_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void SnapshotWriter::update(const Status& status) {
    following_ = status.state == State::following;
    bytes_written_ = status.bytes_written;
}

void SnapshotWriter::finish() {
    wake_.close();
    thread_.join();
    check();
}

void SnapshotWriter::run() {
    step_back();
    while (!wake_.closed()) {
        const bool failed = following_ && bytes_written_ >= next_check_bytes_ && !check();
        (void)wake_.wait_for(failed ? SNAPSHOT_RETRY_INTERVAL : SNAPSHOT_CHECK_INTERVAL);
    }
}

bool SnapshotWriter::check() {
    std::vector<SnapshotSource> sources;
    for (const auto& node : nodes_) {
        sources.emplace_back([this, &node](uint64_t number, const std::optional<Bytes>& cursor)
                                 -> Result<follow::SnapshotPage, std::string> {
            if (stopping_) {
                return Err(std::string("stopped"));
            }
            auto page = node->snapshot_page(number, cursor);
            if (!page) {
                return Err(page.error().text);
            }
            return *std::move(page);
        });
    }
    const uint64_t written_before = bytes_written_;
    const auto remaining = write_snapshot_if_due(*store_, sources, interval_);
    if (remaining) {
        next_check_bytes_ = written_before + std::min(*remaining, UINT64_MAX - written_before);
        last_error_.clear();
    } else if (!stopping_ &&
               std::exchange(last_error_, remaining.error().text) != remaining.error().text) {
        logger::warn("archive",
                     "cannot write a state snapshot: {}. Blocks are still archived, but a restore "
                     "has to execute more of them",
                     last_error_);
    }
    return remaining.has_value();
}

}  // namespace otento::archiver
