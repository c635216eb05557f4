#include <wallet/payments/sender.hpp>

#include <common/base/hex.hpp>

#include <algorithm>
#include <map>
#include <set>

namespace otento::payments {
namespace {

using users::TREASURY_ID;

constexpr uint64_t SCAN_INTERVAL_MS = 250;
/// The time before a sent transaction is checked. It doubles with each check, up to four times.
constexpr uint64_t CHECK_AFTER_MS = 1'000;
/// The time before a transaction is checked again whose outcome depends on the index.
constexpr uint64_t INDEX_WAIT_MS = 200;
/// The weight that one account may have in a node's pool, and that one step sends for it.
constexpr size_t WINDOW_WEIGHT = 1'000;
constexpr size_t STEP_WEIGHT = 500;
constexpr size_t GRANT_WEIGHT = 25;
/// The most payments that one step sends, and the most that it checks.
constexpr size_t STEP_PAYMENTS_MAX = 1'000;
/// The number of the company's payments in one step that shows a bulk operation.
constexpr int64_t BULK_PAYMENTS_MIN = 50;
/// The number of checks after which other accounts stop waiting for a payment that is sent again
/// after a ledger restore.
constexpr unsigned REPLAY_CHECKS_MAX = 7;

constexpr std::string_view LIST_PENDING = R"(
    SELECT id, tx, signer, receiver, kind FROM payments WHERE state = 'sending' AND signer > $1
    ORDER BY signer, nonce LIMIT $2)";
constexpr std::string_view LIST_REPLAYS = R"(
    SELECT id, tx, signer, receiver, kind FROM payments WHERE state = 'sending' AND replay > 0
    ORDER BY replay DESC, block, log_index, created_ms, nonce LIMIT $1)";

template <typename Listed>
Listed listed_from(const sql::Row& row) {
    return {.id = row.text("id"),
            .transaction = row.hash("tx"),
            .signer = row.text("signer"),
            .receiver = row.text("receiver"),
            .weight = row.text("kind") == to_string(Kind::grant) ? GRANT_WEIGHT : 1};
}

}  // namespace

void Sender::wait() {
    const uint64_t pause_ms =
        std::min(next_scan_ms_ - std::min(next_scan_ms_, now_ms()), SCAN_INTERVAL_MS);
    take_work(outbox_.to_sender.wait_for(std::chrono::milliseconds(pause_ms)));
}

void Sender::take_work(std::vector<SenderWork> all) {
    for (SenderWork& work : all) {
        std::ranges::move(work.fresh, std::back_inserter(fresh_));
        for (const Hash& hash : work.recheck) {
            if (const auto found = tracked_.find(hash); found != tracked_.end()) {
                found->second.due_ms = 0;
            }
        }
        next_scan_ms_ = work.scan ? 0 : next_scan_ms_;
    }
}

Outcome<std::vector<Hash>> Sender::step() {
    take_work(outbox_.to_sender.drain());
    const std::vector<PendingPayment> fresh = std::exchange(fresh_, {});
    // The second condition covers a system clock that was set back.
    const bool scan_due = now_ms() >= next_scan_ms_ || now_ms() + SCAN_INTERVAL_MS < next_scan_ms_;
    if (scan_due) {
        next_scan_ms_ = now_ms() + SCAN_INTERVAL_MS;
    }
    if (!outbox_.status().verified) {
        // The nodes may have lost their pools, and the index may reopen payments.
        tracked_.clear();
        replaying_ = true;
        return std::vector<Hash>{};
    }
    if (!replaying_) {
        TRY_VOID(send(fresh, true));
    }
    return scan_due || replaying_ ? scan() : std::vector<Hash>{};
}

