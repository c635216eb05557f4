#include <wallet/payments/worker.hpp>

#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/coin/coin.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>

namespace otento::payments {
namespace {

constexpr int64_t PAYMENTS_PER_STEP = 200;
constexpr uint64_t BLOCKS_PER_QUERY = 5'000;

constexpr std::string_view INSERT_ENTRY = R"(
    INSERT INTO entries(block, position, tx, kind, sender, receiver, amount, category, at_ms)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
    ON CONFLICT DO NOTHING)";

/// Converts a node client error into CHAIN_UNAVAILABLE.
template <typename T>
Outcome<T> from_node(Result<T, std::string> result) {
    if (!result) {
        return Err(Error(CHAIN_UNAVAILABLE, std::move(result).error()));
    }
    return *std::move(result);
}

}  // namespace

Outcome<PaymentWorker::Progress> PaymentWorker::step() {
    TRY(Progress progress, send_pending());
    TRY(const bool events, copy_events());
    progress.changed = progress.changed || events;
    return progress;
}

Outcome<PaymentWorker::Progress> PaymentWorker::send_pending() {
    TRY(const auto open, pending_payments(database_, PAYMENTS_PER_STEP));
    if (open.empty()) {
        return Progress{};
    }
    std::vector<std::string> raws;
    std::vector<Hash> hashes;
    for (const PendingPayment& payment : open) {
        raws.push_back(payment.raw);
        hashes.push_back(payment.transaction);
    }
    Progress out{.has_pending = true};
    TRY(auto receipts, from_node(node_.receipts(hashes)));
    if (std::ranges::any_of(receipts, [](const auto& receipt) { return !receipt; })) {
        // A rejection is not final: the node may accept the same signed bytes later.
        TRY(const auto rejections, from_node(node_.send(raws)));
        for (size_t i = 0; i < open.size(); ++i) {
            if (!rejections[i].empty()) {
                TRY_VOID(record_send_error(
                    database_, open[i].id,
                    "the node rejected the transaction, and the wallet will retry: " +
                        rejections[i]));
            }
        }
        TRY(receipts, from_node(node_.receipts(hashes)));
    }
    for (size_t i = 0; i < open.size(); ++i) {
        if (!receipts[i]) {
            continue;
        }
        std::string failure;
        if (!receipts[i]->succeeded) {
            TRY(failure, failure_reason(open[i]));
        }
        TRY_VOID(finish_payment(database_, open[i].id, receipts[i]->block, failure));
        out.changed = true;
    }
    return out;
}

Outcome<std::string> PaymentWorker::failure_reason(const PendingPayment& payment) {
    const auto transaction = types::decode_transaction(from_hex(payment.raw).value_or(Bytes{}));
    TRY(const auto signer, find_user(database_, payment.signer));
    if (!transaction || !signer) {
        return std::string("the transaction reverted for an unknown reason");
    }
    TRY(const Bytes reason,
        from_node(node_.revert_data(signer->address, coin_.contract, transaction->data)));
    return coin::describe_revert(reason, coin_.decimals);
}

Outcome<bool> PaymentWorker::copy_events() {
    TRY(const std::string stored, read_metadata(database_, NEXT_EVENT_BLOCK_KEY));
    uint64_t next = coin_.first_block;
    std::from_chars(stored.data(), stored.data() + stored.size(), next);
    TRY(const uint64_t head, from_node(node_.head()));
    while (next <= head) {
        const uint64_t last = std::min(head, next + BLOCKS_PER_QUERY - 1);
        TRY(const auto logs, from_node(node_.logs(coin_.contract, next, last)));
        TRY_VOID(store_events(logs, last));
        next = last + 1;
    }
    TRY(std::string last, read_metadata(database_, LAST_EVENT_KEY));
    return std::exchange(last_event_, last) != last;
}

Outcome<void> PaymentWorker::store_events(const std::vector<coin::Log>& logs, uint64_t up_to) {
    std::vector<uint64_t> blocks;
    for (const coin::Log& log : logs) {
        if (blocks.empty() || blocks.back() != log.block) {
            blocks.push_back(log.block);
        }
    }
    TRY(const auto block_times_ms, from_node(node_.block_times_ms(blocks)));
    return sql::transact(database_, [&]() -> Outcome<void> {
        for (const coin::Log& log : logs) {
            const auto event = coin::read_event(log.topics, log.data);
            if (!event) {
                continue;
            }
            const bool bonus = event->kind == coin::Event::Kind::bonus;
            if (bonus) {
                // A bonus emits a Transfer for its mint and then a Bonus. Mark the Transfer as
                // 'made' so that the history shows the bonus only once.
                TRY_VOID(database_.run(
                    "UPDATE entries SET kind = 'made' WHERE tx = $1 AND kind = 'transfer'",
                    {to_hex0x(log.transaction)}));
            }
            const auto at =
                static_cast<size_t>(std::ranges::find(blocks, log.block) - blocks.begin());
            TRY_VOID(database_.run(
                INSERT_ENTRY,
                {static_cast<int64_t>(log.block), static_cast<int64_t>(log.position),
                 to_hex0x(log.transaction), std::string(bonus ? "bonus" : "transfer"),
                 to_hex0x(event->from), to_hex0x(event->to), event->value.to_decimal(),
                 coin::to_text(event->category), static_cast<int64_t>(block_times_ms[at])}));
        }
        if (!logs.empty()) {
            TRY_VOID(write_metadata(database_, LAST_EVENT_KEY,
                                    fmt::format("{}.{}", logs.back().block, logs.back().position)));
        }
        return write_metadata(database_, NEXT_EVENT_BLOCK_KEY, std::to_string(up_to + 1));
    });
}

}  // namespace otento::payments
