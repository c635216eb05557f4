// A member's address record, as GoQuorum writes it into configuration changes and snapshots
// (docs/reference/goquorum-network.md#member-records, new form): RLP [raftId, nodeId, "", p2pPort,
// raftPort, hostname], and behind it, where its readers stop reading: [.., wants vote, version,
// flags].
#pragma once

#include <common/base/result.hpp>
#include <common/base/rlp.hpp>
#include <common/crypto/secp256k1.hpp>

#include <map>
#include <string>
#include <string_view>

namespace otento::consensus {

struct MemberAddress {
    uint64_t raft_id = 0;
    crypto::PublicKey node_key{};
    std::string host{};  ///< Name or IP literal.
    uint16_t p2p_port = 0;
    uint16_t raft_port = 0;
    /// A learner that the leader promotes by itself as soon as it is in sync.
    bool wants_vote = false;
    /// Of the address; the member itself raises it when it moves.
    uint64_t version = 0;
    /// Votes only when a voter is missing: it has come by itself.
    bool spare = false;
    /// Its task has ended for good, or is about to; the autopilot lets others take its place.
    bool gone = false;
    friend bool operator==(const MemberAddress&, const MemberAddress&) = default;
};

/// Whether others may be told that a member is at `host`: a name or an IP literal, as an enode URL
/// can hold it. Records of the log are read whatever they say: their keys count.
[[nodiscard]] bool is_host(std::string_view host) noexcept;

[[nodiscard]] Bytes encode_member(const MemberAddress& member);
/// Takes the new form, and the old one with an IP in the third item.
[[nodiscard]] Result<MemberAddress, rlp::Error> decode_member(BytesView in);

/// Node keys by raft id, of members and former members.
using MemberKeys = std::map<uint64_t, crypto::PublicKey>;
/// RLP list of [raft id, node key].
[[nodiscard]] Bytes encode_member_keys(const MemberKeys& keys);
[[nodiscard]] Result<MemberKeys, rlp::Error> decode_member_keys(BytesView in);

}  // namespace otento::consensus