Outcome<std::vector<Sender::Listed>> Sender::list_payments() {
    std::vector<Listed> out;
    for (std::string after;;) {
        TRY(const auto rows, services_.database.run(LIST_PENDING, {after, int64_t{WINDOW_WEIGHT}}));
        const bool full = rows.size() == WINDOW_WEIGHT;
        // The next page starts with the account that this one cuts off, unless it fills the page.
        const std::string cut = full && rows.front().text("signer") != rows.back().text("signer")
                                    ? rows.back().text("signer")
                                    : "";
        size_t weight = 0;
        for (const sql::Row& row : rows) {
            auto one = listed_from<Listed>(row);
            if (one.signer == cut) {
                break;
            }
            one.lowest = std::exchange(after, one.signer) != one.signer;
            weight = (one.lowest ? 0 : weight) + one.weight;
            if (weight <= WINDOW_WEIGHT) {
                out.push_back(std::move(one));
            }
        }
        if (!full) {
            return out;
        }
    }
}

Outcome<std::vector<Sender::Listed>> Sender::list_replays() {
    TRY(const auto rows, services_.database.run(LIST_REPLAYS, {int64_t{STEP_WEIGHT}}));
    std::vector<Listed> out;
    std::set<std::string> signers;
    std::set<std::string> receivers;
    for (const sql::Row& row : rows) {
        auto one = listed_from<Listed>(row);
        // A payment may spend coins that an earlier one brings, and the treasury's operations can
        // affect any payment. A node keeps the order only within one account.
        const bool is_treasury = one.signer == TREASURY_ID;
        if (!out.empty() &&
            (is_treasury != (out[0].signer == TREASURY_ID) || receivers.contains(one.signer))) {
            break;
        }
        one.lowest = signers.insert(one.signer).second;
        receivers.insert(one.receiver);
        out.push_back(std::move(one));
    }
    return out;
}

Outcome<std::vector<Hash>> Sender::scan() {
    TRY(std::vector<Listed> listed, list_replays());
    replaying_ = !listed.empty();
    if (!replaying_) {
        TRY(listed, list_payments());
    }
    ++scans_;
    std::vector<const Listed*> unsent;
    std::vector<const Listed*> due;
    std::map<std::string_view, size_t> weights;
    const uint64_t now = now_ms();
    for (const Listed& one : listed) {
        const auto found = tracked_.find(one.transaction);
        if (found != tracked_.end()) {
            found->second.scan = scans_;
            if (found->second.due_ms > now) {
                continue;
            }
        }
        std::vector<const Listed*>& list = found == tracked_.end() ? unsent : due;
        if ((weights[one.signer] += one.weight) <= STEP_WEIGHT && list.size() < STEP_PAYMENTS_MAX) {
            list.push_back(&one);
        } else {
            next_scan_ms_ = 0;
        }
    }
    std::vector<Hash> gone;
    std::erase_if(tracked_, [&](const auto& entry) {
        if (entry.second.scan != scans_) {
            gone.push_back(entry.first);
        }
        return entry.second.scan != scans_;
    });
    if (std::ranges::count_if(unsent, custody::is_company_key, &Listed::signer) >=
        BULK_PAYMENTS_MIN) {
        outbox_.bulk_sent_ms = now;
    }
    TRY(const auto payments, load(unsent));
    TRY_VOID(send(payments, true));
    TRY_VOID(check(due));
    return gone;
}

Outcome<std::vector<PendingPayment>> Sender::load(const std::vector<const Listed*>& listed) {
    constexpr std::string_view SELECT = R"(
        SELECT p.raw, p.nonce, u.address, p.state FROM payments p JOIN people u ON u.id = p.signer
        WHERE p.tx = $1)";
    sql::Executions hashes;
    for (const Listed* one : listed) {
        hashes.push_back({to_hex0x(one->transaction)});
    }
    TRY(const auto found, services_.database.run_each(SELECT, std::move(hashes)));
    std::vector<PendingPayment> out;
    for (size_t i = 0; i < listed.size(); ++i) {
        if (!found[i].empty() && found[i][0].text("state") == to_string(Payment::State::sending)) {
            const sql::Row& row = found[i][0];
            out.push_back({.id = listed[i]->id,
                           .raw = row.text("raw"),
                           .transaction = listed[i]->transaction,
                           .signer = listed[i]->signer,
                           .sender = row.address("address"),
                           .nonce = row.natural("nonce")});
        }
    }
    return out;
}

