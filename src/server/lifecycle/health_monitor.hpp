// Collects the health signals that decide whether a node may be the leader.
#pragma once

#include <cluster/health/agreed_clock.hpp>
#include <cluster/health/leader_eligibility.hpp>
#include <server/lifecycle/run_state.hpp>
#include <server/lifecycle/status_exchange.hpp>
#include <server/runtime/ledger_host.hpp>

namespace otento::lifecycle {

/// Reads the health of a member's clock, database and chain for the orderer's thread.
class HealthMonitor {
  public:
    /// The components whose health decides whether this node may lead. All must outlive the
    /// HealthMonitor.
    struct Parts {
        const chain::Chain& chain;
        const runtime::LedgerHost& ledger;
        health::AgreedClock& clock;
        const StatusExchange& exchange;
        RunState& run_state;
    };

    explicit HealthMonitor(Parts parts) : parts_(parts) {}

    /// Returns this node's current health measurements, apart from those of the Raft log. Also
    /// tells the block timestamp clock who the `members` are, and reports a failed database disk so
    /// that the node restarts.
    [[nodiscard]] health::HealthSignals check(const raft::Configuration& members);

  private:
    const Parts parts_;
};

}  // namespace otento::lifecycle
