// What clients with a lasting connection are told without asking again: eth_subscribe.
#pragma once

#include <common/base/inbox.hpp>
#include <common/jsonrpc/call.hpp>
#include <common/jsonrpc/error.hpp>
#include <common/net/message_peer.hpp>
#include <server/rpc/backend.hpp>
#include <server/rpc/confirmations.hpp>

#include <atomic>
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace otento::rpc {

enum class Topic : uint8_t { new_heads, logs, pending_transactions, syncing, members };

struct Interest {
    Topic topic = Topic::new_heads;
    jsonrpc::LogFilter filter = {};  ///< Of logs.
    bool full = false;               ///< Pending transactions as objects, else hashes.
};

/// Thread-safe, but for announce(), which belongs to one thread. Every subscriber has a place of
/// its own in the chain: it gets each block once and in order, whatever happens around it.
class Subscriptions {
  public:
    static constexpr size_t PER_CONNECTION_MAX = 1'000;

    /// @param wake  Called from any thread when announce() has something to do.
    Subscriptions(const Backend& backend, Confirmations& waiting, std::function<void()> wake);
    ~Subscriptions();
    Subscriptions(const Subscriptions&) = delete;
    Subscriptions& operator=(const Subscriptions&) = delete;

    /// The id. Nothing is sent before start(), so that the client knows it by then.
    /// @param head  The last block that the client has seen.
    [[nodiscard]] Result<std::string, jsonrpc::Error> add(
        const std::shared_ptr<net::MessagePeer>& peer, Interest interest, uint64_t head);
    void start(const net::MessagePeer& peer, const std::string& id);
    /// False if there is no such subscription. Nothing is sent afterwards.
    [[nodiscard]] bool remove(const net::MessagePeer& peer, const std::string& id);

    /// Tells everybody what is new.
    /// @return  When to call again if nobody wakes.
    std::chrono::milliseconds announce();

  private:
    class Subscription;
    using Key = std::pair<const net::MessagePeer*, std::string>;
    struct Registry {
        std::map<Key, std::shared_ptr<Subscription>> all;
        size_t cleaned_at = 64;  ///< Size at which those of closed connections are looked for.
    };
    using Snapshot = std::vector<std::shared_ptr<Subscription>>;

    [[nodiscard]] std::shared_ptr<Subscription> find(const net::MessagePeer& peer,
                                                     const std::string& id) const;
    [[nodiscard]] Snapshot started() const;
    void announce_blocks(Snapshot all) const;
    void announce_arrivals(Snapshot all) const;
    void announce_changes(const Snapshot& all, Topic topic, std::string now, std::string& told);
    [[nodiscard]] std::string syncing() const;
    [[nodiscard]] std::string members() const;

    const Backend& backend_;
    Confirmations& waiting_;
    const std::function<void()> wake_;
    Guarded<Registry> registry_;
    // Of announce().
    std::string syncing_told_;
    std::string members_told_;
};

}  // namespace otento::rpc
