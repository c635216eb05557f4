// What the rest of a node asks of whoever orders its blocks, beside the port of the ledger: the
// built-in Raft (raft_host.hpp) or an etcd (etcd_host.hpp).
#pragma once

#include <cluster/consensus/membership_service.hpp>
#include <cluster/consensus/read_service.hpp>
#include <cluster/ordering/snapshot_meta.hpp>
#include <cluster/p2p/network.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace otento::runtime {

/// Thread-safe.
class OrdererHost : public ordering::Orderer {
  public:
    /// The threads start here. Both outlive them.
    virtual void start(ordering::OrdererEvents& events, p2p::Network& network) = 0;
    /// Hands leadership to another member if we lead, waiting up to `timeout_ms`. For planned
    /// stops.
    virtual void transfer_leadership(uint64_t timeout_ms) = 0;
    virtual void stop() = 0;

    /// As of the last second; null where nobody has one.
    [[nodiscard]] virtual std::shared_ptr<const consensus::AutopilotReport> autopilot() const = 0;
    /// For how long its thread has heard nobody, since it writes its vote to a slow disk or the
    /// process was asleep. Its status is that old at least.
    [[nodiscard]] virtual uint64_t stalled_ms() const noexcept = 0;

    /// Serves a request about the membership; `done` is called once.
    virtual void change_membership(consensus::MemberRequest request,
                                   consensus::MembershipService::Done done) = 0;
    /// `done` is told whether this node has applied, within `timeout_ms`, everything that was
    /// committed when this was called.
    virtual void catch_up(uint64_t timeout_ms, consensus::ReadService::Done done) = 0;
    /// Keeps the log from `index` on for a while, for a member that fetches the state.
    virtual void hold_log(ordering::Index index) = 0;
    /// Ends our part in the cluster until the next start, and says why.
    virtual void expel(std::string reason) = 0;
    /// What the log says about a delivered entry; empty if it has been cut off. `done` is called
    /// once, unless the host stops before.
    virtual void describe(ordering::Index index,
                          std::function<void(std::optional<ordering::SnapshotMeta>)> done) = 0;
    /// The ledger has applied everything up to `index`.
    virtual void applied(ordering::Index index) = 0;

    /// Takes the members that other nodes report, which the log may not name yet.
    virtual void add_discovered(const std::vector<p2p::Endpoint>& /*members*/) {}
    /// No connection leads to that member any more.
    virtual void lost(uint64_t /*raft_id*/) {}
    // Frames from authenticated members, which mean something to Raft.
    virtual void receive(uint64_t /*from*/, Bytes /*frame*/) {}
    virtual void receive_request(uint64_t /*from*/, Bytes /*frame*/) {}
    virtual void receive_answer(uint64_t /*from*/, Bytes /*frame*/) {}
    virtual void receive_read(uint64_t /*from*/, bool /*is_answer*/, Bytes /*frame*/) {}
};

}  // namespace otento::runtime
