#include <wallet/api/live_streams.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

/// How long an event stream waits for a change. Proxies close connections that idle for longer.
constexpr uint64_t STREAM_WAIT_MS = 20'000;
/// The time between the events of two streams for a change that concerns all of them.
constexpr uint64_t SPREAD_PER_STREAM_MS = 3;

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
            fmt::format("retry: 50\nid: {}\n{}\n{}", number, plain_event ? "data: changed\n" : "",
                        feed_event ? "event: feed\ndata: changed\n\n" : "")));
    }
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
        Stream stream{.subscription = std::move(subscription), .due_ms = now_ms + STREAM_WAIT_MS};
        stream.changed = known < state.everyone_change ||
                         (own != state.account_changes.end() && known < own->second);
        stream.feed_changed = known < state.feed_change;
        if (stream.feed_changed) {
            stream.due_ms =
                now_ms + std::min(STREAM_WAIT_MS, SPREAD_PER_STREAM_MS * state.streams.size());
        }
        full = !stream.changed && state.streams.size() >= state.streams_max;
        if (stream.changed) {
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
            while (auto node = state.streams.extract(account)) {
                node.mapped().changed = true;
                ready.push_back(std::move(node.mapped()));
            }
        }
    });
    finish(ready, changes.next_block);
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
