// The first frame of each side on every session, and the frame that tells why a session is refused.
//
// hello   RLP list [protocol version, network id, genesis hash, raft id, lane, instance, birth]
// refusal RLP list [reason]
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <cstdint>
#include <optional>
#include <string_view>

namespace otento::p2p {

constexpr uint64_t PROTOCOL_VERSION = 1;

/// What a connection is for. Votes and heartbeats must not wait behind a block, so Raft has two.
enum class Lane : uint8_t {
    p2p = 0,          ///< Transactions, catch-up; on the p2p port.
    raft_urgent = 1,  ///< Raft frames of up to URGENT_BYTES_MAX; on the raft port.
    raft_bulk = 2,    ///< Larger Raft frames; on the raft port.
    questions = 3,  ///< Dialed when needed, by members and by who wants to be one; on the p2p port.
};
/// Those that stand between members all the time.
constexpr size_t LANE_COUNT = 3;
[[nodiscard]] std::string_view to_string(Lane lane) noexcept;

/// Frame kinds on the wire. Kinds from `channel_base` on are Channel values added to it.
enum class FrameKind : uint8_t {
    hello = 1,
    refusal = 2,
    question = 3,
    answer = 4,
    news = 5,  ///< encode_news(): what a member tells the others once a second.
    raft = 16,
    channel_base = 32
};

struct Hello {
    uint64_t version = PROTOCOL_VERSION;
    uint64_t network_id = 0;
    Hash genesis_hash;
    uint64_t raft_id = 0;
    Lane lane = Lane::p2p;
    uint64_t instance =
        0;  ///< Random per start of a process: another one means that the peer has restarted.
    uint64_t birth = 0;  ///< Random per raft log: another one means that the log was lost.
    friend bool operator==(const Hello&, const Hello&) = default;
};

/// Why a session is refused. The numbers are on the wire.
enum class Refusal : uint8_t {
    malformed = 1,
    version = 2,
    network_id = 3,
    genesis = 4,
    not_member = 5,
    raft_id = 6,
    lane = 7,
    unexpected_frame = 8,
    other_log = 9,
    permission = 10,
    used_twice = 11,
};
[[nodiscard]] std::string_view to_string(Refusal refusal) noexcept;

[[nodiscard]] Bytes encode_hello(const Hello& hello);
/// `version` if the peer speaks another protocol, `malformed` for anything else that is not a hello
/// of ours.
[[nodiscard]] Result<Hello, Refusal> decode_hello(BytesView body);

/// What a process understands beyond the first release, in bits. A session ends at a frame that its
/// receiver does not know, so nobody is sent one before it has said that it does.
constexpr uint64_t KEEPS_TRANSACTIONS = 1;  ///< Channel::keep and Channel::kept.
constexpr uint64_t ANSWERS_READS = 2;       ///< Channel::read and Channel::read_answer.
constexpr uint64_t TAKES_HINTS = 4;         ///< Channel::hints, and hints in Channel::keep.
constexpr uint64_t SHARES_SESSIONS = 8;     ///< Channel::consistency.
/// The process gives its clients session guarantees, so it announces each block before it shows it.
constexpr uint64_t ANNOUNCES_HEADS = 16;
/// The process applies the rule changes that the ledger records, for forks up to Osaka. A release
/// that adds a fork needs a new bit.
constexpr uint64_t FOLLOWS_RULE_CHANGES = 32;

struct News {
    uint64_t unix_ms = 0;         ///< What the sender's wall clock says.
    uint64_t missing_blocks = 0;  ///< Old ones that the sender still fetches.
    uint64_t understands = 0;     ///< Bits as above; the first release says nothing.
    uint64_t awaited_block = 0;   ///< The sender's clients wait for it; 0: for none.
    uint64_t blocks = 0;          ///< That the sender's chain has; earlier releases say nothing.
    Hash head{};                  ///< The newest of them; zero: it does not say.
    // Release ec390ea and earlier ones send none of the following.
    uint64_t applied_index = 0;  ///< The log entry at which the sender had those blocks.
    bool halted = false;         ///< The sender applies no further blocks.
    Hash rules{};                ///< The digest of the sender's chain rules and fork schedule.
    // The following let a node see a client that waits for confirmations through a load balancer.
    uint64_t receipt_block = 0;  ///< The newest block for which a receipt was requested; 0 if none.
    uint64_t receipt_age_ms = 0;  ///< The time since that request.
    /// The time since a client last asked the sender for the newest block, rounded up; 0 if never.
    uint64_t poll_age_ms = 0;
    // Release ffd06e0 and earlier ones send none of the following.
    /// The digest of the rules in the sender's genesis file. `rules` also includes the changes that
    /// the sender has applied, so that a release that ignores them finds itself outvoted.
    Hash genesis_rules{};
    Hash rule_change{};  ///< An encoded chain::RuleChange for the leader to record; zero if none.
    friend bool operator==(const News&, const News&) = default;
};
/// RLP list of these in their order. Later releases may add to it, and earlier ones end sooner.
[[nodiscard]] Bytes encode_news(const News& news);
[[nodiscard]] std::optional<News> decode_news(BytesView body) noexcept;

[[nodiscard]] Bytes encode_refusal(Refusal refusal);
/// Reasons we do not know come out as `malformed`.
[[nodiscard]] Refusal decode_refusal(BytesView body) noexcept;

/// Compares a peer's hello with ours. `expected_raft_id` is the id of the member whose key the peer
/// has proven; on the lane for questions nobody has to have one.
[[nodiscard]] Result<void, Refusal> check_hello(const Hello& theirs, const Hello& ours,
                                                uint64_t expected_raft_id) noexcept;

}  // namespace otento::p2p
