// Compares this node's chain and rules with what the other members report once a second.
//
// Raft only ensures that all members have the same log. This check catches a node that derives
// another chain from it, and a node whose genesis file would make it do so at a later fork.
#pragma once

#include <cluster/ordering/orderer.hpp>
#include <cluster/p2p/hello.hpp>
#include <common/base/inbox.hpp>
#include <ledger/chain/chain_view.hpp>

#include <map>
#include <string>

namespace otento::health {

/// How this node differs from the other members. A text is empty if there is no such difference.
struct Disagreement {
    /// Why this node's chain is not the cluster's. The node must not serve it or lead.
    std::string history{};
    /// A message that names the members whose chain rules differ from this node's. Such a
    /// difference is expected while an operator schedules a fork.
    std::string rules{};
    /// True if a majority of the voters agrees on chain rules that differ from this node's. This
    /// node must then not lead.
    bool outvoted_on_rules = false;
    friend bool operator==(const Disagreement&, const Disagreement&) = default;
};

/// This node's chain position and rules digest, which are compared with those of its peers.
struct OwnChain {
    /// The index of the last applied Raft entry. Unlike the index in `view`, it counts entries
    /// without a block. Read it before taking the `view` snapshot of the chain.
    uint64_t applied_index = 0;
    std::shared_ptr<const chain::ChainView> view;
    Hash rules;
};

/// Detects that this node's chain or rules differ from those of its peers. The network thread owns
/// it. Any thread may call current().
class ChainAgreement {
  public:
    /// A peer's status report is ignored once it is older than this.
    static constexpr uint64_t STATUS_LIFETIME_MS = 3'000;

    /// Records the latest status of a member.
    void receive(uint64_t raft_id, const p2p::News& news, uint64_t now_ms);
    /// Compares the latest status of each peer with this node's chain and rules, and logs each
    /// difference that appears or disappears.
    void compare(const OwnChain& ours, const ordering::Status& own, uint64_t now_ms);

    /// Returns how this node's chain and rules differed from its peers' at the latest comparison.
    [[nodiscard]] Disagreement current() const;

  private:
    struct Report {
        p2p::News news;
        uint64_t received_ms = 0;
    };
    [[nodiscard]] std::string compare_history(const OwnChain& ours,
                                              const ordering::Status& own) const;

    std::map<uint64_t, Report> reports_;
    Published<Disagreement> current_;
};

}  // namespace otento::health
