// What the keys of a ledger's log hold, out of etcd's answers. See ledger_log.hpp for the keys.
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
    NodeId id = 0;  ///< 0: nobody leads.
    Term term = 0;
    std::string lease{};  ///< By which it holds that.
    friend bool operator==(const Leader&, const Leader&) = default;
};

struct LiveMember {
    NodeId id = 0;
    Index applied = 0;
    Bytes address{};
    friend bool operator==(const LiveMember&, const LiveMember&) = default;
};

/// What a member of a Raft cluster brings.
struct MigratingMember {
    NodeId id = 0;
    Term last_term = 0;
    Index last_index = 0;
    Index applied = 0;
};

struct StoredEntry {
    raft::Entry entry{};  ///< Without its payload if that is in parts.
    std::string parts{};  ///< How their keys begin, behind the prefix; empty: there are none.
};

constexpr uint8_t IN_PARTS = 0x80;

/// Of `/v3/kv/range`; empty if it is none.
[[nodiscard]] std::optional<std::vector<KeyValue>> decode_range(const jsonrpc::Value& answer);
[[nodiscard]] std::optional<StoredEntry> decode_entry(const KeyValue& found);
[[nodiscard]] Leader decode_leader(const KeyValue& found);
[[nodiscard]] std::optional<LiveMember> decode_live_member(const KeyValue& found);
[[nodiscard]] MigratingMember decode_migrating_member(const KeyValue& found);

/// Decimal; 0 if it is no number.
[[nodiscard]] uint64_t number_in(std::string_view text, int base = 10);
/// Of an entry or a member, by which the key ends.
[[nodiscard]] uint64_t number_of_key(std::string_view key);

}  // namespace otento::etcd
