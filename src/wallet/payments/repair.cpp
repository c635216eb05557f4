#include <wallet/payments/repair.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/payments/index_store.hpp>
#include <wallet/payments/payment_rows.hpp>

#include <algorithm>
#include <map>
#include <set>

namespace otento::payments {
namespace {

using users::TREASURY_ID;

constexpr uint64_t FILLERS_AT_ONCE_MAX = 500;

/// The condition on `tx` skips a payment that another instance has signed again meanwhile.
constexpr std::string_view FINISH_CHECKED = R"(
    UPDATE payments SET state = $2, failure = $3, block = $4, log_index = $5, replay = 0
    WHERE tx = $1 AND state NOT IN ('done', 'failed'))";

constexpr std::string_view STORE_REISSUED = R"(
    UPDATE payments SET nonce = $2, raw = $3, tx = $4, signer = $5, failure = '', replay = 0
    WHERE id = $1)";

types::Transaction transaction_of(const PendingPayment& payment) {
    return types::decode_transaction(from_hex(payment.raw).value_or(Bytes{}))
        .value_or(types::Transaction{});
}

std::vector<sql::Value> finished_row(const CheckedPayment& one, const Message& failure) {
    const coin::Receipt receipt = one.state.receipt.value_or(coin::Receipt{});
    return {to_hex0x(one.payment.transaction), std::string(failure.empty() ? "done" : "failed"),
            failure.stored(), static_cast<int64_t>(receipt.block),
            static_cast<int64_t>(receipt.position)};
}

/// Marks the payments that a lost transaction has made as done, and returns the others.
Outcome<std::vector<const CheckedPayment*>> without_already_paid(
    sql::Database& database, std::span<const CheckedPayment> payments) {
    std::vector<ContractCall> calls;
    for (const CheckedPayment& one : payments) {
        calls.push_back({.sender = one.payment.sender, .data = transaction_of(one.payment).data});
    }
    TRY(const auto lost, find_lost_transactions(database, calls));
    std::vector<const CheckedPayment*> out;
    std::set<Bytes> adopted;
    for (size_t i = 0; i < payments.size(); ++i) {
        if (lost[i] && lost[i]->call.data == calls[i].data && adopted.insert(lost[i]->raw).second) {
            TRY_VOID(adopt_lost_transaction(database, payments[i].payment.id, *lost[i]));
        } else {
            out.push_back(&payments[i]);
        }
    }
    return out;
}

/// Signs pending payments again with the next nonces of the account `owner`. Call it in a
/// transaction.
Outcome<void> reissue_for_account(const PaymentServices& services, const std::string& owner,
                                  std::vector<const CheckedPayment*> payments) {
    sql::Database& database = services.database;
    TRY(const auto accounts, lock_accounts(database, {&owner, 1}));
    auto nonce = static_cast<uint64_t>(accounts[0].nonce);
    sql::Executions hashes;
    for (const CheckedPayment* one : payments) {
        if (one->payment.signer == owner) {
            nonce = std::max(nonce, one->state.next_nonce);
        }
        hashes.push_back({to_hex0x(one->payment.transaction)});
    }
    TRY(const auto current,
        database.run_each("SELECT state FROM payments WHERE tx = $1", std::move(hashes)));
    std::vector<custody::SignRequest> requests;
    for (size_t i = 0; i < current.size(); ++i) {
        if (!current[i].empty() && current[i][0].text() == to_string(Payment::State::sending)) {
            const types::Transaction old = transaction_of(payments[i]->payment);
            payments[requests.size()] = payments[i];
            requests.push_back({.owner = owner,
                                .stored_key = accounts[0].stored_key,
                                .nonce = nonce + requests.size(),
                                .gas = old.gas_limit,
                                .data = old.data});
        }
    }
    const auto raws = services.signer.sign_all(requests);
    const auto refused = std::ranges::find_if(raws, [](const auto& raw) { return !raw; });
    sql::Executions rows;
    for (size_t i = 0; i < raws.size(); ++i) {
        const CheckedPayment& one = *payments[i];
        if (refused == raws.end()) {
            rows.push_back({one.payment.id, static_cast<int64_t>(nonce++), to_hex0x(*raws[i]),
                            to_hex0x(crypto::keccak256(*raws[i])), owner});
        } else if (refused->error().forbidden) {
            TRY_VOID(database.run(FINISH_CHECKED, finished_row(one, refused->error().text)));
        } else {
            TRY_VOID(record_send_error(database, one.payment.id,
                                       msg::retry_signing({.cause = refused->error().text})));
        }
    }
    TRY_VOID(database.run_each(STORE_REISSUED, std::move(rows)));
    TRY_VOID(database.run("UPDATE people SET nonce = $2 WHERE id = $1",
                          {owner, static_cast<int64_t>(nonce)}));
    return {};
}

}  // namespace

