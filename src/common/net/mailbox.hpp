// Passes tasks from other threads to the thread of an io_context. asio::post wakes that thread
// while holding the lock that the thread needs next. On a busy machine this costs four context
// switches and makes a high-priority thread wait for an ordinary one. Private to net.
#pragma once

#include <common/base/inbox.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>

#include <deque>
#include <functional>
#include <optional>

namespace otento::net {

/// A queue of tasks that run on an io_context's thread. Destroy it before the io_context, and while
/// the io_context is not running. Tasks that have not run by then are dropped.
class Mailbox {
  public:
    explicit Mailbox(boost::asio::io_context& io);
    Mailbox(const Mailbox&) = delete;
    Mailbox& operator=(const Mailbox&) = delete;

    /// Queues `task`. Any thread may call this. Tasks run in the order of posting, and none runs
    /// while the io_context is stopped.
    void post(std::function<void()> task);

  private:
    using Tasks = std::deque<std::function<void()>>;

    void listen();
    void run_tasks();

    boost::asio::io_context& io_;
    /// The eventfd that wakes the io_context's thread when another thread queues a task. It is
    /// empty if the process had no free file descriptors, and post() then falls back to asio::post.
    std::optional<boost::asio::posix::stream_descriptor> wakeup_;
    uint64_t wakeup_count_ = 0;
    Guarded<Tasks> posted_;
    Tasks taken_;
};

}  // namespace otento::net