Outcome<void> Sender::send(const std::vector<PendingPayment>& payments, bool first_time) {
    std::vector<std::string> raws;
    std::ranges::transform(payments, std::back_inserter(raws), &PendingPayment::raw);
    TRY(const auto rejections, with_code(CHAIN_UNAVAILABLE, services_.node.send(raws)));
    SentBatch batch;
    sql::Executions errors;
    for (size_t i = 0; i < payments.size(); ++i) {
        Tracked& tracked = tracked_[payments[i].transaction];
        tracked.due_ms = now_ms() + (CHECK_AFTER_MS << std::min(tracked.checks, 2u));
        if (rejections[i].empty()) {
            batch.last_raw = std::move(raws[i]);
            batch.transactions.insert(payments[i].transaction);
            batch.has_successors =
                batch.has_successors || replaying_ || custody::is_company_key(payments[i].signer);
        } else if (first_time &&
                   coin::classify_send_error(rejections[i]) == coin::SendError::nonce_too_low) {
            // Only a receipt shows whether it was this transaction that used the nonce.
            tracked.due_ms = 0;
            next_scan_ms_ = 0;
        } else {
            // A rejection is not final: the node may accept the same signed bytes later.
            errors.push_back(
                {payments[i].id, msg::retry_rejected({.cause = rejections[i]}).stored()});
        }
    }
    if (first_time && !batch.transactions.empty()) {
        outbox_.notify_indexer(std::move(batch));
    }
    return record_send_errors(services_.database, std::move(errors));
}

Outcome<void> Sender::check(const std::vector<const Listed*>& listed) {
    TRY(auto payments, load(listed));
    std::vector<coin::SentTransaction> sent;
    for (const PendingPayment& payment : payments) {
        sent.push_back(
            {.sender = payment.sender, .hash = payment.transaction, .nonce = payment.nonce});
        tracked_[payment.transaction].due_ms = now_ms() + INDEX_WAIT_MS;
    }
    TRY(const auto states, with_code(CHAIN_UNAVAILABLE, services_.node.transaction_states(sent)));
    const IndexStatus index = outbox_.status();
    std::vector<CheckedPayment> succeeded;
    std::vector<CheckedPayment> reverted;
    std::vector<CheckedPayment> displaced;
    std::vector<PendingPayment> unmined;
    for (size_t i = 0; i < payments.size() && index.verified; ++i) {
        CheckedPayment one{.payment = std::move(payments[i]), .state = states[i]};
        const auto& receipt = states[i].receipt;
        if (!receipt && one.state.next_nonce <= one.payment.nonce) {
            const auto is_lowest = [&](const Listed* other) {
                return other->lowest && other->id == one.payment.id;
            };
            if (one.state.next_nonce < one.payment.nonce && one.state.head >= index.indexed &&
                std::ranges::any_of(listed, is_lowest)) {
                TRY_VOID(fill_nonce_gap(services_, one));
            }
            if (++tracked_[one.payment.transaction].checks >= REPLAY_CHECKS_MAX && replaying_) {
                TRY_VOID(services_.database.run(
                    "UPDATE payments SET replay = 0 WHERE state = 'sending' AND signer = $1",
                    {one.payment.signer}));
            }
            unmined.push_back(std::move(one.payment));
        } else if (receipt && receipt->succeeded &&
                   (index.behind || receipt->block <= index.indexed)) {
            succeeded.push_back(std::move(one));
        } else if ((receipt ? receipt->block : displaced_at(one)) > index.indexed) {
            // Only the index shows whether an earlier transaction has made this payment.
            outbox_.notify_indexer({});
        } else {
            (receipt ? reverted : displaced).push_back(std::move(one));
        }
    }
    TRY_VOID(finish_succeeded(services_, succeeded));
    TRY_VOID(finish_reverted(services_, reverted));
    TRY_VOID(reissue_displaced(services_, displaced));
    if (!succeeded.empty() || !reverted.empty() || !displaced.empty()) {
        next_scan_ms_ = 0;
    }
    return send(unmined, false);
}

uint64_t Sender::displaced_at(const CheckedPayment& one) {
    // The first observation is kept, because the index may never reach a head that keeps moving.
    uint64_t& block = tracked_[one.payment.transaction].displaced_at;
    block = block == 0 ? one.state.head : block;
    return block;
}

}  // namespace otento::payments
