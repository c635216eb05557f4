// The status that members send each other once a second, and the checks that it feeds.
#pragma once

#include <cluster/health/agreed_clock.hpp>
#include <cluster/health/chain_agreement.hpp>
#include <cluster/health/leader_eligibility.hpp>
#include <server/lifecycle/cluster_join.hpp>
#include <server/lifecycle/generation_watch.hpp>
#include <server/lifecycle/run_state.hpp>
#include <server/rpc/backend.hpp>
#include <server/rpc/events/confirmations.hpp>
#include <server/runtime/ledger_host.hpp>

#include <optional>
#include <set>

namespace otento::lifecycle {

/// Builds this node's status for its peers, and compares their statuses with the local chain and
/// clock. Only the network thread may call the non-const functions.
class StatusExchange {
  public:
    /// The components from which this node builds the status that it sends to its peers. All must
    /// outlive the StatusExchange.
    struct Parts {
        const chain::Chain& chain;
        const ordering::Orderer& orderer;
        runtime::LedgerHost& ledger;
        rpc::Confirmations& confirmations;
        health::AgreedClock& clock;
        Hash rules;               ///< The digest of the rules in this node's genesis file.
        bool consistent = false;  ///< True if this node has --rpc.consistent.
    };

    explicit StatusExchange(Parts parts) : parts_(parts) {}

    /// Returns the status to send to the peers now.
    [[nodiscard]] p2p::News own_status();
    /// Processes the status that member `from` has sent.
    void receive(uint64_t from, const p2p::News& status);
    /// Sends a rule change to the leader with every status, until it is replaced by zero.
    /// Thread-safe.
    void request_rule_change(const Hash& request);
    /// Returns how this node's chain and rules differ from those of its peers. Thread-safe.
    [[nodiscard]] health::Disagreement disagreement() const { return agreement_.current(); }

  private:
    [[nodiscard]] health::OwnChain own_chain() const;
    void forward_requests(const p2p::News& status);

    const Parts parts_;
    health::ChainAgreement agreement_;
    Guarded<Hash> requested_change_;
    std::set<uint64_t> other_guarantees_;  ///< The members whose --rpc.consistent differs.
};

/// Returns why this node cannot be sure that its chain is the cluster's, as a result for /readyz.
/// If only the rules differ, the result is ready and carries a warning. Returns nothing if all is
/// well.
[[nodiscard]] std::optional<rpc::Readiness> identity_notice(const GenerationWatch& generation,
                                                            const StatusExchange& exchange,
                                                            const ClusterJoin& join);

}  // namespace otento::lifecycle
