#include <wallet/api/live_streams.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace otento::api {
namespace {

/// An event stream waits for a change for STREAM_WAIT_MS and a varying part of STREAM_JITTER_MS, so
/// that pages do not reconnect together. Common proxies close a connection that idles for 60 s.
constexpr uint64_t STREAM_WAIT_MS = 20'000;
constexpr uint64_t STREAM_JITTER_MS = 30'000;
/// A prime that scatters consecutive streams over STREAM_JITTER_MS.
constexpr uint64_t JITTER_STEP_MS = 7'919;
/// Events for changed accounts are sent at once up to a burst of EVENT_BURST, and then one for each
/// EVENT_INTERVAL_MS. No event waits for longer than EVENT_DELAY_MAX_MS.
constexpr uint64_t EVENT_BURST = 50;
constexpr uint64_t EVENT_INTERVAL_MS = 50;
constexpr uint64_t EVENT_DELAY_MAX_MS = 5'000;
/// The time between the events of two streams for a change that concerns all of them.
constexpr uint64_t SPREAD_PER_STREAM_MS = 3;
constexpr uint64_t NOTIFICATION_DELAY_MS = 1'000;

net::HttpResponse event_stream(std::string body) {
    return {.content_type = "text/event-stream",
            .body = std::move(body),
            .headers = {{"Cache-Control", "no-store"}}};
}

}  // namespace

// The response ends after its events. The browser then reconnects and sends `number` as
// Last-Event-ID (WHATWG HTML, 9.2).
void LiveStreams::finish(const std::vector<Stream>& streams, uint64_t number) {
    for (const Stream& stream : streams) {
        const bool feed_event = stream.feed_changed && stream.subscription.feed;
        const bool plain_event = stream.changed || (stream.feed_changed && !feed_event);
        stream.subscription.respond(event_stream(
            fmt::format("retry: 50\nid: {}\n{}\n{}{}", number, plain_event ? "data: changed\n" : "",
                        feed_event ? "event: feed\ndata: changed\n\n" : "",
                        stream.notified ? "event: notification\ndata: changed\n\n" : "")));
    }
}

uint64_t LiveStreams::State::book_event(uint64_t now_ms) {
    constexpr uint64_t BURST_MS = EVENT_BURST * EVENT_INTERVAL_MS;
    booked_ms = std::clamp(booked_ms + EVENT_INTERVAL_MS, now_ms + EVENT_INTERVAL_MS,
                           now_ms + BURST_MS + EVENT_DELAY_MAX_MS);
    return std::max(booked_ms, now_ms + BURST_MS) - BURST_MS;
}

void LiveStreams::set_capacity(size_t streams_max) {
    state_.with([&](State& state) { state.streams_max = streams_max; });
}

size_t LiveStreams::size() const {
    return state_.with([](const State& state) { return state.streams.size(); });
}

void LiveStreams::subscribe(Subscription subscription, uint64_t now_ms) {
    const net::HttpRespond respond = subscription.respond;
    std::vector<Stream> ready;
    bool full = false;
    const uint64_t number = state_.with([&](State& state) {
        const auto own = state.account_changes.find(subscription.account);
        const uint64_t known = subscription.known;
        const uint64_t jitter_ms = state.subscriptions++ * JITTER_STEP_MS % STREAM_JITTER_MS;
        Stream stream{.subscription = std::move(subscription),
                      .due_ms = now_ms + STREAM_WAIT_MS + jitter_ms};
        stream.changed = known < state.everyone_change ||
                         (own != state.account_changes.end() && known < own->second);
        stream.feed_changed = known < state.feed_change;
        if (stream.feed_changed) {
            stream.due_ms =
                now_ms + std::min(STREAM_WAIT_MS, SPREAD_PER_STREAM_MS * state.streams.size());
        }
        if (stream.changed) {
            stream.due_ms = state.book_event(now_ms);
            stream.booked = true;
        }
        if (const auto due = state.notifications_due_ms.find(stream.subscription.account);
            stream.subscription.notifications && due != state.notifications_due_ms.end() &&
            now_ms < due->second) {
            stream.notified = true;
            stream.due_ms = std::min(stream.due_ms, due->second);
        }
        const bool has_room = state.streams.size() < state.streams_max;
        full = !stream.changed && !has_room;
        if (stream.changed && (stream.due_ms <= now_ms || !has_room)) {
            ready.push_back(std::move(stream));
        } else if (!full) {
            const Address account = stream.subscription.account;
            state.streams.emplace(account, std::move(stream));
        }
        return state.current;
    });
    finish(ready, number);
    if (full) {
        net::HttpResponse later = event_stream("retry: 10000\n\n");
        later.headers.emplace_back("Connection", "close");
        respond(std::move(later));
    }
}

void LiveStreams::publish(const payments::LedgerChanges& changes, uint64_t now_ms) {
    std::vector<Stream> ready;
    state_.with([&](State& state) {
        state.current = changes.next_block;
        if (changes.everyone) {
            // This also forgets change numbers that a ledger restore has made too high.
            state.account_changes.clear();
            state.everyone_change = state.current;
            state.feed_change = std::min(state.feed_change, state.current);
        }
        state.feed_change = changes.bonus ? state.current : state.feed_change;
        if (changes.everyone || changes.bonus) {
            uint64_t due_ms = now_ms;
            for (auto& [account, stream] : state.streams) {
                stream.changed = stream.changed || changes.everyone;
                stream.feed_changed = stream.feed_changed || changes.bonus;
                if (stream.changed || stream.feed_changed) {
                    stream.due_ms = std::min(stream.due_ms, due_ms);
                    due_ms += SPREAD_PER_STREAM_MS;
                }
            }
        }
        for (const Address& account : changes.accounts) {
            state.account_changes[account] = state.current;
            for (auto [next, end] = state.streams.equal_range(account); next != end;) {
                const auto entry = next++;
                Stream& stream = entry->second;
                if (!std::exchange(stream.booked, true)) {
                    stream.changed = true;
                    stream.due_ms = std::min(stream.due_ms, state.book_event(now_ms));
                }
                if (stream.due_ms <= now_ms) {
                    ready.push_back(std::move(state.streams.extract(entry).mapped()));
                }
            }
        }
    });
    finish(ready, changes.next_block);
}

void LiveStreams::publish_notifications(std::span<const Address> accounts, uint64_t now_ms) {
    const uint64_t due_ms = now_ms + NOTIFICATION_DELAY_MS;
    state_.with([&](State& state) {
        std::erase_if(state.notifications_due_ms,
                      [&](const auto& due) { return due.second <= now_ms; });
        for (const Address& account : accounts) {
            state.notifications_due_ms[account] = due_ms;
            for (auto [next, end] = state.streams.equal_range(account); next != end; ++next) {
                if (Stream& stream = next->second; stream.subscription.notifications) {
                    stream.notified = true;
                    stream.due_ms = std::min(stream.due_ms, due_ms);
                }
            }
        }
    });
}

void LiveStreams::respond_due(uint64_t now_ms) {
    std::vector<Stream> ready;
    const uint64_t number = state_.with([&](State& state) {
        for (auto next = state.streams.begin(); next != state.streams.end();) {
            if (const auto stream = next++; stream->second.due_ms <= now_ms) {
                ready.push_back(std::move(state.streams.extract(stream).mapped()));
            }
        }
        return state.current;
    });
    finish(ready, number);
}

}  // namespace otento::api
