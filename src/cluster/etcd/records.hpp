// Decodes the records of the log from etcd's responses. ledger_log.hpp lists the keys.
#pragma once

#include <cluster/raft/raft.hpp>
#include <common/jsonrpc/json.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::etcd {

using raft::Index;
using raft::NodeId;
using raft::Term;

struct KeyValue {
    std::string key{};
    Bytes value{};
    std::string mod_revision{};
    std::string lease{};
};

struct Leader {
    NodeId id = 0;  ///< The leader's Raft ID; 0 if there is no leader.
    Term term = 0;
    std::string lease{};  ///< The ID of the lease to which the leader key is attached.
    friend bool operator==(const Leader&, const Leader&) = default;
};

struct LiveMember {
    NodeId id = 0;
    Index applied = 0;
    Bytes address{};
    friend bool operator==(const LiveMember&, const LiveMember&) = default;
};

/// The end of a member's Raft log and its applied index, published during a migration to etcd.
struct MigratingMember {
    NodeId id = 0;
    Term last_term = 0;
    Index last_index = 0;
    Index applied = 0;
};

struct StoredEntry {
    /// The log entry read from etcd. Its payload is missing if it was too large for one etcd key
    /// and was split across several.
    raft::Entry entry{};
    /// The prefix of the part keys, relative to the log's prefix; empty if the payload is inline.
    std::string parts{};
};

/// A flag in an entry's type byte. It is set if the payload is stored in separate part keys.
constexpr uint8_t IN_PARTS = 0x80;

/// Returns the keys and values in a response of `/v3/kv/range`, or nothing if it is malformed.
[[nodiscard]] std::optional<std::vector<KeyValue>> decode_range(const jsonrpc::Value& response);
[[nodiscard]] std::optional<StoredEntry> decode_entry(const KeyValue& found);
[[nodiscard]] Leader decode_leader(const KeyValue& found);
[[nodiscard]] std::optional<LiveMember> decode_live_member(const KeyValue& found);
[[nodiscard]] MigratingMember decode_migrating_member(const KeyValue& found);

/// Parses the unsigned number at the start of `text`. Returns 0 if there is none.
[[nodiscard]] uint64_t number_in(std::string_view text, int base = 10);
/// Returns the log index or member ID with which a key ends, in hexadecimal after the last slash.
[[nodiscard]] uint64_t number_of_key(std::string_view key);

}  // namespace otento::etcd
