// Stores a cluster's log in etcd. The keys below the prefix are:
//
//   ledger        "1 GENESIS-HASH": the format version and the chain that the log belongs to
//   start         "NUMBER HASH" of the block that the log's first block builds on
//   members       every node that has ever joined, as raft::encode_configuration()
//   term          the term of the newest leader
//   bell/leader   "ID TERM" of the leader, attached to its lease
//   bell/head     the index of the newest entry; nodes watch bell/ to be notified of changes
//   log/INDEX     an entry's type, term and payload, or the prefix of the payload's parts
//   part/INDEX/…  the parts of a payload that is too large for one key
//   alive/ID      a running member's applied index and address, attached to its lease
//   move/ID       during a migration from Raft: the end of a member's Raft log
//
// Each append is one etcd transaction, which checks that the log ends just before the new entry and
// that the writer is still the leader. The log therefore has no gaps or forks, regardless of clock
// errors and network faults.
#pragma once

#include <cluster/etcd/client.hpp>
#include <cluster/etcd/records.hpp>

#include <optional>
#include <span>

namespace otento::etcd {

/// Proof that this node won an election. Writes that use it fail once the node is no longer the
/// leader.
struct Leadership {
    Term term = 0;
    std::string revision{};  ///< The etcd revision at which this node created the leader key.
};

/// The head block of the node that created the log.
struct StartBlock {
    uint64_t number = 0;
    Hash hash{};
    friend bool operator==(const StartBlock&, const StartBlock&) = default;
};

/// Reads and writes a cluster's log, membership and leadership in etcd. Not thread-safe.
class LedgerLog {
  public:
    LedgerLog(const Order& order, const std::atomic<bool>& stopping)
        : client_(order.access, stopping), prefix_(order.prefix) {}

    // --- Creation and membership

    /// Returns the genesis hash of the log under the prefix, or nothing if there is no log.
    [[nodiscard]] Result<std::optional<Hash>, Failure> genesis();
    /// Creates the log. Succeeds without changing anything if another node has already created it.
    [[nodiscard]] Result<void, Failure> create(const Hash& genesis, const StartBlock& start);
    /// Returns the block that the log's first block builds on. Returns nothing for a log that was
    /// migrated from Raft or that release ec390ea created.
    [[nodiscard]] Result<std::optional<StartBlock>, Failure> start_block();
    /// Applies `update` to the stored member list and returns the result. A changed list is also
    /// appended to the log. If another write interferes, `update` is called again.
    [[nodiscard]] Result<raft::Configuration, Failure> update_members(
        const std::function<raft::Configuration(const raft::Configuration&)>& update);

    // --- The log

    /// Returns up to `limit` consecutive entries from index `from` on; empty if there are none. If
    /// older entries were compacted, the first one has a higher index than `from`.
    [[nodiscard]] Result<std::vector<raft::Entry>, Failure> read(Index from, size_t limit);
    /// Returns the index of the newest entry, including any that another node has just written; 0
    /// if the log is empty.
    [[nodiscard]] Result<Index, Failure> last();
    /// Returns the index of the oldest stored entry, or 0 if there is none.
    [[nodiscard]] Result<Index, Failure> first();
    /// Appends the entries atomically. Returns false and appends nothing if the log does not end
    /// just before the first entry, or if another node leads.
    [[nodiscard]] Result<bool, Failure> append(std::span<const raft::Entry> entries,
                                               const Leadership& as);
    /// Deletes the entries before `index`.
    [[nodiscard]] Result<void, Failure> compact(Index index);
    /// Calls `on_change` whenever an entry is appended or the leader changes; its argument is true
    /// for a change of leader. Returns when `on_change` returns false or the connection ends.
    /// Changes made while no watch is open are not reported.
    void watch(const std::function<bool(bool leader_changed)>& on_change);

    // --- Leases, leadership and live members

    /// Creates an etcd lease that lasts `seconds` and returns its ID. Keys attached to the lease
    /// are deleted when it expires.
    [[nodiscard]] Result<std::string, Failure> grant_lease(uint32_t seconds);
    [[nodiscard]] Result<void, Failure> renew_lease(const std::string& lease);
    [[nodiscard]] Result<void, Failure> revoke_lease(const std::string& lease);
    [[nodiscard]] Result<Leader, Failure> leader();
    /// Tries to become the leader for as long as `lease` lasts. Returns nothing if another node
    /// leads.
    [[nodiscard]] Result<std::optional<Leadership>, Failure> campaign(NodeId id,
                                                                      const std::string& lease);
    [[nodiscard]] Result<void, Failure> resign(const Leadership& from);
    /// Publishes this node's address and applied index, in a key that expires with `lease`.
    [[nodiscard]] Result<void, Failure> report(const LiveMember& self, const std::string& lease);
    /// Returns the members whose leases have not expired.
    [[nodiscard]] Result<std::vector<LiveMember>, Failure> live_members();

    // --- Migration from Raft

    /// Publishes the end of this member's Raft log, so that the members can choose the most
    /// complete log.
    [[nodiscard]] Result<void, Failure> announce_migration(const MigratingMember& self);
    [[nodiscard]] Result<std::vector<MigratingMember>, Failure> migrating_members();
    /// Copies Raft log entries into etcd. No node reads them before finish_migration().
    [[nodiscard]] Result<void, Failure> import_entries(std::span<const raft::Entry> entries);
    [[nodiscard]] Result<void, Failure> finish_migration(const Hash& genesis, Term term, Index last,
                                                         const raft::Configuration& members);

  private:
    class Transaction;
    [[nodiscard]] std::string key_of(std::string_view name) const {
        return prefix_ + "/" + std::string(name);
    }
    [[nodiscard]] Result<std::vector<KeyValue>, Failure> range(const std::string& from,
                                                               const std::string& to,
                                                               size_t limit = 0,
                                                               std::string_view more = {});
    [[nodiscard]] Result<std::optional<KeyValue>, Failure> get(std::string_view name);
    [[nodiscard]] Result<bool, Failure> run(Transaction transaction,
                                            std::string* revision = nullptr);
    [[nodiscard]] Result<void, Failure> remove(const std::string& from, const std::string& to);
    /// Returns the value for the entry's log key. A large payload is first written to separate part
    /// keys, and the value then holds their prefix.
    [[nodiscard]] Result<Bytes, Failure> store(const raft::Entry& entry);
    [[nodiscard]] Result<raft::Entry, Failure> load(const KeyValue& found);

    Client client_;
    const std::string prefix_;
    /// Maximum payload per key. It is halved whenever etcd rejects a request as too large.
    size_t part_bytes_ = size_t{1} << 20;
};

}  // namespace otento::etcd
