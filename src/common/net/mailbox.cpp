#include <common/net/mailbox.hpp>

#include <common/base/logger.hpp>

#include <boost/asio/post.hpp>

#include <sys/eventfd.h>
#include <unistd.h>

namespace otento::net {

Mailbox::Mailbox(boost::asio::io_context& io) : io_(io) {
    const int descriptor = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (descriptor < 0) {
        return;
    }
    try {
        // This can throw, because the first descriptor of an io_context allocates further ones.
        wakeup_.emplace(io, descriptor);
    } catch (const boost::system::system_error&) {
        ::close(descriptor);
        return;
    }
    listen();
}

void Mailbox::post(std::function<void()> task) {
    if (!wakeup_) {
        boost::asio::post(io_, std::move(task));
        return;
    }
    const bool is_first = posted_.with([&](Tasks& tasks) {
        tasks.push_back(std::move(task));
        return tasks.size() == 1;
    });
    if (is_first) {
        // A failure means that a wakeup is already pending.
        static_cast<void>(::eventfd_write(wakeup_->native_handle(), 1));
    }
}

void Mailbox::listen() {
    wakeup_->async_read_some(boost::asio::buffer(&wakeup_count_, sizeof wakeup_count_),
                             [this](const boost::system::error_code& ec, size_t /*size*/) {
                                 if (ec != boost::asio::error::operation_aborted) {
                                     posted_.with([this](Tasks& tasks) { taken_.swap(tasks); });
                                     run_tasks();
                                 }
                             });
}

void Mailbox::run_tasks() {
    for (; !taken_.empty() && !io_.stopped(); taken_.pop_front()) {
        try {
            taken_.front()();
        } catch (const std::exception& error) {
            // The likely cause is lack of memory. The remaining tasks still run.
            logger::error("net", "Task failed error={}", error.what());
        }
    }
    if (taken_.empty()) {
        listen();
    } else {
        boost::asio::post(io_, [this] { run_tasks(); });
    }
}

}  // namespace otento::net
