// A node that is no member yet: asks the cluster who it is, says what an operator has to do
// meanwhile, and writes down what it was told. Owns a thread; when it is through, the node starts
// anew as a member.
#pragma once

#include <cluster/p2p/conversation.hpp>
#include <cluster/sync/block_fetch.hpp>
#include <cluster/sync/dialer.hpp>
#include <cluster/sync/handoff.hpp>
#include <cluster/sync/join_file.hpp>
#include <cluster/sync/join_names.hpp>
#include <cluster/sync/requests.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <ledger/chain/chain.hpp>

#include <common/base/inbox.hpp>

#include <atomic>
#include <functional>
#include <map>
#include <thread>

namespace otento::sync {

/// What our chain has before anything is fetched.
struct OwnState {
    uint64_t applied_index = 0;
    uint64_t number = 0;
    Hash block_hash;
};

struct JoinFiles {
    std::string joined;        ///< Where the outcome goes.
    std::string incoming;      ///< Folder of a state on its way in.
    std::string fetch_wanted;  ///< Exists if our own state will not do.
};

struct JoinOptions {
    Dialer dialer;
    JoinNames names;                  ///< Looked up at every try.
    std::vector<JoinTarget> targets;  ///< Asked in turn, after those.
    /// More of them, looked up at every try. Null: there are none.
    std::function<std::vector<JoinTarget>()> others{};
    std::string advice_if_unreachable{};  ///< What an operator can do then.
    consensus::MemberAddress own;         ///< Where this node listens.
    std::string token;                    ///< Empty: an operator has to add us.
    uint64_t expected_id = 0;             ///< Of --raftjoinexisting; 0: any.
    uint64_t former_id = 0;  ///< We were that and wait for another one; 0: we were nobody.
    std::optional<Unsettled> unsettled{};  ///< What a removed node has to hand on.
    raft::Configuration known{};           ///< Of the cluster that we belonged to.
    /// A member of it has gone on in a later epoch, without us. Called once, on the joiner's
    /// thread.
    std::function<void(uint64_t epoch)> superseded{};
    /// Returns the generation that has superseded this node's log, or 0. Members of earlier
    /// generations are ignored. Null: the node has no log.
    std::function<uint64_t()> successor{};
    /// The node has lost the log of `former_id` and asks the cluster to replace that ID.
    bool log_lost = false;
    JoinFiles files;
    chain::ChainOptions chain;  ///< For opening what was fetched.
    /// Newest blocks to fetch before the node takes part; the others follow in the background.
    uint64_t block_bytes = 0;
    OwnState have;
};

class Joiner {
  public:
    /// @param finished  Called once on the joiner's thread: with an empty text if the node is a
    /// member now and has to start as one, else with the reason why it never will be.
    Joiner(JoinOptions options, std::function<void(std::string)> finished);
    Joiner(const Joiner&) = delete;
    Joiner& operator=(const Joiner&) = delete;
    ~Joiner();

    /// What it waits for, in words; from any thread.
    [[nodiscard]] std::string progress() const { return *progress_.get(); }
    /// A member has said that we do not belong to the cluster (any more).
    [[nodiscard]] bool is_stranger() const noexcept { return stranger_; }
    /// A member has said that we are something else than before, or nobody has; what follows from
    /// it has been done.
    [[nodiscard]] bool has_heard() const noexcept { return heard_; }
    void stop();

  private:
    enum class Step { again, done };

    void run();
    [[nodiscard]] Step ask(const JoinTarget& target);
    [[nodiscard]] Result<JoinResponse, std::string> request_to_join(p2p::Conversation& member);
    [[nodiscard]] Step take_in(p2p::Conversation& member, const JoinResponse& answer);
    [[nodiscard]] Result<void, std::string> get_state(p2p::Conversation& member,
                                                      const JoinResponse& answer, Joined& joined);
    [[nodiscard]] Result<void, std::string> fetch_from(p2p::Conversation& source, Joined& joined,
                                                       uint64_t held_from);
    [[nodiscard]] Result<ProvenState, BlockFetchProblem> check_state(
        p2p::Conversation& source, const consensus::MemberKeys& members,
        const std::function<void()>& alive);
    [[nodiscard]] Result<void, BlockFetchProblem> fetch_newest_blocks(
        p2p::Conversation& source, chain::Backfill& missing, const std::function<void()>& alive);
    [[nodiscard]] Result<void, std::string> confirm_head(const Dialer::Members& witnesses,
                                                         const p2p::NodeKey& source,
                                                         const ProvenState& proven);
    [[nodiscard]] Err<std::string> discard_state(std::string why) const;
    [[nodiscard]] Result<bool, std::string> keep_own_state(p2p::Conversation& member,
                                                           Joined& joined, uint64_t commit_index);
    void notice_epoch(const p2p::Conversation& member, uint64_t epoch);
    void hand_on_accepted(p2p::Conversation& member);
    /// Logs the text unless it was logged recently.
    void log(const std::string& text);
    void report(std::string text);

    const JoinOptions options_;
    const std::function<void(std::string)> finished_;
    Published<std::string> progress_;
    bool answered_ = false;  ///< Somebody has, in this round; the thread's.
    std::vector<std::string>
        failures_;  ///< Why targets did not respond in this round; the thread's.
    std::atomic<bool> stopping_ = false;
    std::atomic<bool> stranger_ = false;
    std::atomic<bool> heard_ = false;
    bool superseded_ = false;                             ///< The thread's.
    std::chrono::steady_clock::time_point hand_on_at_{};  ///< Not before; the thread's.
    /// When what was logged last; the thread's. Several members may say different things in turn.
    std::map<std::string, std::chrono::steady_clock::time_point> logged_;
    Inbox<bool> wake_{1};  // Closed to stop; its waits are the pauses between attempts.
    std::thread thread_;
};

}  // namespace otento::sync
