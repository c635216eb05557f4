#include <wallet/api/task_pool.hpp>

#include <algorithm>

namespace otento::api {

bool TaskPool::try_post(std::function<void()> task) {
    return threads_.with([&](auto& threads) {
        const size_t unfinished = ++unfinished_;
        if (!tasks_.try_push(std::move(task))) {
            --unfinished_;
            return false;
        }
        if (threads.size() < std::min(unfinished, threads_max_)) {
            threads.emplace_back([this] { run_tasks(); });
        }
        return true;
    });
}

void TaskPool::stop() {
    tasks_.close();
    static_cast<void>(tasks_.drain());
    const auto joined = threads_.with([](auto& threads) { return std::exchange(threads, {}); });
}

void TaskPool::run_tasks() {
    while (const auto task = tasks_.wait_for_one()) {
        (*task)();
        --unfinished_;
    }
}

}  // namespace otento::api
