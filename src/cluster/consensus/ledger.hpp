// The ledger: chain, pool and order brought together. The leader builds, seals and proposes blocks;
// every node applies what is committed. Owned by the ledger thread; hosted by node/ and driven by
// hand in tests.
#pragma once

#include <cluster/consensus/block_hints.hpp>
#include <cluster/consensus/block_pace.hpp>
#include <cluster/consensus/classic_seal.hpp>
#include <cluster/consensus/member.hpp>
#include <cluster/consensus/offers.hpp>
#include <cluster/consensus/seal.hpp>
#include <cluster/consensus/speculation.hpp>
#include <cluster/ordering/orderer.hpp>
#include <common/base/clock.hpp>
#include <common/base/executor.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/txpool/tx_pool.hpp>

#include <deque>
#include <map>
#include <span>
#include <string>

namespace otento::consensus {

struct LedgerOptions {
    uint64_t raft_id = 0;
    /// Members before the first entry this node applies; used until the chain has a record of its
    /// own.
    MemberKeys founders{};
    Hash node_secret_key;
    uint64_t block_time_ms = 50;       ///< --raftblocktime: see BlockPace.
    uint64_t gas_limit_floor = 0;      ///< --miner.gastarget; 0: the rule set's own.
    uint64_t gas_limit_ceiling = 0;    ///< --miner.gaslimit, the aim of otento blocks; 0: likewise.
    uint64_t build_time_max_ms = 100;  ///< No further transaction is tried after it.
    size_t speculative_blocks_max = 8;  ///< Proposed and not committed.
    size_t speculative_bytes_max = size_t{128} << 20;
    bool emit_checkpoints = false;  ///< GoQuorum's QUORUM-CHECKPOINT lines, for harnesses.
    /// Hashes of invalid committed blocks that the operator allows this node to skip (--skipblock).
    std::vector<Hash> skipped_blocks{};
};

enum class LedgerState : uint8_t {
    running,
    waiting,  ///< Cannot read or write just now (disk full); tries again.
    halted,   ///< Applies nothing any more; only a person can tell what is wrong.
};

/// What a node says about its ledger; a plain value, published.
struct LedgerStatus {
    uint64_t head = 0;
    uint64_t applied_index = 0;
    uint64_t blocks_minted = 0;
    uint64_t blocks_applied = 0;
    uint64_t transactions_applied = 0;
    uint64_t senders_hinted = 0;  ///< In blocks of others, found by a hint.
    uint64_t noop_blocks = 0;     ///< Committed blocks that extended nothing or were skipped.
    uint64_t proposals_lost = 0;  ///< Blocks of ours that were dropped before commit.
    size_t speculative_blocks = 0;
    size_t apply_backlog = 0;
    bool minting = false;  ///< Leader, and everything before its term is applied.
    LedgerState state = LedgerState::running;
    std::string reason{};  ///< Why it is not running.
    /// Everybody who is or was a member, as of the applied entry; never null.
    std::shared_ptr<const MemberKeys> member_keys = std::make_shared<const MemberKeys>();
};

/// What the pool must know of the committed head.
[[nodiscard]] txpool::PoolHead make_pool_head(const chain::Chain& chain, const Clock& clock);

class Ledger {
  public:
    struct Parts {
        chain::Chain& chain;
        txpool::TxPool& pool;
        ordering::Orderer& orderer;
        Executor& executor;
        Clock& clock;
        /// To the other members, ahead of the block. Empty: there are none.
        std::function<void(const HintsFrame&)> spread_hints{};
    };

    Ledger(LedgerOptions options, Parts parts);

    /// A client's transaction. Taken once flush_accepted() has succeeded, too. One that is known
    /// from another node is this node's to answer for as well from then on.
    [[nodiscard]] Result<void, txpool::Rejection> submit(txpool::RecoveredPtr tx);
    /// Journals what submit() took since the last call. Call once per batch, before anybody hears
    /// of it; after an error none of the batch is here any more.
    [[nodiscard]] Result<void, txpool::TxPool::Unflushed> flush_accepted();
    [[nodiscard]] bool knows(const Hash& hash) const { return parts_.pool.find(hash) != nullptr; }
    /// What other members have accepted; what is wrong with one of them is its sender's problem.
    /// A crowd reaches the pool in a later run(): see Offers.
    void on_offered(std::span<const txpool::EncodedTransaction> offered);
    /// Transactions of the blocks applied since the last call.
    [[nodiscard]] std::vector<Hash> take_committed() { return std::exchange(committed_, {}); }

