// Tracks each accepted transaction until it is committed. The relay forwards it to the leader for
// minting, and a second member stores it before the client receives its hash
// (docs/internals/adr/0011-acknowledge-after-two-nodes.md). Every member that has stored a
// transaction is responsible for it and forwards it again when the leader changes.
//
// The relay reaches other members through RelayPort and takes its clock as an argument, so tests
// can drive it step by step.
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
    /// The number of the first frame. It must be random, so that an acknowledgement meant for a
    /// previous process is not mistaken for one meant for this process.
    uint64_t first_number = 1;
    /// If true, a client receives the hash only after another member has also stored the
    /// transaction.
    bool wait_for_copy = true;
    size_t tx_bytes_max = 131'072;
    /// Minimum pause between messages that forward transactions to other members, while
    /// transactions arrive in batches. Sending a message costs more than the transactions in it, so
    /// fewer, larger messages are cheaper.
    uint64_t batch_pause_us = 2'000;
    /// The longest time that a batch of transactions waits to be forwarded while the previous batch
    /// is unacknowledged.
    uint64_t ack_wait_us = 20'000;
    /// Once this many transactions wait to be forwarded, they are sent without waiting for
    /// `batch_pause_us`.
    size_t batch_size = 16;
    size_t frame_bytes_max = size_t{1} << 17;
    /// The interval between scans for uncommitted transactions that must be forwarded again.
    uint64_t poll_ms = 200;
    /// If no member acknowledges a forwarded transaction within this time, it is sent again, and
    /// also to an additional member.
    uint64_t resend_ms = 1000;
    /// If the leader has received a transaction but not committed it within this time, the
    /// transaction is sent to the leader again.
    uint64_t leader_resend_ms = 30'000;
    /// Maximum number of uncommitted transactions that one periodic scan validates with
    /// RelayPort::can_be_mined().
    size_t validate_count_max = 500;
    /// Maximum number of uncommitted transactions that one periodic scan forwards again.
    size_t resend_count_max = 5000;
    /// The node counts as overloaded once this many responses to clients' transaction submissions
    /// are overdue.
    size_t overdue_max = 256;
    /// Approximate memory limit for the transactions stored for other members.
    size_t copies_bytes_max = size_t{128} << 20;
    /// How long this node keeps its backup copy of a transaction that another member accepted. It
    /// equals the lifetime of a transaction in the pool.
    uint64_t copies_lifetime_ms = 3 * 3600 * 1000;
    /// How many bytes of obsolete records the journal may hold before it is rewritten.
    uint64_t journal_slack_bytes = uint64_t{4} << 20;
};

/// Whether another member can currently receive forwarded transactions, and whether it also stores
/// and acknowledges them.
enum class Contact : uint8_t {
    none,
    /// The member runs an older release: it accepts transactions but does not acknowledge them.
    forward_only,
    stores_copies,
};

enum class FrameKind : uint8_t { transactions, keep, kept };

/// The operations that the relay needs from its node: the members, the network, the pool and the
/// chain.
class RelayPort {
  public:
    RelayPort() = default;
    RelayPort(const RelayPort&) = delete;
    RelayPort& operator=(const RelayPort&) = delete;
    virtual ~RelayPort() = default;

    /// Returns the members that may store backup copies of this node's transactions, in order of
    /// preference. The list is empty in a one-node cluster, which needs no backup copy.
    [[nodiscard]] virtual std::vector<ordering::NodeId> others() const = 0;
    [[nodiscard]] virtual Contact contact(ordering::NodeId member) const = 0;
    [[nodiscard]] virtual bool accepts_hints(ordering::NodeId member) const = 0;
    /// Sends a frame to a member. The frame may be lost.
    virtual void send(ordering::NodeId to, FrameKind kind, std::shared_ptr<const Bytes> frame) = 0;

    /// Submits transactions to this node's pool for minting. They may be dropped if the block
    /// processor is overloaded.
    virtual void offer(std::vector<EncodedTransaction> transactions) = 0;
    [[nodiscard]] virtual bool is_in_pool(const Hash& hash) const = 0;
    [[nodiscard]] virtual size_t room_in_pool() const = 0;
    [[nodiscard]] virtual bool is_committed(const Hash& hash) const = 0;
    /// Returns true if the transaction can still be committed; false if, for example, its nonce is
    /// already used. Each call recovers a signature.
    [[nodiscard]] virtual bool can_be_mined(const EncodedTransaction& tx) const = 0;
};

class Relay {
  public:
    /// The callback that responds to the client. It is called at most once, and not while it is
    /// unknown whether any node has stored the transaction.
    using Done = txpool::SubmitDone;

    /// Starts tracking the uncommitted transactions that this node stored before its restart.
    /// @param own     The transactions that this node's pool restored from its journal.
    /// @param copies  The journal for transactions that other members have accepted.
    Relay(RelayOptions options, RelayPort& port, Clock& clock,
          const std::vector<EncodedTransaction>& own, std::unique_ptr<txpool::Journal> copies);

    /// Tracks a client's transaction that is already in this node's journal. `done` is called once
    /// another member has stored it too, or it is committed.
    /// @param already_known  True if this node had it before. `done` then receives
    ///     PoolError::already_known, under the same conditions.
    void accept(const EncodedTransaction& tx, bool already_known, Done done);
    /// Responds to a client whose transaction the pool has rejected. If this node already tracks
    /// the transaction, or it is committed, the client receives "already known" or "already mined"
    /// instead of `rejection`.
    void reject(const Hash& hash, txpool::Rejection rejection, const Done& done);

