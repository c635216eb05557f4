// What becomes of an accepted transaction until it is committed. It goes to the leader, which mints
// it, and another member writes it down before the client hears its hash: docs/adr/0011. Whoever
// has written one down answers for it, and sends it on when the leader changes.
//
// Sees other members through a port and has no clock; driven by hand in tests.
#pragma once

#include <cluster/consensus/relay_frames.hpp>
#include <cluster/ordering/orderer.hpp>
#include <common/base/clock.hpp>
#include <ledger/txpool/journal.hpp>
#include <ledger/txpool/rejection.hpp>

#include <deque>
#include <functional>
#include <map>
#include <unordered_map>

namespace otento::consensus {

struct RelayOptions {
    uint64_t raft_id = 0;
    /// Of its frames; random, so that no answer to an earlier life of this node is taken for one.
    uint64_t first_number = 1;
    /// Whether a hash waits until another member has the transaction written, too.
    bool wait_for_copy = true;
    size_t tx_bytes_max = 131'072;
    /// A frame costs more than the transactions in it. So the next one waits until the last is
    /// confirmed, and where they come in crowds so long at least, but never longer than `patience`.
    uint64_t crowd_pause_us = 2'000;
    uint64_t patience_us = 20'000;
    size_t crowd_size = 16;  ///< So many are worth a frame without that pause.
    size_t frame_bytes_max = size_t{1} << 17;
    uint64_t look_ms = 200;     ///< Time between two looks at what is due.
    uint64_t resend_ms = 1000;  ///< Not confirmed for so long: sent again, to another one as well.
    /// The leader is known to have it, and it is not committed for so long: asked again.
    uint64_t silence_ms = 30'000;
    size_t judge_count_max = 500;                   ///< In one look; see RelayPort::is_possible().
    size_t resend_count_max = 5000;                 ///< Transactions in one look.
    size_t overdue_max = 256;                       ///< See is_crowded().
    size_t copies_bytes_max = size_t{128} << 20;    ///< Held for others, roughly.
    uint64_t copies_lifetime_ms = 3 * 3600 * 1000;  ///< As the pool's.
    uint64_t journal_slack_bytes = uint64_t{4} << 20;  ///< History before it is rewritten.
};

/// What can be done with a member just now.
enum class Contact : uint8_t {
    none,
    takes,  ///< Of the release before: it takes transactions and confirms nothing.
    keeps,
};

enum class FrameKind : uint8_t { transactions, keep, kept };

/// Implemented by node/.
class RelayPort {
  public:
    RelayPort() = default;
    RelayPort(const RelayPort&) = delete;
    RelayPort& operator=(const RelayPort&) = delete;
    virtual ~RelayPort() = default;

    /// Members that may write down what this node answers for, the best first. Empty if the cluster
    /// is this node: no other disk is needed then.
    [[nodiscard]] virtual std::vector<ordering::NodeId> others() const = 0;
    [[nodiscard]] virtual Contact contact(ordering::NodeId member) const = 0;
    [[nodiscard]] virtual bool takes_hints(ordering::NodeId member) const = 0;
    /// May be lost.
    virtual void send(ordering::NodeId to, FrameKind kind, std::shared_ptr<const Bytes> frame) = 0;

    /// Into this node's own pool, from which it mints. May be lost where the ledger is too busy.
    virtual void offer(std::vector<EncodedTransaction> transactions) = 0;
    [[nodiscard]] virtual bool is_in_pool(const Hash& hash) const = 0;
    [[nodiscard]] virtual size_t room_in_pool() const = 0;
    [[nodiscard]] virtual bool is_committed(const Hash& hash) const = 0;
    /// Whether it can still be committed: its nonce is not used by another one, say. Costs the
    /// recovery of a signature.
    [[nodiscard]] virtual bool is_possible(const EncodedTransaction& tx) const = 0;
};

class Relay {
  public:
    /// Called once, or never: where nobody can know whether the transaction is somewhere, there is
    /// no answer.
    using Done = txpool::SubmitDone;

    /// @param own     What this node's pool has kept from its last life.
    /// @param copies  Of transactions that other members have accepted.
    Relay(RelayOptions options, RelayPort& port, Clock& clock,
          const std::vector<EncodedTransaction>& own, std::unique_ptr<txpool::Journal> copies);

    /// A client has brought it, and it is in this node's journal. The answer leaves as soon as
    /// another member has it written, too, or it is committed.
    /// @param again  It was known here before: the answer says so, and means as much.
    void accept(const EncodedTransaction& tx, bool again, Done done);
    /// A client has brought it, and it was not taken. Where it is known from before, that is the
    /// answer, and not the refusal.
    void refuse(const Hash& hash, txpool::Rejection refusal, const Done& done);

    void on_keep(ordering::NodeId from, BytesView frame);
    void on_kept(ordering::NodeId from, BytesView frame);
    void on_committed(std::span<const Hash> hashes);
    void on_leadership(const ordering::Leadership& leadership);

