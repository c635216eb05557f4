// Judges whether the other members are reachable and in sync, from the status that each sends once
// a second.
#pragma once

#include <cluster/consensus/autopilot_driver.hpp>
#include <cluster/p2p/network.hpp>
#include <ledger/chain/chain_view.hpp>

#include <set>

namespace otento::health {

/// Derives each peer's health from its status reports. The autopilot, which adds and removes voters
/// automatically, uses the result. Not thread-safe.
class MemberWatch {
  public:
    /// Returns for each peer whether it responds, is in sync, or has a different chain. Logs an
    /// error once per peer with a different chain. Call it at least once a second.
    [[nodiscard]] std::vector<consensus::PeerObservation> update(
        const std::vector<p2p::PeerStatus>& peers, const chain::ChainView& view,
        std::chrono::steady_clock::time_point now);

  private:
    struct Sample {
        std::chrono::steady_clock::time_point at{};
        uint64_t blocks = 0;
    };
    std::vector<Sample> samples_;  ///< The local chain length over the last seconds, oldest first.
    std::set<uint64_t> logged_;
};

}  // namespace otento::health
