// How the other members do, by what they say of themselves once a second.
#pragma once

#include <cluster/consensus/pilot.hpp>
#include <cluster/p2p/network.hpp>
#include <ledger/chain/chain_view.hpp>

#include <set>

namespace otento::health {

/// One owner.
class MemberWatch {
  public:
    /// Every second or more often. Whose newest block is another than ours at that height is told
    /// to the log, once.
    [[nodiscard]] std::vector<consensus::Sighting> update(
        const std::vector<p2p::PeerStatus>& peers, const chain::ChainView& view,
        std::chrono::steady_clock::time_point now);

  private:
    struct Sample {
        std::chrono::steady_clock::time_point at{};
        uint64_t blocks = 0;
    };
    std::vector<Sample> samples_;  ///< The newest last; of the last moments.
    std::set<uint64_t> logged_;
};

}  // namespace otento::health