    /// Writes, confirms and sends what is due. Call after every batch of inputs and at
    /// next_deadline_ns().
    void run();
    /// Monotonic; UINT64_MAX if nothing is due before the next input.
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept;
    /// What is accepted before then is not sent earlier,
    [[nodiscard]] uint64_t next_frame_ns() const noexcept;
    /// unless it is so many.
    [[nodiscard]] size_t missing_for_frame() const noexcept;

    /// Written here and not known to be committed, oldest first: what a node that is removed has to
    /// hand on.
    [[nodiscard]] std::vector<EncodedTransaction> unsettled();
    [[nodiscard]] size_t unsettled_count() const noexcept { return held_.size(); }
    /// The member that a transaction is held for, or 0 if that is forgotten; empty if it is held
    /// for nobody.
    [[nodiscard]] std::optional<ordering::NodeId> keeps_for(const Hash& hash) const;
    /// Others answer for these from here on.
    void settle(std::span<const Hash> hashes);
    /// So many answers wait for longer than they should that no further transaction should be
    /// taken.
    [[nodiscard]] bool is_crowded() const noexcept { return overdue_ >= options_.overdue_max; }

  private:
    struct Answer {
        Done done;
        bool again = false;
    };
    struct Held {
        EncodedTransaction tx;
        ordering::NodeId giver = 0;  ///< 0: a client of this node.
        /// Another member has it written, too.
        bool is_safe = false;
        bool is_in_line = false;         ///< For room in our own pool.
        unsigned tries = 0;              ///< To have it minted, under this leader.
        ordering::NodeId at_leader = 0;  ///< The leader that is known to have it.
        uint64_t arrival = 0;
        uint64_t since_ns = 0;
        uint64_t look_ns = 0;  ///< Nothing is to be done for it before.
        std::vector<Answer> answers{};
    };
    struct Sent {
        ordering::NodeId to = 0;
        uint64_t at_ns = 0;
        std::vector<Hash> hashes;
    };

    [[nodiscard]] bool leads() const noexcept { return leader_ == options_.raft_id; }
    [[nodiscard]] bool needs_copy();
    [[nodiscard]] Held* find(const Hash& hash);
    Held& hold(Held held);
    void forget(const Hash& hash);
    /// All of these, oldest first: a pool that is offered an account's in order queues none.
    [[nodiscard]] std::vector<Held*> by_arrival(const std::function<bool(Held&)>& wanted);
    static void tell(const Answer& answer, const txpool::Outcome& outcome);
    void answer_when_safe(Held& held, Answer answer);
    void make_safe(Held& held);
    void finish(const Hash& hash, const txpool::Outcome& outcome);

    void write_copies();
    void rewrite_copies();
    void stand_in_line(Held& held);
    void offer_in_line(uint64_t now_ns);

    void send_fresh(uint64_t now_ns);
    void look(uint64_t now_ns);
    [[nodiscard]] bool is_due(Held& held, uint64_t now_ns);
    [[nodiscard]] bool may_still_be_mined(const Held& held);
    [[nodiscard]] uint64_t patience_ns(const Held& held) const noexcept;
    void pass_on(const std::vector<Held*>& due, uint64_t now_ns);
    void choose_partner(bool another);
    void send(const std::vector<Held*>& what, ordering::NodeId to, Contact contact,
              uint64_t now_ns);

    const RelayOptions options_;
    RelayPort& port_;
    Clock& clock_;
    std::unique_ptr<txpool::Journal> copies_;
    std::unordered_map<Hash, Held> held_;
    uint64_t arrivals_ = 0;
    size_t copies_bytes_ = 0;
    size_t overdue_ = 0;
    size_t judged_ = 0;

    ordering::NodeId leader_ = 0;
    ordering::NodeId last_leader_ = 0;  ///< The last one that was known.
    ordering::NodeId partner_ = 0;      ///< Writes down what no leader confirms; 0: nobody does.
    std::optional<std::vector<ordering::NodeId>> others_;  ///< As of this round.
    std::vector<Hash> unsent_;                             ///< Accepted since the last frame.
    std::deque<Hash> line_;                                ///< Copies for our own pool.
    std::vector<Hash> unwritten_;                          ///< Copies taken since the last write.
    bool told_unwritten_ = false;
    std::map<ordering::NodeId, std::vector<uint64_t>> to_confirm_;  ///< With that write.
    std::map<uint64_t, Sent> sent_;                                 ///< Not confirmed, by number.
    uint64_t next_number_;
    uint64_t sent_at_ns_ = 0;
    uint64_t sent_number_ = 0;  ///< Of the last frame of fresh ones, and
    size_t sent_count_ = 0;     ///< how many it had.
    uint64_t next_look_ns_ = 0;
};

}  // namespace otento::consensus