    void on_hints(HintsFrame hints) { hints_.add(std::move(hints)); }
    void on_committed(std::vector<ordering::Committed> entries);
    void on_leadership(const ordering::Leadership& leadership);
    void on_proposal_refused(const ordering::Payload& block);
    /// Clients wait for a block of this number: the leader mints empty ones up to it.
    void await_block(uint64_t number);
    /// Asks the leader to record an encoded chain::RuleChange in its next block. Any other node
    /// ignores the request, so the caller repeats it.
    void request_rule_change(const Hash& request);

    /// Applies, mints and forwards what is due. Call after every batch of inputs and at
    /// next_deadline_ns().
    void run();
    /// Work that nobody waits for; after everybody has been told what run() did.
    void tidy_up() { parts_.chain.flush_ahead(); }
    /// Monotonic; UINT64_MAX if nothing is due before the next input.
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept;

    [[nodiscard]] LedgerStatus status() const;

  private:
    enum class Applied { done, retry_later, halted };

    void apply_backlog();
    [[nodiscard]] Applied apply(const ordering::Committed& entry);
    [[nodiscard]] Applied compare(const ordering::Committed& entry);
    [[nodiscard]] Applied apply_foreign(const ordering::Committed& entry);
    [[nodiscard]] Applied apply_detached(const ordering::Committed& entry,
                                         const types::Header& header, const Hash& hash);
    [[nodiscard]] Applied reject(const ordering::Committed& entry, const Hash& hash,
                                 std::string_view why);
    [[nodiscard]] bool extends_head(const ordering::Committed& entry) const;
    [[nodiscard]] Applied halt_before(const types::Header& header, const Hash& hash);
    [[nodiscard]] Applied apply_without_block(const ordering::Committed& entry,
                                              std::string_view why);
    [[nodiscard]] Applied finish(const chain::PendingPtr& block, ordering::Index index);
    [[nodiscard]] Applied halt(std::string reason);
    Applied wait(std::string reason);
    void go_on();
    [[nodiscard]] std::optional<std::string> seal_problem(const types::Header& header,
                                                          ordering::Term term) const;
    void tell_checkpoints(const chain::ExecutedBlock& block) const;
    void load_members();
    void follow_configuration(const raft::Configuration& configuration);

    [[nodiscard]] bool may_mint() const noexcept;
    [[nodiscard]] bool empty_block_wanted() const noexcept;
    [[nodiscard]] Hash take_rule_change(const types::ChainConfig& config,
                                        const chain::BlockMoment& moment);
    void mint();
    void drop_speculation();

    void take_offers();
    [[nodiscard]] txpool::PoolHead pool_head() const;
    [[nodiscard]] uint64_t now_ms() const { return parts_.clock.monotonic_ns() / 1'000'000; }

    LedgerOptions options_;
    Parts parts_;
    /// Of everybody who was a member at the applied entry or before: a block stays what it was when
    /// its sealer has left. Ids are never used twice.
    MemberKeys member_keys_;
    bool members_kept_ = false;  ///< The chain has a record of them.
    ordering::Leadership leadership_;
    bool term_started_ = false;  ///< An entry of our own term has been applied.
    bool mint_wanted_ =
        true;  ///< Something changed since the last attempt that found nothing to put in.
    uint64_t awaited_block_ = 0;                    ///< See await_block().
    std::optional<chain::RuleChange> rule_change_;  ///< See request_rule_change().
    Speculation speculation_;
    std::deque<ordering::Committed> backlog_;
    bool rejected_front_ = false;  ///< The ledger has halted because it rejects the first entry.
    std::vector<Hash> committed_;  ///< See take_committed().
    Offers offers_;
    BlockHints hints_;
    BlockPace pace_;
    uint64_t next_expiry_ns_ = 0;
    uint64_t retry_at_ns_ = 0;  ///< 0: nothing waits for a retry.
    LedgerStatus counters_;
};

}  // namespace otento::consensus
