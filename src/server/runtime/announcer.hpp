// The thread that tells subscribers what is new.
#pragma once

#include <common/base/inbox.hpp>

#include <chrono>
#include <functional>
#include <thread>

namespace otento::runtime {

class Announcer {
  public:
    /// @return  When to be called again if nobody wakes.
    using Announce = std::function<std::chrono::milliseconds()>;

    Announcer() = default;
    Announcer(const Announcer&) = delete;
    Announcer& operator=(const Announcer&) = delete;
    ~Announcer() { stop(); }

    void start(Announce announce);
    /// Any thread, also before start() and after stop().
    void wake() { static_cast<void>(woken_.try_push(Wake{})); }
    void stop();

  private:
    struct Wake {};

    Inbox<Wake> woken_{1};  ///< Several calls at a time are one.
    std::thread thread_;
};

}  // namespace otento::runtime
