#include <wallet/api/context.hpp>

namespace otento::api {
namespace {

constexpr uint64_t LOOKS_APART_MS = 250;

}  // namespace

void Context::wait_for_work(uint32_t ms) {
    static_cast<void>(bell_.wait_for(std::chrono::milliseconds(ms)));
}

void Context::defer(uint64_t within_ms, PollFunction poll) {
    waiting_.with([&](auto& waiting) {
        waiting.push_back({.until_ms = payments::now_ms() + within_ms, .poll = std::move(poll)});
    });
    static_cast<void>(bell_.try_push(true));  // Full: it rings already.
}

void Context::poll_waiters(sql::Database& database, bool changed) {
    if (changed) {
        ++change_count;
    }
    // They look without the lock: new ones may come meanwhile.
    std::vector<Waiting> all =
        waiting_.with([](auto& waiting) { return std::exchange(waiting, {}); });
    const uint64_t now = payments::now_ms();
    std::erase_if(all, [&](Waiting& one) {
        const bool last = now >= one.until_ms;
        if (!changed && !last && now < one.look_ms) {
            return false;
        }
        one.look_ms = now + LOOKS_APART_MS;
        return one.poll(database, last) || last;
    });
    waiting_.with([&](auto& waiting) {
        waiting.insert(waiting.end(), std::make_move_iterator(all.begin()),
                       std::make_move_iterator(all.end()));
    });
}

}  // namespace otento::api
