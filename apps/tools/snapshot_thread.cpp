#include <apps/tools/snapshot_thread.hpp>

#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>
#include <tools/archiver/snapshot_writer.hpp>

#include <algorithm>
#include <chrono>
#include <utility>

namespace otento::apps {
namespace {

constexpr auto SNAPSHOT_CHECK_INTERVAL = std::chrono::seconds(1);
constexpr auto SNAPSHOT_RETRY_INTERVAL = std::chrono::seconds(60);

}  // namespace

SnapshotThread::SnapshotThread(std::unique_ptr<archive::ObjectStore> store,
                               std::vector<std::unique_ptr<follow::Source>> nodes,
                               std::optional<uint64_t> interval)
    : store_(std::move(store)), nodes_(std::move(nodes)), interval_(interval) {
    thread_ = std::thread([this] { run(); });
}

SnapshotThread::~SnapshotThread() {
    stopping_ = true;
    wake_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void SnapshotThread::update(const archiver::Status& status) {
    following_ = status.state == archiver::State::following;
    bytes_written_ = status.bytes_written;
}

void SnapshotThread::finish() {
    wake_.close();
    thread_.join();
    check();
}

void SnapshotThread::run() {
    step_back();
    while (!wake_.closed()) {
        const bool failed = following_ && bytes_written_ >= next_check_bytes_ && !check();
        (void)wake_.wait_for(failed ? SNAPSHOT_RETRY_INTERVAL : SNAPSHOT_CHECK_INTERVAL);
    }
}

bool SnapshotThread::check() {
    std::vector<archiver::SnapshotSource> sources;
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
    const auto remaining = archiver::write_snapshot_if_due(*store_, sources, interval_);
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

}  // namespace otento::apps
