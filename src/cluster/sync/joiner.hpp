// Joins a node to an existing cluster. The Joiner asks members for this node's Raft ID, reports
// what the operator must do in the meantime, fetches the state and writes the join file. It owns a
// thread. When it has finished, the node restarts as a member.
#pragma once

#include <cluster/p2p/conversation.hpp>
#include <cluster/sync/archive_start.hpp>
#include <cluster/sync/block_fetch.hpp>
#include <cluster/sync/dialer.hpp>
#include <cluster/sync/handoff.hpp>
#include <cluster/sync/join_file.hpp>
#include <cluster/sync/join_names.hpp>
#include <cluster/sync/requests.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <common/tlog/policy.hpp>
#include <ledger/chain/chain.hpp>

#include <common/base/inbox.hpp>

#include <atomic>
#include <functional>
#include <map>
#include <thread>

namespace otento::sync {

/// The applied log index and head block of this node's own chain, before it downloads any state
/// from a member.
struct OwnState {
    uint64_t applied_index = 0;
    uint64_t number = 0;
    Hash block_hash;
};

struct JoinFiles {
    std::string joined;    ///< Path of the join file, which receives the result.
    std::string incoming;  ///< Directory into which the state is downloaded.
    /// Path of a marker file. If it exists, the local state must not be reused.
    std::string fetch_wanted;
};

struct JoinOptions {
    Dialer dialer;
    JoinNames names;  ///< The --join values, resolved again for each round of requests.
    std::vector<JoinTarget> targets;  ///< Fixed addresses, tried in order after those from `names`.
    /// Returns further addresses to try; called for each round of requests. May be null.
    std::function<std::vector<JoinTarget>()> others{};
    /// The status message to show if no node responds to the join requests. If it is empty, a
    /// default message is shown.
    std::string advice_if_unreachable{};
    consensus::MemberAddress own;  ///< The address on which this node listens.
    std::string token;             ///< The join token. If empty, an operator must add this node.
    uint64_t expected_id = 0;      ///< The Raft ID given with --raftjoinexisting; 0 accepts any ID.
    /// The Raft ID that this node had and wants to replace; 0 if it had none.
    uint64_t former_id = 0;
    /// The transactions to hand off if this node was removed.
    std::optional<Unsettled> unsettled{};
    /// The last known membership of the cluster that this node belonged to.
    raft::Configuration known{};
    /// Called once, on the joiner's thread, if a previously known member reports that the cluster
    /// was restored or recovered into a later `epoch`, in which this node's former Raft ID no
    /// longer exists.
    std::function<void(uint64_t epoch)> superseded{};
    /// Returns the generation number of the restored or recovered cluster that has made this node's
    /// Raft log obsolete, or 0 if there is none. Members of earlier generations are ignored. The
    /// function is null if the node has no Raft log.
    std::function<uint64_t()> successor{};
    /// True if the node has lost the Raft log of `former_id` and asks the cluster to replace that
    /// ID.
    bool log_lost = false;
    JoinFiles files;
    chain::ChainOptions chain;  ///< Options for opening the fetched chain database.
    /// How many bytes of the newest blocks to fetch before the node joins. Older blocks are fetched
    /// in the background afterwards.
    uint64_t block_bytes = 0;
    /// If set, a history that is larger than this many bytes is fetched after the node has joined.
    std::optional<uint64_t> history_bytes{};
    /// If set, the node tries once to take its state from this archive instead of a member.
    std::optional<SnapshotArchive> archive{};
    OwnState have;
    /// If set, this policy's member threshold must cosign the head block of a fetched state.
    std::shared_ptr<const tlog::Policy> policy{};
};

class Joiner {
  public:
    /// Starts the thread that contacts the cluster.
    /// @param finished  Called once on that thread. An empty string means that the node is now a
    ///     member and must restart as one. Otherwise the string says why it can never join.
    Joiner(JoinOptions options, std::function<void(std::string)> finished);
    Joiner(const Joiner&) = delete;
    Joiner& operator=(const Joiner&) = delete;
    ~Joiner();

    /// Returns a status message that says what the join is waiting for. Any thread may call it.
    [[nodiscard]] std::string progress() const { return *progress_.get(); }
    /// Returns true if the latest response said that this node is not, or is no longer, a member.
    [[nodiscard]] bool is_non_member() const noexcept { return non_member_; }
    /// Returns true once a member has reported a change in this node's membership, or the first
    /// round of join requests has ended. If the responses showed that the cluster was restored or
    /// recovered, the `superseded` callback has been called by then.
    [[nodiscard]] bool has_checked_membership() const noexcept { return membership_checked_; }
    /// Returns true if progress() says that cosignatures for the policy are missing.
    [[nodiscard]] bool awaits_cosignatures() const noexcept { return awaits_cosignatures_; }
    void stop();

