// The open event streams of web pages. A change wakes only the streams of the users it concerns.
#pragma once

#include <common/base/inbox.hpp>
#include <common/net/http.hpp>
#include <wallet/payments/indexer.hpp>

#include <unordered_map>

namespace otento::api {

/// A page's request for its next event.
struct Subscription {
    Address account{};
    /// The change number up to which the page is current. A change number is the first block whose
    /// events the page has not seen, so it has the same meaning at every wallet instance.
    uint64_t known = 0;
    bool feed = false;  ///< True if new public bonuses are reported as the event `feed`.
    net::HttpRespond respond{};
    bool notifications = false;  ///< True if the page wants the event `notification`.
};

/// Holds each stream until it has an event or times out. Thread-safe.
class LiveStreams {
  public:
    /// Sets how many streams may be open. Pages beyond that are told to reconnect later.
    void set_capacity(size_t streams_max);
    /// Keeps the stream open until it has an event. A change that the page has missed is an event.
    void subscribe(Subscription subscription, uint64_t now_ms);
    /// Wakes the streams of the accounts that changed. A page reloads its data after each event, so
    /// events are delayed and merged when there are many, which leaves the processor to payments.
    void publish(const payments::LedgerChanges& changes, uint64_t now_ms);
    /// Sends the event `notification` to these accounts' streams after a second. The delay lets
    /// pages reconnect that have just had the event for the payment.
    void publish_notifications(std::span<const Address> accounts, uint64_t now_ms);
    /// Ends the streams whose delayed event is due or that have been idle for too long.
    void respond_due(uint64_t now_ms);
    [[nodiscard]] size_t size() const;

  private:
    struct Stream {
        Subscription subscription{};
        uint64_t due_ms = 0;
        bool changed = false;
        bool feed_changed = false;
        bool notified = false;
        bool booked = false;  ///< True if `due_ms` already accounts for a change of the account.
    };
    struct State {
        std::unordered_multimap<Address, Stream> streams{};
        /// The change numbers of the latest change of each account, of all users, and of the feed.
        std::unordered_map<Address, uint64_t> account_changes{};
        /// For each account, the time at which its latest event `notification` is due.
        std::unordered_map<Address, uint64_t> notifications_due_ms{};
        uint64_t everyone_change = 0;
        uint64_t feed_change = 0;
        uint64_t current = 0;
        size_t streams_max = 20'000;
        uint64_t subscriptions = 0;  ///< The number of streams that were ever opened.
        uint64_t booked_ms = 0;  ///< The time up to which account events have used up their rate.

        /// Returns the time at which to send an event for a change of an account.
        uint64_t book_event(uint64_t now_ms);
    };
    static void finish(const std::vector<Stream>& streams, uint64_t number);

    Guarded<State> state_;
};

}  // namespace otento::api