Outcome<void> finish_succeeded(const PaymentServices& services,
                               std::span<const CheckedPayment> payments) {
    sql::Executions rows;
    std::map<uint64_t, Hash> blocks;
    for (const CheckedPayment& one : payments) {
        const coin::Receipt receipt = one.state.receipt.value_or(coin::Receipt{});
        blocks[receipt.block] = receipt.block_hash;
        rows.push_back(finished_row(one, ""));
    }
    if (rows.empty()) {
        return {};
    }
    return sql::transact(services.database, [&]() -> Outcome<void> {
        TRY_VOID(services.database.run_each(FINISH_CHECKED, std::move(rows)));
        for (const auto& [block, hash] : blocks) {
            TRY_VOID(store_checkpoint(services.database, {.block = block, .hash = hash}));
        }
        return {};
    });
}

Outcome<void> finish_reverted(const PaymentServices& services,
                              std::span<const CheckedPayment> payments) {
    TRY(const auto failed, without_already_paid(services.database, payments));
    if (failed.empty()) {
        return {};
    }
    std::vector<coin::Simulation> calls;
    for (const CheckedPayment* one : failed) {
        calls.push_back({.from = one->payment.sender,
                         .data = transaction_of(one->payment).data,
                         .block = one->state.receipt.value_or(coin::Receipt{}).block});
    }
    TRY(auto reasons,
        with_code(CHAIN_UNAVAILABLE, services.node.revert_data(services.coin.contract, calls)));
    if (std::ranges::any_of(reasons, &Bytes::empty)) {
        // The node may no longer have the state of that block.
        for (coin::Simulation& call : calls) {
            call.block.reset();
        }
        TRY(const auto latest,
            with_code(CHAIN_UNAVAILABLE, services.node.revert_data(services.coin.contract, calls)));
        for (size_t i = 0; i < reasons.size(); ++i) {
            reasons[i] = reasons[i].empty() ? latest[i] : reasons[i];
        }
    }
    sql::Executions rows;
    std::vector<const CheckedPayment*> uncovered;
    for (size_t i = 0; i < failed.size(); ++i) {
        // The simulation gives no reason if the mint allowance has been raised in the meantime.
        if (failed[i]->payment.signer == users::PAYROLL_KEY_ID &&
            (reasons[i].empty() || coin::is_unauthorized(reasons[i]))) {
            uncovered.push_back(failed[i]);
        } else {
            rows.push_back(finished_row(*failed[i],
                                        coin::describe_revert(reasons[i], services.coin.decimals)));
        }
    }
    return sql::transact(services.database, [&]() -> Outcome<void> {
        if (!uncovered.empty()) {
            TRY_VOID(reissue_for_account(services, TREASURY_ID, uncovered));
        }
        TRY_VOID(services.database.run_each(FINISH_CHECKED, std::move(rows)));
        return {};
    });
}

Outcome<void> reissue_displaced(const PaymentServices& services,
                                std::span<const CheckedPayment> payments) {
    TRY(const auto unpaid, without_already_paid(services.database, payments));
    std::map<std::string, std::vector<const CheckedPayment*>> by_owner;
    for (const CheckedPayment* one : unpaid) {
        by_owner[one->payment.signer].push_back(one);
    }
    for (const auto& account : by_owner) {
        TRY_VOID(sql::transact(services.database, [&] {
            return reissue_for_account(services, account.first, account.second);
        }));
    }
    return {};
}

Outcome<void> fill_nonce_gap(const PaymentServices& services, const CheckedPayment& first) {
    const PendingPayment& payment = first.payment;
    const bool is_treasury = payment.signer == TREASURY_ID;
    const uint64_t begin = first.state.next_nonce;
    const uint64_t end = std::min(payment.nonce, begin + FILLERS_AT_ONCE_MAX);
    // A user requests all payments that their key signs, so the index on `person` finds them.
    TRY(const auto held,
        services.database.run(
            std::string("SELECT 1 FROM payments WHERE signer = $1 AND nonce >= $2 AND nonce < $3 "
                        "AND state <> 'failed'") +
                (custody::is_company_key(payment.signer) ? "" : " AND person = $1") + " LIMIT 1",
            {payment.signer, static_cast<int64_t>(begin), static_cast<int64_t>(end)}));
    TRY(const auto keys,
        services.database.run("SELECT sealed_key FROM people WHERE id = $1", {payment.signer}));
    if (!held.empty() || keys.empty()) {
        return {};
    }
    std::vector<custody::SignRequest> requests;
    for (uint64_t nonce = begin; nonce < end; ++nonce) {
        // The transaction uses its nonce even if it reverts.
        requests.push_back({.owner = payment.signer,
                            .stored_key = keys[0].text(),
                            .nonce = nonce,
                            .gas = gas_limit_for(0),
                            .data = is_treasury ? coin::grant_allowances({}, {})
                                                : coin::transfer(payment.sender, {}, {})});
    }
    std::vector<std::string> raws;
    for (const auto& raw : services.signer.sign_all(requests)) {
        if (!raw) {
            return record_send_error(services.database, payment.id,
                                     msg::retry_nonce({.cause = raw.error().text}));
        }
        raws.push_back(to_hex0x(*raw));
    }
    TRY_VOID(with_code(CHAIN_UNAVAILABLE, services.node.send(raws)));
    return {};
}

}  // namespace otento::payments
