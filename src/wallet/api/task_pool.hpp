// Threads for work that waits for an outside service, so that it never occupies an HTTP thread.
#pragma once

#include <common/base/inbox.hpp>

#include <atomic>
#include <functional>
#include <thread>
#include <vector>

namespace otento::api {

/// Runs tasks in the order of posting, on threads that it starts as tasks arrive. Thread-safe.
class TaskPool {
  public:
    struct Limits {
        size_t threads_max = 1;
        size_t waiting_max = 1'024;
    };
    explicit TaskPool(Limits limits)
        : threads_max_(limits.threads_max), tasks_(limits.waiting_max) {}
    TaskPool(const TaskPool&) = delete;
    TaskPool& operator=(const TaskPool&) = delete;
    ~TaskPool() { stop(); }

    /// Queues a task. Returns false if too many tasks are waiting or the pool has stopped.
    [[nodiscard]] bool try_post(std::function<void()> task);
    /// Drops the waiting tasks, and waits for those that are running.
    void stop();

  private:
    void run_tasks();

    const size_t threads_max_;
    Inbox<std::function<void()>> tasks_;
    std::atomic<size_t> unfinished_ = 0;
    Guarded<std::vector<std::jthread>> threads_;
};

}  // namespace otento::api
