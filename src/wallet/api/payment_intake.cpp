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

}  // namespace

std::string waiting_reason(const payments::IndexStatus& index) {
    if (!index.problem.empty()) {
        return msg::retry_ledger({.cause = index.problem});
    }
    return index.behind ? msg::catching_up()
                        : msg::not_in_block();
}

net::HttpResponse payment_response(const Context& context, const payments::Payment& payment) {
    const bool pending = payment.state == payments::Payment::State::sending;
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(payment.id);
    out.key("kind").string(to_string(payment.kind));
    out.key("to").string(payment.receiver);
    out.key("amount").string(money::format_amount(payment.amount, context.coin.decimals));
    out.key("category").string(payment.category);
    out.key("message").string(payment.note);
    out.key("state").string(to_string(payment.state));
    out.key("failure").string(pending && payment.failure.empty()
                                  ? waiting_reason(context.outbox.status())
                                  : payment.failure);
    out.key("transaction").data(payment.transaction);
    out.key("block").number(payment.block);
    out.key("atMs").number(payment.created_ms);
    net::HttpResponse response = json(out.end_object().take());
    response.status = pending ? 202 : 200;
    return response;
}

Outcome<void> PaymentIntake::check_capacity() {
    if (in_progress_ < PAYMENT_REQUESTS_MAX) {
        return {};
    }
    ++rejected_;
    return fail(WALLET_OVERLOADED, msg::overloaded());
}

Outcome<void> PaymentIntake::submit(IncomingPayment incoming) {
    TRY_VOID(check_capacity());
    ++in_progress_;
    if (queued_) {
        queue_.push_always(std::move(incoming));
    } else {
        store({&incoming, 1});
    }
    return {};
}

void PaymentIntake::store_queued() {
    const std::vector<IncomingPayment> all =
        queue_.wait_for(std::chrono::milliseconds(INTAKE_IDLE_MS));
    const uint64_t began_ms = payments::now_ms();
    for (size_t first = 0; first < all.size(); first += INTAKE_BATCH_MAX) {
        store(std::span(all).subspan(first, std::min(all.size() - first, INTAKE_BATCH_MAX)));
    }
    const bool during_bulk = context_.outbox.is_sending_bulk();
    const uint64_t interval_ms = during_bulk                ? BULK_INTERVAL_MS
                                 : all.size() >= BUSY_BATCH ? BUSY_INTERVAL_MS
                                                            : 0;
    if (const uint64_t spent_ms = payments::now_ms() - began_ms;
        !all.empty() && spent_ms < interval_ms) {
        std::this_thread::sleep_for(std::chrono::milliseconds(interval_ms - spent_ms));
    }
}

void PaymentIntake::finish(const net::HttpRespond& respond, net::HttpResponse response) {
    --in_progress_;
    respond(std::move(response));
}

std::vector<payments::PaymentOrder> PaymentIntake::orders_for(
    std::span<const IncomingPayment> batch) {
    std::unordered_map<Address, size_t> payers;
    std::vector<Bytes> calls;
    for (const IncomingPayment& one : batch) {
        if (one.request.kind == payments::Kind::transfer &&
            payers.emplace(one.caller.address, calls.size()).second) {
            calls.push_back(coin::balance_of(one.caller.address));
        }
    }
    const payments::IndexStatus index = context_.outbox.status();
    const auto balances = context_.with_node(
        [&](coin::NodeClient& node) -> Result<std::vector<uint256>, std::string> {
            if (index.hanging) {
                return Err(std::string(index.problem));
            }
            return node.call(context_.coin.contract, calls);
        });
    // A server that has not read the ledger yet does not know how far behind it is.
    const bool catching_up =
        index.recovering && (index.blocks_behind() != 0 || (queued_ && index.head == 0));
    std::vector<payments::PaymentOrder> out;
    for (const IncomingPayment& one : batch) {
        payments::PaymentOrder order{
            .caller = &one.caller, .request = &one.request, .catching_up = catching_up};
        if (one.request.kind == payments::Kind::transfer && balances) {
            order.balance = (*balances)[payers[one.caller.address]];
        } else if (one.request.kind == payments::Kind::transfer) {
            order.unavailable.emplace(CHAIN_UNAVAILABLE, balances.error());
        }
        out.push_back(std::move(order));
    }
    return out;
}

