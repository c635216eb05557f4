#include <server/runtime/announcer.hpp>

#include <common/base/logger.hpp>

#include <exception>

namespace otento::runtime {

void Announcer::start(Announce announce) {
    thread_ = std::thread([this, callback = std::move(announce)] {
        while (!woken_.closed()) {
            std::chrono::milliseconds pause = std::chrono::seconds(1);
            try {
                pause = callback();
            } catch (const std::exception& error) {
                // The likely cause is lack of memory. The next call sends the missed notifications.
                logger::error("rpc", "cannot notify RPC subscribers, will retry: error={}",
                              error.what());
            }
            static_cast<void>(woken_.wait_until(std::chrono::steady_clock::now() + pause));
        }
    });
}

void Announcer::stop() {
    woken_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

}  // namespace otento::runtime
