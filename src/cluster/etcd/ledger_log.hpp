// A ledger's log in etcd. Below its prefix:
//
//   ledger            "1 GENESIS-HASH": format, and whose it is
//   start             "NUMBER HASH" of the block that the log's first block builds on
//   members           everybody who ever took part, as raft::encode_configuration()
//   term              of the newest leader
//   bell/leader       "ID TERM", held by a lease
//   bell/head         index of the newest entry; whoever watches bell/ looks for what is new
//   log/INDEX         kind, term and payload of an entry; or in how many parts it is
//   part/INDEX/N      those
//   alive/ID          who runs, where, and up to where it has applied; held by a lease
//   move/ID           while members of a Raft cluster come here: what their logs have
//
// An entry is written in one transaction that compares that the log ends just before it, and that
// the writer still leads. So there is one log without gaps, whatever clocks and networks do.
#pragma once

#include <cluster/etcd/client.hpp>
#include <cluster/etcd/records.hpp>

#include <optional>
#include <span>

namespace otento::etcd {

/// The right to write, as long as nobody else has it.
struct Leadership {
    Term term = 0;
    std::string revision{};  ///< Of the leader's key when it was made.
};

/// The head block of the node that created the log.
struct StartBlock {
    uint64_t number = 0;
    Hash hash{};
    friend bool operator==(const StartBlock&, const StartBlock&) = default;
};

/// One thread.
class LedgerLog {
  public:
    LedgerLog(const Order& order, const std::atomic<bool>& stopping)
        : client_(order.access, stopping), prefix_(order.prefix) {}

    // --- Beginning

    /// Of the ledger that lies here; empty: none does.
    [[nodiscard]] Result<std::optional<Hash>, Failure> genesis();
    /// Begins one, if nobody was faster.
    [[nodiscard]] Result<void, Failure> found(const Hash& genesis, const StartBlock& start);
    /// Returns nothing for a log that came from Raft or that release ec390ea created.
    [[nodiscard]] Result<std::optional<StartBlock>, Failure> start_block();
    /// Who takes part, with whatever `join` makes of it if that is something else.
    [[nodiscard]] Result<raft::Configuration, Failure> enter(
        const std::function<raft::Configuration(const raft::Configuration&)>& join);

    // --- The log

    /// Up to `most` entries from `from` on; empty if there is none. The first one has another index
    /// where older ones were cut off.
    [[nodiscard]] Result<std::vector<raft::Entry>, Failure> read(Index from, size_t most);
    /// Index of the newest entry, whoever wrote it a moment ago.
    [[nodiscard]] Result<Index, Failure> last();
    /// 0: there is no entry.
    [[nodiscard]] Result<Index, Failure> first();
    /// Returns false and writes nothing if the log does not end just before the first entry, or if
    /// another node leads.
    [[nodiscard]] Result<bool, Failure> append(std::span<const raft::Entry> entries,
                                               const Leadership& as);
    /// Entries before `index` go.
    [[nodiscard]] Result<void, Failure> cut(Index index);
    /// Calls `hear` when there is something to read, and says whether that is who leads. Returns
    /// when `hear` says false or the connection ends; what came meanwhile was not heard.
    void watch(const std::function<bool(bool of_leader)>& hear);

    // --- Who leads, and who lives

    /// @return  Its id, to hold keys by.
    [[nodiscard]] Result<std::string, Failure> grant_lease(uint32_t seconds);
    [[nodiscard]] Result<void, Failure> renew_lease(const std::string& lease);
    [[nodiscard]] Result<void, Failure> revoke_lease(const std::string& lease);
    [[nodiscard]] Result<Leader, Failure> leader();
    /// Empty: somebody else leads.
    [[nodiscard]] Result<std::optional<Leadership>, Failure> campaign(NodeId id,
                                                                      const std::string& lease);
    [[nodiscard]] Result<void, Failure> resign(const Leadership& from);
    [[nodiscard]] Result<void, Failure> report(const LiveMember& self, const std::string& lease);
    [[nodiscard]] Result<std::vector<LiveMember>, Failure> living();

    // --- Coming from Raft

    [[nodiscard]] Result<void, Failure> offer(const MigratingMember& self);
    [[nodiscard]] Result<std::vector<MigratingMember>, Failure> offers();
    /// Writes entries that nobody reads before finish_migration().
    [[nodiscard]] Result<void, Failure> bring(std::span<const raft::Entry> entries);
    [[nodiscard]] Result<void, Failure> finish_migration(const Hash& genesis, Term term, Index last,
                                                         const raft::Configuration& members);

  private:
    class Transaction;
    [[nodiscard]] std::string key_of(std::string_view name) const {
        return prefix_ + "/" + std::string(name);
    }
    [[nodiscard]] Result<std::vector<KeyValue>, Failure> range(const std::string& from,
                                                               const std::string& to,
                                                               size_t most = 0,
                                                               std::string_view more = {});
    [[nodiscard]] Result<std::optional<KeyValue>, Failure> get(std::string_view name);
    [[nodiscard]] Result<bool, Failure> run(Transaction transaction,
                                            std::string* revision = nullptr);
    [[nodiscard]] Result<void, Failure> remove(const std::string& from, const std::string& to);
    /// What the log's key holds of it: all, or where its parts are, which are written first.
    [[nodiscard]] Result<Bytes, Failure> store(const raft::Entry& entry);
    [[nodiscard]] Result<raft::Entry, Failure> load(const KeyValue& found);

    Client client_;
    const std::string prefix_;
    size_t part_bytes_ = size_t{1} << 20;  ///< Smaller where etcd's own limit is.
};

}  // namespace otento::etcd
