// The interface through which a node controls its orderer, which is either the built-in Raft
// (raft_host.hpp) or an etcd cluster (etcd_orderer/etcd_host.hpp).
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

/// How long a node waits for another member to take over as leader.
constexpr uint64_t LEADERSHIP_TRANSFER_TIMEOUT_MS = 1000;

/// Runs the threads of the component that orders blocks. Thread-safe.
class OrdererHost : public ordering::Orderer {
  public:
    /// Starts the orderer's threads. `events` and `network` must outlive them.
    virtual void start(ordering::OrdererEvents& events, p2p::Network& network) = 0;
    /// Transfers leadership to another member if this node is the leader, and waits up to
    /// `timeout_ms` for that. Used before a planned stop.
    virtual void transfer_leadership(uint64_t timeout_ms) = 0;
    virtual void stop() = 0;

    /// Returns the autopilot's latest report, which is about a second old at most, or null if there
    /// is none.
    [[nodiscard]] virtual std::shared_ptr<const consensus::AutopilotReport> autopilot() const = 0;
    /// Returns how long the orderer's thread has processed no messages, because of a slow disk or a
    /// suspended process. status() is at least that old.
    [[nodiscard]] virtual uint64_t stalled_ms() const noexcept = 0;

    /// Requests a change of the cluster's membership, and calls `done` once with the result.
    virtual void change_membership(consensus::MemberRequest request,
                                   consensus::MembershipService::Done done) = 0;
    /// Calls `done(true)` once this node has applied everything that was committed at the time of
    /// the call, or `done(false)` if that takes longer than `timeout_ms`.
    virtual void catch_up(uint64_t timeout_ms, consensus::ReadService::Done done) = 0;
    /// Delays compaction of the log entries from `index` on, for a member that is fetching the
    /// state.
    virtual void hold_log(ordering::Index index) = 0;
    /// Stops this node from taking part in consensus until it restarts. status() reports `reason`.
    virtual void expel(std::string reason) = 0;
    /// Calls `done` with the term and membership at a committed log entry, or with nothing if the
    /// entry has been compacted. `done` is called once, unless the orderer stops first.
    virtual void describe(ordering::Index index,
                          std::function<void(std::optional<ordering::SnapshotMeta>)> done) = 0;
    /// Reports that the ledger thread has applied all log entries up to `index`.
    virtual void applied(ordering::Index index) = 0;

    /// Adds the addresses of members that other nodes report but that the local log may not name
    /// yet.
    virtual void add_discovered(const std::vector<p2p::Endpoint>& /*members*/) {}
    /// Reports that the last connection to a member has closed.
    virtual void lost(uint64_t /*raft_id*/) {}
    // The following functions deliver frames from authenticated members. Only the Raft host uses
    // them.
    virtual void receive(uint64_t /*from*/, Bytes /*frame*/) {}
    virtual void receive_request(uint64_t /*from*/, Bytes /*frame*/) {}
    virtual void receive_answer(uint64_t /*from*/, Bytes /*frame*/) {}
    virtual void receive_read(uint64_t /*from*/, bool /*is_answer*/, Bytes /*frame*/) {}
};

}  // namespace otento::runtime
