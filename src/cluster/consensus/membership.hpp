// What operators ask of the membership, as values: requests and answers that travel between
// members, and the rules that turn a request into at most one configuration change. No threads, no
// clock; membership_service.hpp serves requests one by one. Source:
// docs/internals/adr/0008-membership-and-joining.md,
// docs/reference/goquorum-network.md#raft-methods.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/ordering/orderer.hpp>

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace otento::consensus {

enum class MemberAction : uint8_t {
    add_peer = 1,     ///< A learner that becomes a voter as soon as it is in sync.
    add_learner = 2,  ///< A learner that stays one.
    promote = 3,
    remove = 4,
    hand_over = 5,    ///< Leadership; no change of the configuration.
    move = 6,         ///< The asker's own address has changed.
    report_gone = 7,  ///< Its task has ended for good; by itself: is about to.
    set_autopilot = 8,
};

struct MemberRequest {
    MemberAction action = MemberAction::add_peer;
    uint64_t asker = 0;       ///< Raft id of the node that got the call.
    uint64_t raft_id = 0;     ///< Target of promote, remove and hand_over (there 0: the best one).
    MemberAddress address{};  ///< Target of the others; its raft_id is not looked at.
    /// With promote: promotes a learner that is not in sync. With remove: the removal is automatic,
    /// so the node may rejoin with a join token.
    bool force = false;
    bool repeated = false;  ///< Asked before and maybe done: finding it done is success.
    Bytes settings{};       ///< Of set_autopilot: autopilot::encode_settings().
    friend bool operator==(const MemberRequest&, const MemberRequest&) = default;
};

struct MemberAnswer {
    enum Kind : uint8_t {
        done = 0,
        refused = 1,    ///< `text` says why; nothing has changed.
        elsewhere = 2,  ///< Not the leader (any more); ask again, it may have been done.
    };
    Kind kind = done;
    uint64_t raft_id = 0;
    std::string text{};  ///< For people, in GoQuorum's words where it has some.
    friend bool operator==(const MemberAnswer&, const MemberAnswer&) = default;
};

/// Longest frame that decode_* take.
inline constexpr size_t MEMBER_FRAME_BYTES_MAX = 4096;

[[nodiscard]] Bytes encode_request(uint64_t ticket, const MemberRequest& request);
[[nodiscard]] Bytes encode_answer(uint64_t ticket, const MemberAnswer& answer);
struct TicketedRequest {
    uint64_t ticket = 0;
    MemberRequest request;
};
struct TicketedAnswer {
    uint64_t ticket = 0;
    MemberAnswer answer;
};
[[nodiscard]] Result<TicketedRequest, rlp::Error> decode_request(BytesView in);
[[nodiscard]] Result<TicketedAnswer, rlp::Error> decode_answer(BytesView in);

/// What the leader does about a request.
struct NothingToDo {
    /// What may yet change a refusal.
    enum Hope : uint8_t {
        none,
        answers,  ///< Of voters that are silent.
        silence,  ///< Of a member that answers.
        news,     ///< Of members, which come once a second.
    };
    MemberAnswer answer{};
    Hope hope = none;
};
struct Change {
    raft::Configuration configuration;
    MemberAnswer answer;  ///< Once it is committed.
};
struct HandOver {
    uint64_t to = 0;  ///< 0: the most up-to-date voter.
};
using MemberPlan = std::variant<NothingToDo, Change, HandOver>;

/// From where a plan is made.
struct Viewpoint {
    uint64_t self = 0;            ///< The leader.
    uint64_t alive_since_ms = 0;  ///< A member counts as reachable if it has run since.
    /// Members that say that they have all blocks; the others fetch old ones, or do not speak.
    std::vector<uint64_t> complete{};
};

/// Decides a request at the leader. Refused is what would leave fewer reachable voters than a
/// majority, and the removal of the last complete member while others still need blocks of it.
[[nodiscard]] MemberPlan plan(const MemberRequest& request, const ordering::Status& status,
                              const Viewpoint& from);

/// Whether what the leader has sent to a learner, but for what is in flight, has arrived.
[[nodiscard]] bool has_log(const ordering::Status& status, uint64_t raft_id);
/// Whether the leader has heard that member since `since_ms`.
[[nodiscard]] bool answered_since(const ordering::Status& status, uint64_t raft_id,
                                  uint64_t since_ms);
/// The same members, but for one that is not gone after all.
[[nodiscard]] raft::Configuration without_gone_mark(const raft::Configuration& configuration,
                                                    uint64_t raft_id);

/// Whether the request says that a member's task has ended for good: in so many words, or because
/// a new node listens where it did.
[[nodiscard]] bool ends_a_member(const MemberRequest& request,
                                 const raft::Configuration& configuration);

/// What the node that gets the call can refuse by itself; empty: nothing.
[[nodiscard]] std::string refused_at_once(const MemberRequest& request,
                                          const raft::Configuration& configuration, uint64_t self);

/// Highest id that was ever given out, removed ones included.
[[nodiscard]] uint64_t highest_id(const raft::Configuration& configuration) noexcept;
/// The member with that key, if there is one.
[[nodiscard]] std::optional<MemberAddress> find_member(const raft::Configuration& configuration,
                                                       const crypto::PublicKey& node_key);
/// As enode URL.
[[nodiscard]] std::string enode_text(const MemberAddress& member);

}  // namespace otento::consensus
