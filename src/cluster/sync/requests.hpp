// The requests and responses that nodes exchange over a p2p::Conversation to join a cluster and to
// fetch state and blocks. Each is an RLP list. The first item of a request is its kind.
#pragma once

#include <cluster/consensus/member.hpp>
#include <cluster/sync/bootstrap_protocol.hpp>
#include <common/base/rlp.hpp>
#include <ledger/chain/block_store.hpp>

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace otento::sync {

/// Asks a member for the sender's Raft ID and the membership. The sender is identified by the key
/// that authenticated the session.
struct JoinRequest {
    Bytes token{};                       ///< The value of --join-token; empty if there is none.
    consensus::MemberAddress address{};  ///< The sender's address, as far as the sender knows it.
};

/// Asks a member for a checkpoint of its state; the response is a StateOffer. Only members may
/// request state or blocks.
struct OpenState {
    /// If set, the checkpoint leaves out a history that is larger than this many bytes. Only a
    /// member that has reported JoinResponse::can_omit_history understands the field.
    std::optional<uint64_t> history_bytes_max{};
};

/// Maximum payload of one state chunk or one batch of blocks.
inline constexpr size_t CHUNK_BYTES_MAX = size_t{1} << 20;

/// Requests a byte range of one file of a checkpoint; the response is a StateChunk.
struct ReadState {
    uint64_t handle = 0;
    /// The checkpoint file to read, as an index into StateOffer::files.
    uint64_t file = 0;
    uint64_t offset = 0;
    /// Maximum number of bytes to read from the checkpoint file. The response may be shorter.
    uint64_t length = 0;
};

/// Requests the blocks from number `from` downwards. The response holds as many as fit into
/// CHUNK_BYTES_MAX, but at least one, newest first. It is empty if the member lacks block `from`.
struct GetBlocks {
    uint64_t from = 0;
};
inline constexpr size_t BLOCKS_COUNT_MAX = 4'096;

/// Requests the term and configuration at log entry `index` and the hash of block `number`; the
/// response is an Anchor.
struct GetAnchor {
    uint64_t index = 0;
    uint64_t number = 0;
};

/// Asks a member to retain its log from entry `index` on for a while, because the sender will need
/// those entries after it has fetched the state. The response is an Anchor.
struct HoldLog {
    uint64_t index = 0;
};

/// Transfers the transactions that a removed node had accepted to a member. Former members may send
/// it. The response has one string per transaction: empty if the member is now responsible for it
/// or its nonce is already used, otherwise the reason for the rejection.
struct HandoffRequest {
    std::vector<Bytes> transactions{};  ///< The transactions in their wire encoding.
};
inline constexpr size_t HANDOFF_COUNT_MAX = 1'000;
/// Maximum size of one request: the largest transaction that any rule set allows, plus its
/// envelope.
inline constexpr size_t REQUEST_BYTES_MAX = size_t{1} << 20;

/// Requests a member's LogStatus. `otento recover` sends it, as a member or former member, to find
/// out which nodes have survived.
struct GetLogStatus {};

/// Asks a member to cosign the checkpoint of its first `size` blocks; the response is a
/// HeadCosignature. A member of an earlier release does not respond.
struct GetCosignature {
    uint64_t size = 0;
    std::string origin{};
};

using Request = std::variant<JoinRequest, OpenState, ReadState, GetBlocks, GetAnchor, HoldLog,
                             HandoffRequest, BootstrapRequest, GetLogStatus, GetCosignature>;

[[nodiscard]] Bytes encode_request(const Request& request);
[[nodiscard]] Result<Request, rlp::Error> decode_request(BytesView in);

[[nodiscard]] Bytes encode_bootstrap_response(const BootstrapResponse& response);
[[nodiscard]] Result<BootstrapResponse, rlp::Error> decode_bootstrap_response(BytesView in);

/// A member's response to a JoinRequest.
struct JoinResponse {
    uint64_t raft_id = 0;  ///< The requester's Raft ID; 0 if it is not a member.
    /// The result of raft::encode_configuration(); empty if the requester is not a member.
    Bytes configuration;
    /// The result of consensus::encode_member_keys(), including former members; empty if the
    /// requester is not a member.
    Bytes member_keys;
    uint64_t commit_index = 0;
    uint64_t leader = 0;    ///< The leader's Raft ID; 0 if it is unknown.
    bool removed = false;   ///< True if the requester was a member and has been removed.
    std::string seen_host;  ///< The requester's IP address as the responder sees it.
    /// An explanation of the join response, which the requesting node logs; may be empty.
    std::string text;
    /// The cluster's generation, a number that each restore or recovery increases
    /// (raft::Configuration::epoch).
    uint64_t epoch = 0;
    /// The port on which the responder listens for Raft now; 0 from release ec390ea.
    uint16_t raft_port = 0;
    /// True if the responder understands OpenState::history_bytes_max.
    bool can_omit_history = false;
};

[[nodiscard]] Bytes encode_join_response(const JoinResponse& response);
[[nodiscard]] Result<JoinResponse, rlp::Error> decode_join_response(BytesView in);

/// The end of a member's Raft log and chain, and the leader that it knows.
struct LogStatus {
    uint64_t raft_id = 0;
    uint64_t epoch = 0;
    uint64_t leader = 0;  ///< The leader's Raft ID; 0 if there is no leader.
    uint64_t last_term = 0;
    uint64_t last_index = 0;
    uint64_t number = 0;  ///< The number of the member's newest block.
};
[[nodiscard]] Bytes encode_log_status(const LogStatus& status);
[[nodiscard]] Result<LogStatus, rlp::Error> decode_log_status(BytesView in);

struct StateFile {
    std::string name;
    uint64_t size = 0;
    friend bool operator==(const StateFile&, const StateFile&) = default;
};

/// The files of a checkpoint of the chain database.
struct StateOffer {
    uint64_t handle = 0;
    /// The checkpoint includes the log entries up to at least this index.
    uint64_t applied_index = 0;
    /// Total size of the checkpoint's files; 0 if the member cannot provide a checkpoint of its
    /// state.
    uint64_t bytes = 0;
    std::vector<StateFile> files{};
    uint64_t created_ms =
        0;  ///< When the server created the checkpoint (monotonic). It is not sent.
};
[[nodiscard]] Bytes encode_state_offer(const StateOffer& offer);
/// Decodes a StateOffer. Rejects file names that contain a slash or start with a dot, so that a
/// peer cannot write outside the download directory.
[[nodiscard]] Result<StateOffer, rlp::Error> decode_state_offer(BytesView in);

/// A byte range of a checkpoint file, with its checksum.
struct StateChunk {
    /// False if the checkpoint no longer exists. The client must request a new one.
    bool ok = false;
    uint32_t crc32c = 0;
    Bytes data{};
};
[[nodiscard]] Bytes encode_state_chunk(const StateChunk& chunk);
[[nodiscard]] Result<StateChunk, rlp::Error> decode_state_chunk(BytesView in);

[[nodiscard]] Bytes encode_blocks(const std::vector<chain::StoredBlock>& blocks);
[[nodiscard]] Result<std::vector<chain::StoredBlock>, rlp::Error> decode_blocks(BytesView in);

/// The head block of a member's chain, and its position in the log.
struct ChainPosition {
    uint64_t number = 0;
    Hash block_hash{};
    /// The log entry that carried the head block; 0 if the block was restored or imported.
    uint64_t head_index = 0;
    uint64_t applied_index = 0;  ///< No entry after `head_index` and up to this one added a block.
    friend bool operator==(const ChainPosition&, const ChainPosition&) = default;
};

/// A member's record of one log entry and one block, against which a joining node checks its state.
struct Anchor {
    /// True if the responding member's Raft log contains the requested entry.
    bool ok = false;
    uint64_t term = 0;
    /// The encoded Raft configuration that was in force at the requested log entry.
    Bytes configuration{};
    Hash block_hash{};  ///< The hash of the requested block; zero if the member does not have it.
    /// The responder's own head. A member of an earlier release does not report it.
    std::optional<ChainPosition> position{};
};
[[nodiscard]] Bytes encode_anchor(const Anchor& anchor);
[[nodiscard]] Result<Anchor, rlp::Error> decode_anchor(BytesView in);

/// A member's response to GetCosignature.
struct HeadCosignature {
    std::string rejection{};   ///< Why the member does not cosign; empty if it does.
    std::string note{};        ///< The checkpoint with the member's cosignature.
    std::vector<Hash> path{};  ///< The inclusion proof of the tree's last block.
};
[[nodiscard]] Bytes encode_head_cosignature(const HeadCosignature& response);
[[nodiscard]] Result<HeadCosignature, rlp::Error> decode_head_cosignature(BytesView in);

/// Encodes the response to a HandoffRequest: one rejection reason per transaction, empty if it was
/// accepted.
[[nodiscard]] Bytes encode_handoff_response(const std::vector<std::string>& texts);
[[nodiscard]] Result<std::vector<std::string>, rlp::Error> decode_handoff_response(BytesView in);

}  // namespace otento::sync