void PaymentIntake::store(std::span<const IncomingPayment> batch) {
    if (context_.outbox.status().behind) {
        store_orders(batch, orders_for(batch));
        return;
    }
    std::vector<payments::PaymentOrder> orders;
    for (const IncomingPayment& one : batch) {
        orders.push_back({.caller = &one.caller, .request = &one.request});
    }
    if (const auto rest = store_orders(batch, orders); !rest.empty()) {
        store_orders(rest, orders_for(rest));
    }
}

std::vector<IncomingPayment> PaymentIntake::store_orders(
    std::span<const IncomingPayment> batch, const std::vector<payments::PaymentOrder>& orders) {
    std::vector<IncomingPayment> unfunded;
    auto results =
        [&]() -> Outcome<std::vector<Outcome<payments::CreatedPayment>>> {
        TRY(const auto lease, context_.database_pool.acquire());
        return payments::create_payments(*lease, context_.signer(), context_.coin, orders);
    }();
    payments::SenderWork work;
    const uint64_t now = payments::now_ms();
    for (size_t i = 0; i < batch.size(); ++i) {
        if (results && !(*results)[i] && !orders[i].balance &&
            (*results)[i].error().code == INSUFFICIENT_FUNDS) {
            unfunded.push_back(batch[i]);
            continue;
        }
        if (!results || !(*results)[i]) {
            finish(batch[i].respond,
                   error_response(results ? (*results)[i].error() : results.error()));
            continue;
        }
        auto& [payment, raw] = *(*results)[i];
        if (payment.state != payments::Payment::State::sending) {
            finish(batch[i].respond, payment_response(context_, payment));
            continue;
        }
        Waiter waiter{.payment = payment,
                      .respond = batch[i].respond,
                      .deadline_ms = now + PAYMENT_WAIT_MS,
                      .next_poll_ms = raw.empty() ? now : now + FIRST_POLL_MS};
        waiters_.with([&](auto& waiters) { waiters.emplace(waiter.payment.transaction, waiter); });
        if (!raw.empty()) {
            work.fresh.push_back({.id = payment.id,
                                  .raw = std::move(raw),
                                  .transaction = payment.transaction,
                                  .signer = payment.user});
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
                ready.back().payment.block = block;
            }
        }
    });
    for (Waiter& waiter : ready) {
        waiter.payment.state = payments::Payment::State::done;
        waiter.payment.failure.clear();
        finish(waiter.respond, payment_response(context_, waiter.payment));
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
    const uint64_t now = payments::now_ms();
    std::vector<Waiter> due;
    waiters_.with([&](auto& waiters) {
        for (auto next = waiters.begin(); next != waiters.end();) {
            if (const auto waiter = next++; waiter->second.next_poll_ms <= now) {
                due.push_back(std::move(waiters.extract(waiter).mapped()));
            }
        }
    });
    Outcome<std::optional<payments::Payment>> current =
        std::optional<payments::Payment>{};
    for (Waiter& waiter : due) {
        // After a database error, the other requests do not wait for the database in turn.
        if (current) {
            current = payments::find_payment(database, waiter.payment.id);
        }
        if (current && *current) {
            waiter.payment = **current;
        }
        if (waiter.payment.state != payments::Payment::State::sending ||
            now >= waiter.deadline_ms) {
            finish(waiter.respond, payment_response(context_, waiter.payment));
        } else {
            waiter.next_poll_ms = now + PAYMENT_POLL_MS;
            waiters_.with(
                [&](auto& waiters) { waiters.emplace(waiter.payment.transaction, waiter); });
        }
    }
}

}  // namespace otento::api
