// What is said in a p2p::Conversation: a node that does not know its place asks who it is to the
// cluster, and one that needs the state asks for it. RLP lists; the first item of a question is its
// kind.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/sync/founding.hpp>
#include <common/base/rlp.hpp>
#include <ledger/chain/block_store.hpp>

#include <string>
#include <variant>
#include <vector>

namespace otento::sync {

/// "Who am I to you?" The key is what the session has proven.
struct JoinRequest {
    Bytes token{};                       ///< Of --join-token; empty: none.
    consensus::MemberAddress address{};  ///< Where the asker can be reached, as far as it knows.
};

/// "May I have the state?" Members only, as what follows.
struct OpenState {};

inline constexpr size_t PIECE_BYTES_MAX = size_t{1} << 20;

struct ReadState {
    uint64_t handle = 0;
    uint64_t file = 0;  ///< Place in StateOffer::files.
    uint64_t offset = 0;
    uint64_t length = 0;  ///< Less may come.
};

/// "May I have the blocks from this number down?" Answered by as many as a piece holds, one at
/// least, newest first; by none where they are not here.
struct GetBlocks {
    uint64_t from = 0;
};
inline constexpr size_t BLOCKS_COUNT_MAX = 4'096;

/// "What does the log say about this entry, and is this block yours, too?"
struct GetAnchor {
    uint64_t index = 0;
    uint64_t number = 0;
};

/// "Keep your log from this entry on for a while": the state that I fetch needs what follows it.
/// Answered by an Anchor.
struct HoldLog {
    uint64_t index = 0;
};

/// "Take these over from me": what a node accepted and cannot bring into the ledger any more, since
/// it was removed. Former members may ask, too. Answered by texts: empty where the member answers
/// for the transaction from now on or the ledger is past it, else why not.
struct HandoffRequest {
    std::vector<Bytes> transactions{};  ///< Encoded.
};
inline constexpr size_t HAND_ON_COUNT_MAX = 1'000;
/// Of one question: the largest transaction that any rule allows, and room for its envelope.
inline constexpr size_t REQUEST_BYTES_MAX = size_t{1} << 20;

/// "How far are you?" From members and former ones, when an operator looks for what is left.
struct GetLogStatus {};

using Request = std::variant<JoinRequest, OpenState, ReadState, GetBlocks, GetAnchor, HoldLog,
                             HandoffRequest, FoundRequest, GetLogStatus>;

[[nodiscard]] Bytes encode_request(const Request& question);
[[nodiscard]] Result<Request, rlp::Error> decode_request(BytesView in);

[[nodiscard]] Bytes encode_found_response(const FoundResponse& response);
[[nodiscard]] Result<FoundResponse, rlp::Error> decode_found_response(BytesView in);

/// What a member tells somebody who asks JoinRequest.
struct JoinResponse {
    uint64_t raft_id = 0;  ///< 0: no member of the cluster.
    Bytes configuration;   ///< raft::encode_configuration; empty for strangers.
    Bytes member_keys;     ///< consensus::encode_member_keys, former members too; likewise.
    uint64_t commit_index = 0;
    uint64_t leader = 0;    ///< Raft id; 0: not known.
    bool removed = false;   ///< Was a member and is not any more.
    std::string seen_host;  ///< From where the asker came, as an address.
    std::string text;       ///< For the asker's log.
    uint64_t epoch = 0;     ///< See raft::Configuration.
    /// The port on which the responder listens for Raft now; 0 from release ec390ea.
    uint16_t raft_port = 0;
};

[[nodiscard]] Bytes encode_join_response(const JoinResponse& answer);
[[nodiscard]] Result<JoinResponse, rlp::Error> decode_join_response(BytesView in);

/// What a member has, and whether its ledger goes on.
struct LogStatus {
    uint64_t raft_id = 0;
    uint64_t epoch = 0;
    uint64_t leader = 0;  ///< 0: nobody leads.
    uint64_t last_term = 0;
    uint64_t last_index = 0;
    uint64_t number = 0;  ///< Of its newest block.
};
[[nodiscard]] Bytes encode_log_status(const LogStatus& standing);
[[nodiscard]] Result<LogStatus, rlp::Error> decode_log_status(BytesView in);

struct StateFile {
    std::string name;
    uint64_t size = 0;
    friend bool operator==(const StateFile&, const StateFile&) = default;
};

/// The files of a checkpoint of the chain database.
struct StateOffer {
    uint64_t handle = 0;
    uint64_t applied_index = 0;  ///< Of the log, at least.
    uint64_t bytes = 0;          ///< Of all files; 0: there is no state to be had.
    std::vector<StateFile> files{};
    uint64_t made_ms = 0;  ///< Not on the wire.
};
[[nodiscard]] Bytes encode_state_offer(const StateOffer& offer);
/// Names are those of files in one folder, nothing else.
[[nodiscard]] Result<StateOffer, rlp::Error> decode_state_offer(BytesView in);

struct StateChunk {
    bool ok = false;  ///< False: the checkpoint is gone; ask for a new one.
    uint32_t crc32c = 0;
    Bytes data{};
};
[[nodiscard]] Bytes encode_state_chunk(const StateChunk& piece);
[[nodiscard]] Result<StateChunk, rlp::Error> decode_state_chunk(BytesView in);

[[nodiscard]] Bytes encode_blocks(const std::vector<chain::StoredBlock>& blocks);
[[nodiscard]] Result<std::vector<chain::StoredBlock>, rlp::Error> decode_blocks(BytesView in);

struct Anchor {
    bool ok = false;  ///< False: the entry is not in this member's log (any more).
    uint64_t term = 0;
    Bytes configuration{};  ///< In force at the entry.
    Hash block_hash{};      ///< Zero if the block is not known here.
};
[[nodiscard]] Bytes encode_anchor(const Anchor& anchor);
[[nodiscard]] Result<Anchor, rlp::Error> decode_anchor(BytesView in);

[[nodiscard]] Bytes encode_texts(const std::vector<std::string>& texts);
[[nodiscard]] Result<std::vector<std::string>, rlp::Error> decode_texts(BytesView in);

}  // namespace otento::sync