    void on_keep(ordering::NodeId from, BytesView frame);
    void on_kept(ordering::NodeId from, BytesView frame);
    void on_committed(std::span<const Hash> hashes);
    void on_leadership(const ordering::Leadership& leadership);

    /// Stores and acknowledges received copies, and sends pending transactions. Call it after every
    /// batch of inputs and at next_deadline_ns().
    void run();
    /// Returns the monotonic time at which run() must next be called, or UINT64_MAX if nothing is
    /// scheduled.
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept;
    /// Returns the earliest monotonic time at which newly accepted transactions are forwarded to
    /// another member. They are forwarded earlier if enough arrive to fill a batch.
    [[nodiscard]] uint64_t next_frame_ns() const noexcept;
    /// Returns how many more transactions would fill the current batch, so that it is forwarded
    /// early. Returns SIZE_MAX while the previous batch is unacknowledged.
    [[nodiscard]] size_t missing_for_frame() const noexcept;

    /// Returns the transactions stored on this node that are not known to be committed, oldest
    /// first. A node that is removed from the cluster must pass them to a remaining member.
    [[nodiscard]] std::vector<EncodedTransaction> unsettled();
    [[nodiscard]] size_t unsettled_count() const noexcept { return held_.size(); }
    /// Returns the Raft ID of the member on whose behalf this node stores a backup copy of the
    /// transaction; 0 if a restart has lost that ID. Returns nothing if this node does not store
    /// the transaction for another member.
    [[nodiscard]] std::optional<ordering::NodeId> held_for(const Hash& hash) const;
    /// Returns the backup copies that this node stores for these members, and those whose member a
    /// restart has lost.
    [[nodiscard]] std::vector<EncodedTransaction> copies_of(
        std::span<const ordering::NodeId> origins) const;
    /// Stops tracking these transactions, because other members have become responsible for them.
    void settle(std::span<const Hash> hashes);
    /// Returns true if so many client responses are overdue that the node should stop accepting
    /// transactions.
    [[nodiscard]] bool is_overloaded() const noexcept { return overdue_ >= options_.overdue_max; }

  private:
    struct Waiter {
        Done done;
        bool already_known = false;
    };
    struct Held {
        EncodedTransaction tx;
        /// The sending member; 0 for a local client, or this node's ID for a copy from the journal.
        ordering::NodeId origin = 0;
        /// True if another member has also stored the transaction.
        bool is_safe = false;
        /// True while the transaction waits for room in this node's transaction pool.
        bool is_queued = false;
        /// How often the transaction was forwarded, or submitted to this node's pool, since the
        /// leader last changed.
        unsigned tries = 0;
        /// The leader that is known to have the transaction; 0 if there is none.
        ordering::NodeId at_leader = 0;
        uint64_t arrival = 0;
        uint64_t since_ns = 0;
        /// The monotonic time before which the periodic scan for transactions to resend skips this
        /// one.
        uint64_t poll_ns = 0;
        std::vector<Waiter> waiters{};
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
    /// Returns the tracked, uncommitted transactions that match `wanted`, oldest first. In that
    /// order an account's transactions reach the pool without nonce gaps.
    [[nodiscard]] std::vector<Held*> by_arrival(const std::function<bool(Held&)>& wanted);
    static void respond(const Waiter& waiter, const txpool::Outcome& outcome);
    void respond_when_safe(Held& held, Waiter waiter);
    void make_safe(Held& held);
    void finish(const Hash& hash, const txpool::Outcome& outcome);

    void write_copies();
    void rewrite_copies();
    void queue_for_pool(Held& held);
    void submit_queued(uint64_t now_ns);

    void send_fresh(uint64_t now_ns);
    void poll(uint64_t now_ns);
    [[nodiscard]] bool is_due(Held& held, uint64_t now_ns);
    [[nodiscard]] bool may_still_be_mined(const Held& held);
    [[nodiscard]] uint64_t backoff_ns(const Held& held) const noexcept;
    void forward(const std::vector<Held*>& due, uint64_t now_ns);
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
    size_t validated_ = 0;

    ordering::NodeId leader_ = 0;
    ordering::NodeId last_leader_ = 0;  ///< The most recent known leader, kept while there is none.
    /// The Raft ID of the member that stores backup copies of this node's transactions when no
    /// leader acknowledges them; 0 if there is none.
    ordering::NodeId partner_ = 0;
    /// The members that may store backup copies of transactions (RelayPort::others()), cached until
    /// run() returns.
    std::optional<std::vector<ordering::NodeId>> others_;
    /// Hashes of the transactions that this node has accepted but not yet forwarded to another
    /// member.
    std::vector<Hash> unsent_;
    /// Hashes of the tracked transactions that wait for room in this node's transaction pool.
    std::deque<Hash> pool_queue_;
    /// Hashes of the transactions received from other members that are not yet in the on-disk
    /// journal.
    std::vector<Hash> unwritten_;
    bool write_error_logged_ = false;
    /// For each sending member, the sequence numbers of the transaction batches to acknowledge once
    /// they are written to the on-disk journal.
    std::map<ordering::NodeId, std::vector<uint64_t>> to_confirm_;
    /// The transaction batches that were sent but not yet acknowledged, by sequence number.
    std::map<uint64_t, Sent> sent_;
    uint64_t next_number_;
    uint64_t sent_at_ns_ = 0;
    /// The sequence number of the latest batch of newly accepted transactions that was forwarded.
    uint64_t sent_number_ = 0;
    /// The size of the latest batch of newly accepted transactions that was forwarded.
    size_t sent_count_ = 0;
    uint64_t next_poll_ns_ = 0;
};

}  // namespace otento::consensus
