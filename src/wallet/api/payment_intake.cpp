#include <wallet/api/payment_intake.hpp>

#include <wallet/api/routes.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <thread>

namespace otento::api {
namespace {

/// The most requests in one database transaction.
constexpr size_t INTAKE_BATCH_MAX = 250;
/// A batch of at least BUSY_BATCH requests shows a high load. The next batch then starts no sooner
/// than BUSY_INTERVAL_MS after it, because larger batches need less processor time per payment.
constexpr size_t BUSY_BATCH = 4;
constexpr uint64_t BUSY_INTERVAL_MS = 8;
/// The interval while a payroll is being sent. A block for each single
/// payment would take about half of the processor time that the payroll needs.
constexpr uint64_t BULK_INTERVAL_MS = 100;
constexpr uint64_t INTAKE_IDLE_MS = 100;
/// How often a waiting request reads its payment from the database. A new payment is reported by
/// this instance's indexer or sender, so it waits longer for its first read.
constexpr uint64_t PAYMENT_POLL_MS = 250;
constexpr uint64_t FIRST_POLL_MS = 2'000;

using payments::Kind;
using payments::Payment;
using payments::UserOrder;

/// Returns one contract call for each caller, and the position of each caller's call.
std::pair<std::vector<Bytes>, std::unordered_map<Address, size_t>> calls_for(
    std::span<UserOrder* const> orders, Bytes (*call)(const Address&)) {
    std::vector<Bytes> calls;
    std::unordered_map<Address, size_t> positions;
    for (const UserOrder* order : orders) {
        if (positions.emplace(order->caller->address, calls.size()).second) {
            calls.push_back(call(order->caller->address));
        }
    }
    return {std::move(calls), std::move(positions)};
}

}  // namespace

Message waiting_reason(const payments::IndexStatus& index) {
    if (!index.problem.empty()) {
        return msg::retry_ledger({.cause = index.problem});
    }
    return index.behind ? msg::catching_up() : msg::not_in_block();
}

Outcome<void> PaymentIntake::check_capacity() {
    if (in_progress_ < PAYMENT_REQUESTS_MAX) {
        return {};
    }
    ++rejected_;
    return fail(WALLET_OVERLOADED, msg::overloaded());
}

Outcome<void> PaymentIntake::pay(users::User payer, payments::PaymentRequest transfer, Done done) {
    ASSERT(transfer.kind == Kind::transfer);
    return submit(
        {.caller = std::move(payer), .request = std::move(transfer), .done = std::move(done)});
}

Outcome<void> PaymentIntake::give_bonus(Bonus bonus, Done done, uint64_t wait_ms) {
    return submit({.caller = std::move(bonus.giver),
                   .request = {.kind = Kind::bonus,
                               .users = std::move(bonus.recipients),
                               .amount = bonus.amount,
                               .category = std::move(bonus.category),
                               .note = std::move(bonus.message),
                               .idempotency_key = std::move(bonus.idempotency_key)},
                   .post = std::move(bonus.post),
                   .fails_in_ledger = bonus.fails_in_ledger,
                   .done = std::move(done),
                   .wait_ms = wait_ms});
}

Outcome<void> PaymentIntake::submit(Incoming incoming) {
    TRY_VOID(check_capacity());
    ++in_progress_;
    if (queued_) {
        queue_.push_always(std::move(incoming));
    } else {
        store_all({&incoming, 1});
    }
    return {};
}

void PaymentIntake::store_queued() {
    const std::vector<Incoming> all = queue_.wait_for(std::chrono::milliseconds(INTAKE_IDLE_MS));
    const uint64_t began_ms = store::now_ms();
    for (size_t first = 0; first < all.size(); first += INTAKE_BATCH_MAX) {
        store_all(std::span(all).subspan(first, std::min(all.size() - first, INTAKE_BATCH_MAX)));
    }
    const bool during_bulk = context_.outbox.is_sending_bulk();
    const uint64_t interval_ms = during_bulk                ? BULK_INTERVAL_MS
                                 : all.size() >= BUSY_BATCH ? BUSY_INTERVAL_MS
                                                            : 0;
    if (const uint64_t spent_ms = store::now_ms() - began_ms;
        !all.empty() && spent_ms < interval_ms) {
        std::this_thread::sleep_for(std::chrono::milliseconds(interval_ms - spent_ms));
    }
}

void PaymentIntake::finish(const Done& done, const Outcome<payments::Accepted>& result) {
    --in_progress_;
    done(result);
}

void PaymentIntake::finish_or_wait(Waiter waiter, uint64_t now_ms) {
    const std::vector<Payment>& all = waiter.accepted.payments;
    const auto pending = std::ranges::find(all, Payment::State::sending, &Payment::state);
    if (pending == all.end() || now_ms >= waiter.deadline_ms) {
        finish(waiter.done, std::move(waiter.accepted));
        return;
    }
    const Hash transaction = pending->transaction;
    waiters_.with([&](auto& waiters) { waiters.emplace(transaction, std::move(waiter)); });
}

void PaymentIntake::add_balances(std::span<UserOrder* const> orders,
                                 const payments::IndexStatus& index) {
    const auto [calls, positions] = calls_for(orders, coin::balance_of);
    const auto balances =
        index.hanging ? fail(CHAIN_UNAVAILABLE, index.problem) : context_.call_coin(calls);
    for (UserOrder* order : orders) {
        if (balances) {
            order->balance = (*balances)[positions.at(order->caller->address)];
        } else {
            order->unavailable = balances.error();
        }
    }
}

// At the index's last block, each bonus that the allowance does not reflect is pending or in a
// later block. At the latest block, one that is not confirmed yet can count twice, but none is
// missed.
void PaymentIntake::add_allowances(std::span<UserOrder* const> orders,
                                   const payments::IndexStatus& index, Source source) {
    const auto [calls, positions] = calls_for(orders, coin::bonus_allowance);
    if (calls.empty()) {
        return;
    }
    const uint64_t block = std::max(index.indexed, context_.coin.first_block);
    const auto amounts =
        index.hanging ? Err(index.problem) : context_.with_node([&](coin::NodeClient& node) {
            auto out = node.call(context_.coin.contract, calls,
                                 source == Source::index ? std::optional(block) : std::nullopt);
            // A node may lack the state of that block.
            return out || !node.responding() ? out : node.call(context_.coin.contract, calls);
        });
    for (UserOrder* order : orders) {
        if (amounts) {
            order->allowance = {(*amounts)[positions.at(order->caller->address)], block};
        } else if (order->request->users.size() > 1) {
            // The contract could accept only some of the bonuses.
            order->unavailable.emplace(CHAIN_UNAVAILABLE, amounts.error());
        }
    }
}

void PaymentIntake::store_all(std::span<const Incoming> batch) {
    if (const auto rest = store(batch, Source::index); !rest.empty()) {
        store(rest, Source::latest_block);
    }
}

std::vector<PaymentIntake::Incoming> PaymentIntake::store(std::span<const Incoming> batch,
                                                          Source source) {
    const payments::IndexStatus index = context_.outbox.status();
    // A server that has not read the ledger yet does not know how far behind it is.
    const bool catching_up =
        index.recovering && (index.blocks_behind() != 0 || (queued_ && index.head == 0));
    std::vector<UserOrder> orders;
    for (const Incoming& one : batch) {
        orders.push_back(
            {{.caller = &one.caller, .request = &one.request, .catching_up = catching_up},
             one.post ? &*one.post : nullptr});
    }
    std::vector<UserOrder*> transfers;
    std::vector<UserOrder*> bonuses;
    for (size_t i = 0; i < batch.size(); ++i) {
        if (!batch[i].fails_in_ledger) {
            (batch[i].request.kind == Kind::transfer ? transfers : bonuses).push_back(&orders[i]);
        }
    }
    if (index.behind || source == Source::latest_block) {
        add_balances(transfers, index);
    }
    add_allowances(bonuses, index, source);
    auto results = [&]() -> Outcome<std::vector<Outcome<payments::Accepted>>> {
        TRY(const auto lease, context_.database_pool.acquire());
        return payments::accept_orders(*lease, context_.signer(), context_.coin, orders);
    }();
    std::vector<Incoming> unfunded;
    payments::SenderWork work;
    const uint64_t now = store::now_ms();
    for (size_t i = 0; i < batch.size(); ++i) {
        Outcome<payments::Accepted> result =
            results ? std::move((*results)[i]) : Err(results.error());
        if (result) {
            const uint64_t next_poll_ms = result->fresh.empty() ? now : now + FIRST_POLL_MS;
            std::ranges::move(std::exchange(result->fresh, {}), std::back_inserter(work.fresh));
            finish_or_wait(
                {*std::move(result), batch[i].done, now + batch[i].wait_ms, next_poll_ms}, now);
        } else if (source == Source::index && !orders[i].balance &&
                   (result.error().code == INSUFFICIENT_FUNDS ||
                    result.error().code == ALLOWANCE_EXCEEDED)) {
            unfunded.emplace_back(batch[i]).first_error = result.error();
        } else if (batch[i].first_error && result.error().code == ALLOWANCE_EXCEEDED) {
            // Only the index's block gives the exact amount that is left.
            finish(batch[i].done, Err(*batch[i].first_error));
        } else {
            finish(batch[i].done, result);
        }
    }
    if (!work.fresh.empty()) {
        context_.outbox.notify_sender(std::move(work));
    }
    return unfunded;
}

void PaymentIntake::confirm(const payments::LedgerChanges& changes) {
    std::vector<Waiter> ready;
    waiters_.with([&](auto& waiters) {
        for (const auto& [transaction, block] : changes.confirmed) {
            while (auto node = waiters.extract(transaction)) {
                ready.push_back(std::move(node.mapped()));
            }
        }
    });
    for (Waiter& waiter : ready) {
        for (Payment& payment : waiter.accepted.payments) {
            if (const auto found = changes.confirmed.find(payment.transaction);
                found != changes.confirmed.end()) {
                payment.state = Payment::State::done;
                payment.block = found->second;
                payment.failure = {};
            }
        }
        finish_or_wait(std::move(waiter), 0);
    }
}

void PaymentIntake::mark_changed(const std::vector<Hash>& transactions) {
    waiters_.with([&](auto& waiters) {
        for (const Hash& transaction : transactions) {
            for (auto [next, end] = waiters.equal_range(transaction); next != end; ++next) {
                next->second.next_poll_ms = 0;
            }
        }
    });
}

void PaymentIntake::poll(sql::Database& database) {
    const uint64_t now = store::now_ms();
    std::vector<Waiter> due;
    waiters_.with([&](auto& waiters) {
        for (auto next = waiters.begin(); next != waiters.end();) {
            if (const auto waiter = next++; waiter->second.next_poll_ms <= now) {
                due.push_back(std::move(waiters.extract(waiter).mapped()));
            }
        }
    });
    // After a database error, the other requests do not wait for the database in turn.
    bool is_readable = true;
    for (Waiter& waiter : due) {
        for (Payment& payment : waiter.accepted.payments) {
            if (is_readable && payment.state == Payment::State::sending) {
                const auto current = payments::find_payment(database, payment.id);
                is_readable = current.has_value();
                payment = current && *current ? **current : payment;
            }
        }
        waiter.next_poll_ms = now + PAYMENT_POLL_MS;
        finish_or_wait(std::move(waiter), now);
    }
}

}  // namespace otento::api