  private:
    enum class Step { again, done };
    class LogHold;

    void run();
    [[nodiscard]] Step try_target(const JoinTarget& target);
    [[nodiscard]] Result<JoinResponse, std::string> request_to_join(p2p::Conversation& member);
    [[nodiscard]] Step handle_join_response(p2p::Conversation& member,
                                            const JoinResponse& response);
    [[nodiscard]] Result<void, std::string> get_state(p2p::Conversation& member,
                                                      const JoinResponse& response, Joined& joined);
    [[nodiscard]] Result<void, std::string> fetch_from(p2p::Conversation& source, Joined& joined,
                                                       uint64_t held_from);
    [[nodiscard]] bool try_archive(p2p::Conversation& member, const JoinResponse& response,
                                   Joined& joined);
    [[nodiscard]] Result<void, std::string> start_from_archive(const SnapshotArchive& archive,
                                                               const JoinResponse& response,
                                                               Joined& joined);
    [[nodiscard]] Result<void, std::string> continue_from(p2p::Conversation& source,
                                                          const ChainPosition& position,
                                                          std::unique_ptr<chain::Chain> restored,
                                                          Joined& joined);
    [[nodiscard]] Result<void, std::string> accept_state(p2p::Conversation& source, LogHold& hold,
                                                         Joined& joined);
    [[nodiscard]] Result<OpenState, std::string> state_request_for(p2p::Conversation& source);
    [[nodiscard]] Result<VerifiedState, BlockFetchError> check_state(
        p2p::Conversation& source, const consensus::MemberKeys& members,
        const std::function<void()>& alive);
    [[nodiscard]] Result<void, BlockFetchError> fetch_newest_blocks(
        p2p::Conversation& source, chain::Backfill& missing, const std::function<void()>& alive);
    [[nodiscard]] Result<void, std::string> confirm_head(const Dialer::Members& voters,
                                                         const p2p::NodeKey& source,
                                                         const VerifiedState& verified_state);
    [[nodiscard]] Result<void, std::string> await_cosignatures(const raft::Configuration& members,
                                                               const chain::BlockStore::Head& block,
                                                               std::chrono::seconds timeout,
                                                               const std::function<void()>& alive);
    [[nodiscard]] Err<std::string> discard_state(std::string reason) const;
    [[nodiscard]] Result<bool, std::string> keep_own_state(p2p::Conversation& member,
                                                           Joined& joined, uint64_t commit_index);
    void notice_epoch(const p2p::Conversation& member, uint64_t epoch);
    void hand_off_accepted(p2p::Conversation& member);
    /// Logs the text unless it was logged recently.
    void log(const std::string& text);
    void report(std::string text);

    const JoinOptions options_;
    const std::function<void(std::string)> finished_;
    Published<std::string> progress_;
    /// True if any node responded to the current round of join requests. Joiner thread only.
    bool responded_ = false;
    /// The errors of the nodes that did not respond in this round. Joiner thread only.
    std::vector<std::string> failures_;
    std::atomic<bool> stopping_ = false;
    std::atomic<bool> non_member_ = false;
    std::atomic<bool> membership_checked_ = false;
    std::atomic<bool> awaits_cosignatures_ = false;
    /// The latest status message about missing cosignatures. Joiner thread only.
    std::string cosignature_message_;
    /// True once the joiner has reported, through `options_.superseded`, that the cluster was
    /// restored or recovered without this node. Joiner thread only.
    bool superseded_ = false;
    bool archive_tried_ = false;  ///< Joiner thread only.
    /// The earliest time for the next transaction handoff. Joiner thread only.
    std::chrono::steady_clock::time_point next_handoff_at_{};
    /// When each recent status message was logged, so that repeats can be suppressed. Remembering
    /// only the last message would not be enough, because responses from different members may
    /// alternate. Joiner thread only.
    std::map<std::string, std::chrono::steady_clock::time_point> logged_;
    // The thread sleeps between rounds by waiting here; closing the inbox stops it.
    Inbox<bool> wake_{1};
    std::thread thread_;
};

}  // namespace otento::sync
