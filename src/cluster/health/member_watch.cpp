#include <cluster/health/member_watch.hpp>

#include <common/base/logger.hpp>

#include <algorithm>

namespace otento::health {
namespace {

// A peer whose status is older than this counts as unreachable. Peers send one each second.
constexpr std::chrono::seconds PEER_STATUS_LIFETIME{3};
// How far a peer may lag and still be in sync. Its status and the local sample may each be a second
// old.
constexpr std::chrono::seconds LAG_ALLOWED{2};

}  // namespace

std::vector<consensus::PeerObservation> MemberWatch::update(
    const std::vector<p2p::PeerStatus>& peers, const chain::ChainView& view,
    std::chrono::steady_clock::time_point now) {
    // A peer is in sync if it has the blocks that this node had LAG_ALLOWED ago.
    if (samples_.empty() || now - samples_.back().at >= std::chrono::seconds(1)) {
        samples_.push_back({.at = now, .blocks = view.head_number() + 1});
    }
    const auto recent = std::ranges::find_if(
        samples_, [now](const Sample& sample) { return now - sample.at < LAG_ALLOWED; });
    if (recent - samples_.begin() > 1) {
        samples_.erase(samples_.begin(), recent - 1);
    }
    const uint64_t expected = samples_.front().blocks;

    std::vector<consensus::PeerObservation> out;
    for (const p2p::PeerStatus& peer : peers) {
        consensus::PeerObservation& one =
            out.emplace_back(consensus::PeerObservation{.raft_id = peer.raft_id});
        if (!peer.news || now - peer.heard > PEER_STATUS_LIFETIME) {
            continue;
        }
        one.reachable = true;
        if (peer.news->blocks != 0 && !peer.news->head.is_zero()) {
            const auto ours = view.hash_of(peer.news->blocks - 1);
            one.other_chain = ours && *ours && **ours != peer.news->head;
        }
        one.in_sync = peer.news->blocks >= expected && !one.other_chain;
        if (one.other_chain && logged_.insert(peer.raft_id).second) {
            logger::error(
                "node",
                "member {} has a different block {} than this node, so one of the two has the data "
                "of another chain. Compare eth_getBlockByNumber on all members to find out which",
                peer.raft_id, peer.news->blocks - 1);
        }
    }
    return out;
}

}  // namespace otento::health
