// The messages that members exchange to give clients session guarantees. Each is an RLP list whose
// first item is its kind. A decoder ignores further items at the end, so later releases can add
// some.
#pragma once

#include <cluster/consistency/filter_table.hpp>

#include <memory>
#include <variant>

namespace otento::consistency {

using MemberId = uint64_t;  ///< A member's Raft ID.

/// What a client's request needs to know from all members, besides the chain.
struct Query {
    std::vector<Address> nonces_of{};        ///< Senders whose pending nonces are needed.
    std::vector<Address> transactions_of{};  ///< Senders whose pending transactions are needed.
    std::vector<Hash> hashes{};              ///< Transactions that may be pending.
    bool whole_pool = false;                 ///< If true, all pending transactions are needed.
    std::vector<std::string> filters{};      ///< The IDs of filters that the request uses.

    [[nodiscard]] bool reads_pool() const noexcept {
        return whole_pool || !nonces_of.empty() || !transactions_of.empty() || !hashes.empty();
    }
    [[nodiscard]] bool empty() const noexcept { return !reads_pool() && filters.empty(); }
    friend bool operator==(const Query&, const Query&) = default;
};

struct PendingNonce {
    Address sender;
    uint64_t nonce = 0;
    friend auto operator<=>(const PendingNonce&, const PendingNonce&) = default;
};

struct PendingTransaction {
    Address sender;
    Hash hash;
    uint64_t accepted_ms = 0;  ///< The Unix time at which a client submitted it; 0 if unknown.
    std::shared_ptr<const Bytes> encoded;
};

/// The uncommitted transactions that match a Query. Entries may occur more than once.
struct Pending {
    std::vector<PendingNonce> nonces{};
    std::vector<PendingTransaction> transactions{};
};

/// Tells a member that the sender is about to show block `head` to a client.
struct HeadNotice {
    uint64_t head = 0;
};
/// Confirms that the sender will not respond to new requests from a block before `head`.
struct HeadAck {
    uint64_t head = 0;
};

struct Request {
    uint64_t id = 0;
    Query query{};
    /// Members that the sender cannot ask. The receiver also searches the backup copies that it
    /// stores of their transactions.
    std::vector<MemberId> absent{};
    std::vector<FilterRecord> writes{};  ///< Filters for the receiver to merge into its table.
    std::optional<FilterClaim> claim{};
};

struct Response {
    uint64_t id = 0;
    /// The sender's head block, read after its pool. A transaction that has left the pool for a
    /// block is in this block or an earlier one.
    uint64_t head = 0;
    Pending pending{};
    std::vector<FilterRecord> filters{};
    bool claim_granted = false;
};

/// The index of a type in this variant is its kind on the wire, so new types go at the end.
using Frame = std::variant<HeadNotice, HeadAck, Request, Response>;

[[nodiscard]] Bytes encode_frame(const Frame& frame);
/// Returns nothing if the bytes are malformed or of an unknown kind.
[[nodiscard]] std::optional<Frame> decode_frame(BytesView bytes);

}  // namespace otento::consistency
