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
    /// A callback that sends the node's pending notifications. It returns how long the background
    /// thread should wait before calling it again; wake() ends that wait early.
    using Announce = std::function<std::chrono::milliseconds()>;

    Announcer() = default;
    Announcer(const Announcer&) = delete;
    Announcer& operator=(const Announcer&) = delete;
    ~Announcer() { stop(); }

    void start(Announce announce);
    /// Makes the background thread run its notification callback now instead of at the next
    /// interval. Any thread may call it, even before start() or after stop().
    void wake() { static_cast<void>(woken_.try_push(Wake{})); }
    void stop();

  private:
    struct Wake {};

    /// The queue of wake-up requests for the background thread. Its capacity is 1, so that
    /// concurrent requests are merged.
    Inbox<Wake> woken_{1};
    std::thread thread_;
};

}  // namespace otento::runtime
