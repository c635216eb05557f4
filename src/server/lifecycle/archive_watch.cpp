#include <server/lifecycle/archive_watch.hpp>

#include <common/base/logger.hpp>

#include <thread>

namespace otento::lifecycle {
namespace {

constexpr auto ARCHIVE_READ_INTERVAL = std::chrono::seconds(60);

}  // namespace

ArchiveWatch::ArchiveWatch(ReadArchivedGeneration read, Callback on_read) {
    shared_->on_read.with([&on_read](Callback& callback) { callback = std::move(on_read); });
    std::thread([shared = shared_, read = std::move(read)] {
        bool failing = false;
        while (!shared->stop.closed()) {
            const auto archived = read();
            shared->on_read.with([&](const Callback& callback) {
                if (callback && archived) {
                    callback(*archived);
                } else if (callback && !failing) {
                    logger::warn("node",
                                 "cannot read the archive to check whether the cluster has been "
                                 "restored without this node; the node keeps running: {}",
                                 archived.error());
                }
            });
            failing = !archived;
            shared->checked = true;
            (void)shared->stop.wait_for(ARCHIVE_READ_INTERVAL);
        }
    }).detach();
}

ArchiveWatch::~ArchiveWatch() {
    shared_->stop.close();
    shared_->on_read.with([](Callback& callback) { callback = nullptr; });
}

}  // namespace otento::lifecycle
