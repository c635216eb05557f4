// The thread that sends notifications to RPC subscribers.
#pragma once

#include <common/base/inbox.hpp>

#include <chrono>
#include <functional>
#include <thread>

namespace otento::runtime {

/// Runs a callback on its own thread, periodically and whenever wake() is called.
class Announcer {
  public:
    /// Sends pending notifications, and returns how long to wait before the next call unless wake()
    /// is called.
    using Announce = std::function<std::chrono::milliseconds()>;

    Announcer() = default;
    Announcer(const Announcer&) = delete;
    Announcer& operator=(const Announcer&) = delete;
    ~Announcer() { stop(); }

    void start(Announce announce);
    /// Makes the thread run the callback soon. Any thread may call it, even before start() or after
    /// stop().
    void wake() { static_cast<void>(woken_.try_push(Wake{})); }
    void stop();

  private:
    struct Wake {};

    Inbox<Wake> woken_{1};  ///< Has capacity 1, so that concurrent wake-ups are merged.
    std::thread thread_;
};

}  // namespace otento::runtime
