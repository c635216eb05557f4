// Tasks from other threads for the thread of an io_context. asio::post wakes that thread while it
// holds the lock that the thread needs next: on a busy machine they change places four times, and a
// thread of high priority waits for an ordinary one. Private to net.
#pragma once

#include <common/base/inbox.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>

#include <deque>
#include <functional>
#include <optional>

namespace otento::net {

/// Must end before its io_context, and while that does not run; tasks that are left are dropped.
class Mailbox {
  public:
    explicit Mailbox(boost::asio::io_context& io);
    Mailbox(const Mailbox&) = delete;
    Mailbox& operator=(const Mailbox&) = delete;

    /// Any thread. Tasks run in the order of posting, and none while the io_context is stopped.
    void post(std::function<void()> task);

  private:
    using Tasks = std::deque<std::function<void()>>;

    void listen();
    void run_tasks();

    boost::asio::io_context& io_;
    /// An eventfd. Empty if the process had no descriptors to spare: then asio::post does it.
    std::optional<boost::asio::posix::stream_descriptor> wakeup_;
    uint64_t wakeup_count_ = 0;
    Guarded<Tasks> posted_;
    Tasks taken_;
};

}  // namespace otento::net
