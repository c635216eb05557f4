// The ledger thread: hosts consensus::Ledger, takes messages from RPC, p2p and the raft thread, and
// publishes what the ledger says about itself.
#pragma once

#include <cluster/consensus/ledger.hpp>
#include <common/base/inbox.hpp>
#include <server/runtime/relay_host.hpp>

#include <functional>
#include <thread>
#include <variant>

namespace otento::runtime {

class LedgerHost final : public ordering::OrdererEvents {
  public:
    /// @param relay    Hears what is accepted and committed; outlives this.
    /// @param applied  Called on the ledger thread with the log index the state stands for,
    /// whenever it moved.
    LedgerHost(consensus::LedgerOptions options, consensus::Ledger::Parts parts, RelayHost& relay,
               std::function<void(ordering::Index)> applied);
    ~LedgerHost() override;

    void start();
    /// Handles what is in the inbox, then ends the thread. Nothing is submitted afterwards.
    void stop();

    struct Submit {
        types::RecoveredPtr tx;
        /// Called later, on the ledger or the relay thread: see consensus::Relay::Done.
        txpool::SubmitDone done;
    };

    // From any thread.
    /// What comes together is journaled in one write.
    void submit(std::vector<Submit> transactions);
    /// Answers for a transaction that is not taken: with `refusal`, unless it is here from before.
    void refuse(const Hash& hash, txpool::Rejection refusal, txpool::SubmitDone done);
    /// Accepted by other members.
    void offered(std::vector<types::EncodedTransaction> transactions);
    /// A frame of hints for a block that is on its way.
    void hinted(Bytes frame);
    /// See consensus::Ledger::await_block.
    void await_block(uint64_t number);
    /// See consensus::Ledger::request_rule_change.
    void request_rule_change(const Hash& request) {
        post([this, request] { ledger_.request_rule_change(request); });
    }
    /// Runs `task` on the ledger thread, between two blocks. A full inbox drops the task.
    void post(std::function<void()> task) { (void)inbox_.try_push(Task{std::move(task)}); }
    [[nodiscard]] std::shared_ptr<const consensus::LedgerStatus> status() const {
        return status_.get();
    }

    // From the raft thread.
    void on_committed(std::vector<ordering::Committed> entries) override;
    void on_leadership(const ordering::Leadership& leadership) override;
    void on_proposal_refused(ordering::Payload block, ordering::ProposeError error) override;

  private:
    /// Behind the requests that came before it, one of which may have brought the same transaction.
    struct Refuse {
        Hash hash;
        txpool::Rejection refusal;
        txpool::SubmitDone done;
    };
    struct Offered {
        std::vector<types::EncodedTransaction> transactions;
    };
    struct Commit {
        std::vector<ordering::Committed> entries;
    };
    struct Awaited {
        uint64_t block = 0;
    };
    struct ProposalRefused {
        ordering::Payload block;
    };
    struct Task {
        std::function<void()> run;
    };
    using Message = std::variant<Submit, Refuse, Offered, Awaited, Commit, ordering::Leadership,
                                 ProposalRefused, Task>;

    void run();
    void handle(Message& message);
    void take(Submit& submit);
    /// Hands on what was taken in, and whatever else is due: blocks applied, minted.
    void run_ledger();
    void flush_accepted();
    void refuse_unwritten(const txpool::TxPool::Unflushed& why);

    Clock& clock_;
    RelayHost& relay_;
    consensus::Ledger ledger_;
    Inbox<Message> inbox_;
    Inbox<Bytes> hints_{consensus::BlockHints::FRAMES_MAX};  ///< Wake nobody: their blocks do.
    std::vector<RelayHost::Accepted> accepted_;              ///< Since the journal was written.
    std::vector<Refuse> refused_;                            ///< Likewise.
    bool told_unwritten_ = false;
    std::optional<txpool::Outcome> admits_;  ///< RelayHost::admits() of this round.
    std::function<void(ordering::Index)> applied_;
    ordering::Index reported_ = 0;
    Published<consensus::LedgerStatus> status_;
    std::thread thread_;
};

}  // namespace otento::runtime
