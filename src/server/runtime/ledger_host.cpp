#include <server/runtime/ledger_host.hpp>

#include <common/base/logger.hpp>
#include <common/base/overloaded.hpp>
#include <server/runtime/deadline.hpp>

namespace otento::runtime {
namespace {

constexpr size_t LEDGER_INBOX_CAPACITY = 20'000;
constexpr size_t OFFERED_WAITING_MAX = 1'000;  // Batches of other members; they send again.
constexpr size_t HINTS_BYTES_MAX = 2 << 20;    // Enough for the largest block.
constexpr uint64_t INTAKE_NS = 20'000'000;     // Between two looks at what else is due.

}  // namespace

LedgerHost::LedgerHost(consensus::LedgerOptions options, consensus::Ledger::Parts parts,
                       RelayHost& relay, std::function<void(ordering::Index)> applied)
    : clock_(parts.clock),
      relay_(relay),
      ledger_(std::move(options), std::move(parts)),
      inbox_(LEDGER_INBOX_CAPACITY),
      applied_(std::move(applied)) {
    status_.set(std::make_shared<const consensus::LedgerStatus>(ledger_.status()));
}

LedgerHost::~LedgerHost() {
    stop();
}

void LedgerHost::start() {
    thread_ = std::thread([this] { run(); });
}

void LedgerHost::stop() {
    inbox_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void LedgerHost::submit(std::vector<Submit> transactions) {
    std::vector<Message> messages(std::make_move_iterator(transactions.begin()),
                                  std::make_move_iterator(transactions.end()));
    for (size_t i = inbox_.try_push_many(messages); i < messages.size(); ++i) {
        auto& submit = std::get<Submit>(messages[i]);
        refuse(submit.tx->hash, txpool::PoolError::pool_full, std::move(submit.done));
    }
}

void LedgerHost::refuse(const Hash& hash, txpool::Rejection refusal, txpool::SubmitDone done) {
    if (inbox_.closed()) {
        done(Err(txpool::Closed{.why = txpool::Closed::Why::shutting_down}));
        return;
    }
    // As many as there are requests: the connections bound them.
    inbox_.push_always(
        Refuse{.hash = hash, .refusal = std::move(refusal), .done = std::move(done)});
}

void LedgerHost::offered(std::vector<types::EncodedTransaction> transactions) {
    if (inbox_.size() < OFFERED_WAITING_MAX) {
        (void)inbox_.try_push(Offered{.transactions = std::move(transactions)});
    }
}

void LedgerHost::hinted(Bytes frame) {
    if (frame.size() <= HINTS_BYTES_MAX) {
        (void)hints_.try_push(std::move(frame));
    }
}

void LedgerHost::await_block(uint64_t number) {
    (void)inbox_.try_push(Awaited{.block = number});  // Asked for again in a second.
}

void LedgerHost::on_committed(std::vector<ordering::Committed> entries) {
    inbox_.push_always(Commit{.entries = std::move(entries)});
}

void LedgerHost::on_leadership(const ordering::Leadership& leadership) {
    relay_.on_leadership(leadership);
    inbox_.push_always(leadership);
}

void LedgerHost::on_proposal_refused(ordering::Payload block, ordering::ProposeError) {
    inbox_.push_always(ProposalRefused{.block = std::move(block)});
}

void LedgerHost::run() {
    bool open = true;
    while (open) {
        std::vector<Message> messages =
            inbox_.wait_until(to_time_point(ledger_.next_deadline_ns()));
        open = !inbox_.closed() || !messages.empty();
        // Whatever came while the last batch was handled is the next one. Without a break in it, a
        // node that is offered more than it can take in would handle ever longer batches and hardly
        // mint.
        uint64_t began_ns = clock_.monotonic_ns();
        for (Message& message : messages) {
            handle(message);
            if (clock_.monotonic_ns() - began_ns > INTAKE_NS) {
                run_ledger();
                began_ns = clock_.monotonic_ns();
            }
        }
        run_ledger();
    }
}

void LedgerHost::run_ledger() {
    flush_accepted();
    for (const Bytes& frame : hints_.drain()) {
        if (auto hints = consensus::decode_hints(frame)) {
            ledger_.on_hints(*std::move(hints));
        }
    }
    ledger_.run();
    if (std::vector<Hash> committed = ledger_.take_committed(); !committed.empty()) {
        relay_.committed(std::move(committed));
    }
    auto status = std::make_shared<consensus::LedgerStatus>(ledger_.status());
    const ordering::Index applied = status->applied_index;
    status_.set(std::move(status));
    if (applied != reported_) {
        reported_ = applied;
        applied_(applied);
        ledger_.tidy_up();
    }
}

void LedgerHost::handle(Message& message) {
    std::visit(
        Overloaded{
            [this](Submit& submit) { take(submit); },
            [this](Refuse& refuse) { refused_.push_back(std::move(refuse)); },
            [this](const Offered& offered) { ledger_.on_offered(offered.transactions); },
            [this](const Awaited& awaited) { ledger_.await_block(awaited.block); },
            [this](Commit& commit) { ledger_.on_committed(std::move(commit.entries)); },
            [this](const ordering::Leadership& now) { ledger_.on_leadership(now); },
            [this](const ProposalRefused& refused) { ledger_.on_proposal_refused(refused.block); },
            [](const Task& task) { task.run(); },
        },
        message);
}

void LedgerHost::take(Submit& submit) {
    if (!admits_) {
        admits_ = relay_.admits();
    }
    txpool::Outcome taken = ledger_.knows(submit.tx->hash) ? txpool::Outcome() : *admits_;
    if (taken) {
        taken = ledger_.submit(submit.tx);
    }
    const bool again =
        !taken && taken.error() == txpool::Rejection(txpool::PoolError::already_known);
    if (taken || again) {
        accepted_.push_back({.tx = *submit.tx, .again = again, .done = std::move(submit.done)});
    } else {
        refused_.push_back({.hash = submit.tx->hash,
                            .refusal = std::move(taken).error(),
                            .done = std::move(submit.done)});
    }
}

/// Nobody hears of a transaction, neither the client nor another member, before it is in the
/// journal.
void LedgerHost::flush_accepted() {
    admits_.reset();
    const auto flushed = ledger_.flush_accepted();
    if (!flushed) {
        refuse_unwritten(flushed.error());
    } else if (!accepted_.empty()) {
        told_unwritten_ = false;
    }
    if (!accepted_.empty()) {
        relay_.accept(std::exchange(accepted_, {}));
    }
    for (Refuse& refused : std::exchange(refused_, {})) {
        relay_.refuse(refused.hash, std::move(refused.refusal), std::move(refused.done));
    }
}

void LedgerHost::refuse_unwritten(const txpool::TxPool::Unflushed& why) {
    if (!std::exchange(told_unwritten_, true)) {
        logger::error(
            "ledger",
            "rejecting new transactions because the transaction journal cannot be written: {}",
            why.error.text);
    }
    std::erase_if(accepted_, [&](RelayHost::Accepted& accepted) {
        if (ledger_.knows(accepted.tx.hash)) {
            return false;  // It was here before.
        }
        if (!why.in_doubt) {
            refused_.push_back(
                {.hash = accepted.tx.hash,
                 .refusal = txpool::Closed{.why = txpool::Closed::Why::unwritable,
                                           .detail = std::string(to_string(why.error.code))},
                 .done = std::move(accepted.done)});
        }
        return true;
    });
}

}  // namespace otento::runtime
