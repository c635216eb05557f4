// The interface through which the RPC layer gets session guarantees.
#pragma once

#include <cluster/consistency/port.hpp>

namespace otento::consistency {

/// The data from which one client request is served.
struct Snapshot {
    /// A chain that has every block that any member showed to a client before the request. This
    /// node may show all of it.
    Head head;
    /// The matching transactions in all members' pools, collected before `head` was read. An
    /// acknowledged transaction is therefore in one of the two.
    Pending pending{};
};

/// Receives nothing if this node could not catch up with the cluster in time.
using SnapshotDone = std::function<void(std::optional<Snapshot>)>;

/// Thread-safe. Each callback is called once, either within the call or on a thread that may run a
/// short RPC method.
class Service {
  public:
    Service() = default;
    Service(const Service&) = delete;
    Service& operator=(const Service&) = delete;
    virtual ~Service() = default;

    /// Returns the chain for a request that needs nothing else, or null if the request has to wait
    /// with prepare(). It sends no message and does not block.
    [[nodiscard]] virtual std::shared_ptr<const chain::ChainView> current_view() = 0;
    /// Starts to catch up with the cluster if a read would soon have to wait for that.
    virtual void expect_read() = 0;
    /// Collects the data for a request, and brings the query's filters in filters() up to date.
    virtual void prepare(Query query, SnapshotDone done) = 0;

    /// Returns the highest block that this node may show to a client.
    [[nodiscard]] virtual uint64_t announced_head() const = 0;
    /// Calls `done` once this node may show block `head`, which it must already have.
    virtual void announce(uint64_t head, std::function<void()> done) = 0;

    [[nodiscard]] virtual FilterTable& filters() = 0;
    /// Stores a new or uninstalled filter on the other members.
    virtual void replicate(FilterRecord record, std::function<void()> done) = 0;
    /// Moves a filter's cursor from `record.next` to `to` on all members. `done` receives false if
    /// another poll has moved it first, and has therefore taken these events.
    virtual void advance(FilterRecord record, uint64_t to, std::function<void(bool)> done) = 0;
};

}  // namespace otento::consistency
