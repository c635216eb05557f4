#include <wallet/api/context.hpp>

namespace otento::api {
namespace {

constexpr uint64_t POLL_INTERVAL_MS = 250;

}  // namespace

Context::~Context() {
    access.stop();
    if (settings.notifier) {
        settings.notifier->stop();
    }
}

void Context::notified(std::span<const Address> accounts) {
    live.publish_notifications(accounts, store::now_ms());
}

void Context::wait_for_work(uint32_t ms) {
    static_cast<void>(wakeup_.wait_for(std::chrono::milliseconds(ms)));
}

Outcome<void> Context::await_job(std::string_view name, uint64_t wait_ms) {
    const auto finished = std::make_shared<Inbox<Outcome<void>>>(1);
    if (job_requests_.try_push({name, finished})) {
        static_cast<void>(job_wakeup_.try_push(true));
        if (auto result = finished->wait_for(std::chrono::milliseconds(wait_ms)); !result.empty()) {
            return std::move(result[0]);
        }
    }
    return fail(WALLET_OVERLOADED, msg::overloaded());
}

void Context::defer(uint64_t timeout_ms, PollFunction poll) {
    waiters_.with([&](auto& waiters) {
        waiters.push_back({.deadline_ms = store::now_ms() + timeout_ms, .poll = std::move(poll)});
    });
    wake_worker();
    wake_responder();
}

void Context::poll_waiters(sql::Database& database, bool changed) {
    // Poll without holding the lock, so that handlers can add waiters meanwhile.
    std::vector<Waiter> polled =
        waiters_.with([](auto& waiters) { return std::exchange(waiters, {}); });
    const uint64_t now = store::now_ms();
    std::erase_if(polled, [&](Waiter& waiter) {
        const bool timed_out = now >= waiter.deadline_ms;
        if (!changed && !timed_out && now < waiter.next_poll_ms) {
            return false;
        }
        waiter.next_poll_ms = now + POLL_INTERVAL_MS;
        return waiter.poll(database, timed_out) || timed_out;
    });
    waiters_.with([&](auto& waiters) {
        waiters.insert(waiters.end(), std::make_move_iterator(polled.begin()),
                       std::make_move_iterator(polled.end()));
    });
}

}  // namespace otento::api
