// The port through which the ledger has blocks ordered. Raft is one implementation; nothing here
// names it but the words term, index and role, which any leader-based orderer has.
#pragma once

#include <cluster/raft/raft.hpp>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace otento::ordering {

using raft::Index;
using raft::NodeId;
using raft::Payload;
using raft::Role;
using raft::Term;

/// One committed entry, in log order, each exactly once per start and without gaps from the asked
/// index on, or from before it where the log had lost entries that the state has.
struct Committed {
    Index index = 0;
    Term term = 0;
    bool is_block = false;  ///< False: no-op or configuration; only the index advances.
    Payload payload;
};

struct Leadership {
    Role role = Role::follower;
    Term term = 0;
    NodeId leader = 0;  ///< 0: none known.
    friend bool operator==(const Leadership&, const Leadership&) = default;
};

enum class ProposeError { not_leader, busy, stopped };
[[nodiscard]] std::string_view to_string(ProposeError error) noexcept;

/// Why this member's vote counts only where everybody votes: it may have forgotten what it
/// acknowledged or whom it voted for.
enum class Doubt {
    none,
    log_damaged,  ///< Part of the log was lost; until it is back.
    log_copied,   ///< The log is a copy, such as a restored backup; until it has caught up.
    log_empty,    ///< It knows nothing yet: a founder, or a disk that was emptied.
};
[[nodiscard]] std::string_view to_string(Doubt doubt) noexcept;

/// A snapshot of what operators ask for; immutable.
struct Status {
    NodeId self = 0;  ///< 0: not a member yet.
    Leadership leadership;
    Index commit_index = 0;
    Term commit_term = 0;  ///< Of the entry at commit_index.
    Index leader_commit_index =
        0;  ///< Highest commit index heard from a leader; our own when we lead.
    /// The first commit index that this node learned from the cluster after its start.
    Index catch_up_index = 0;
    Index last_index = 0;
    Term last_term = 0;  ///< Of the entry at last_index.
    Index persisted_index = 0;
    uint64_t elections = 0;       ///< Elections this node started.
    uint64_t leader_changes = 0;  ///< Leaders seen since the start.
    double sync_seconds_sum = 0;  ///< Time spent in fdatasync, and
    uint64_t sync_count = 0;      ///< how often.
    raft::Configuration configuration;
    Index configuration_index = 0;             ///< Not committed if above commit_index.
    std::vector<raft::PeerProgress> progress;  ///< At the leader.
    Doubt doubt = Doubt::none;
    std::vector<NodeId> awaited;  ///< Whose word is missing while an election needs everybody's.
    bool commits_alone = false;   ///< It leads, and needs no other member for that.
    std::string trouble{};        ///< What keeps it from ordering just now; empty: nothing.
    bool log_full = false;        ///< No entry can be written for want of room on the disk.
    std::string failed;        ///< Why this replica takes part in nothing any more; empty: it does.
    std::string_view unfit{};  ///< Why another member should lead, as a word for metrics, and
    std::string unfit_text;    ///< for people; both empty: nothing speaks against it.

    [[nodiscard]] bool leads() const noexcept {
        return leadership.role == Role::leader && failed.empty();
    }
};

/// Thread-safe; implemented by the raft thread's host (node/) and by test doubles.
class Orderer {
  public:
    Orderer() = default;
    Orderer(const Orderer&) = delete;
    Orderer& operator=(const Orderer&) = delete;
    virtual ~Orderer() = default;

    /// Proposes one block for `term`. Success means taken, not committed: watch the committed
    /// stream; a lost leadership voids it silently.
    [[nodiscard]] virtual Result<void, ProposeError> propose(Payload block, Term term) = 0;
    [[nodiscard]] virtual std::shared_ptr<const Status> status() const = 0;
};

/// How the ledger hears. Called on the orderer's thread; implementations hand over to their own.
class OrdererEvents {
  public:
    OrdererEvents() = default;
    OrdererEvents(const OrdererEvents&) = delete;
    OrdererEvents& operator=(const OrdererEvents&) = delete;
    virtual ~OrdererEvents() = default;

    virtual void on_committed(std::vector<Committed> entries) = 0;
    virtual void on_leadership(const Leadership& leadership) = 0;
    /// A proposal that propose() took was refused after all; without this the proposer would build
    /// on a block that will never be committed.
    virtual void on_proposal_refused(Payload block, ProposeError error) = 0;
};

}  // namespace otento::ordering
