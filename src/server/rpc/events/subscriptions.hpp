// Sends eth_subscribe notifications to clients on WebSocket and IPC connections.
#pragma once

#include <common/base/inbox.hpp>
#include <common/jsonrpc/error.hpp>
#include <common/net/message_peer.hpp>
#include <ledger/eth_json/call.hpp>
#include <server/rpc/backend.hpp>
#include <server/rpc/events/confirmations.hpp>

#include <atomic>
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace otento::rpc {

enum class Topic : uint8_t {
    new_heads,
    logs,
    pending_transactions,  ///< Follows this node's pool.
    mined_transactions,    ///< Follows the blocks, so it includes the other members' transactions.
    syncing,
    members,
};

struct Interest {
    Topic topic = Topic::new_heads;
    /// The addresses and topics that a log must match to be sent to the subscriber. Only a `logs`
    /// subscription uses this filter.
    eth_json::LogFilter filter = {};
    bool full = false;  ///< If true, send pending transactions as objects instead of hashes.
    TimeUnit time_unit = TimeUnit::node_default;
};

/// The active subscriptions. Each has its own position in the chain, so it receives every block
/// exactly once and in order. The class is thread-safe, except that only one thread may call
/// announce().
class Subscriptions {
  public:
    static constexpr size_t PER_CONNECTION_MAX = 1'000;

    /// Creates an empty set of eth_subscribe subscriptions. It calls `wake`, from any thread,
    /// whenever announce() should be called to send notifications.
    Subscriptions(const Backend& backend, Confirmations& waiting, std::function<void()> wake);
    ~Subscriptions();
    Subscriptions(const Subscriptions&) = delete;
    Subscriptions& operator=(const Subscriptions&) = delete;

    /// Registers a subscription and returns its ID. No notification is sent until start(), so that
    /// the client receives the ID first. Notifications begin with the block after `head`.
    [[nodiscard]] Result<std::string, jsonrpc::Error> add(
        const std::shared_ptr<net::MessagePeer>& peer, Interest interest, uint64_t head);
    void start(const net::MessagePeer& peer, const std::string& id);
    /// Ends a subscription, after which it sends nothing. Returns false if `peer` has no
    /// subscription with this ID.
    [[nodiscard]] bool remove(const net::MessagePeer& peer, const std::string& id);

    /// Sends all pending eth_subscribe notifications. Returns how long the calling thread may sleep
    /// before the next call, unless it is woken.
    std::chrono::milliseconds announce();

  private:
    class Subscription;
    using Key = std::pair<const net::MessagePeer*, std::string>;
    struct Registry {
        std::map<Key, std::shared_ptr<Subscription>> all;
        /// When the number of subscriptions reaches this threshold, those of closed connections are
        /// removed.
        size_t cleaned_at = 64;
    };
    using Snapshot = std::vector<std::shared_ptr<Subscription>>;

    [[nodiscard]] std::shared_ptr<Subscription> find(const net::MessagePeer& peer,
                                                     const std::string& id) const;
    [[nodiscard]] Snapshot started() const;
    void announce_blocks(Snapshot all) const;
    void announce_arrivals(Snapshot all) const;
    void announce_changes(const Snapshot& all, Topic topic, std::string now, std::string& sent);
    [[nodiscard]] std::string syncing() const;
    [[nodiscard]] std::string members() const;

    const Backend& backend_;
    Confirmations& waiting_;
    const std::function<void()> wake_;
    /// Counts the memory of the addresses and topics in all log subscriptions.
    const net::MemoryBudget filter_budget_{size_t{128} << 20};
    Guarded<Registry> registry_;
    // The values last sent for the syncing and members topics. Only announce() uses them.
    std::string syncing_sent_;
    std::string members_sent_;
};

}  // namespace otento::rpc
