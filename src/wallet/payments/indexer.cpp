#include <wallet/payments/indexer.hpp>

#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/coin/coin.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::payments {
namespace {

constexpr uint64_t RANGE_BLOCKS_MAX = 8'192;
/// The number of logs in a range that the indexer aims for. It bounds each database transaction.
constexpr size_t RANGE_LOGS_WANTED = 4'000;
/// How long the indexer waits for one sent transaction. A stuck one delays others by this time.
constexpr uint32_t AWAIT_MS = 120;
/// The polling intervals: usually, and for EAGER_MS after a transaction was not confirmed in time.
constexpr uint64_t IDLE_POLL_MS = 200;
constexpr uint64_t EAGER_POLL_MS = 15;
constexpr uint64_t EAGER_MS = 1'000;
/// A node that lacks a checkpoint is normally just behind another node. After LAG_HOLD_MS the
/// wallet stops sending, and after LAG_REWIND_MS it concludes that the ledger was restored.
constexpr uint64_t LAG_HOLD_MS = 200;
constexpr uint64_t LAG_REWIND_MS = 3'000;
/// A failure that takes longer than this means that the nodes hang instead of refusing.
constexpr uint64_t HANGING_MS = 900;

Error node_lacks_block() {
    return {CHAIN_UNAVAILABLE, msg::node_lacks_block()};
}

void describe_logs(const std::vector<coin::Log>& logs, LedgerChanges& changes) {
    for (const coin::Log& log : logs) {
        changes.confirmed.emplace(log.transaction, log.block);
        if (const auto event = coin::read_event(log.topics, log.data)) {
            changes.accounts.insert(changes.accounts.end(), {event->from, event->to});
            changes.bonus = changes.bonus || event->kind == coin::Event::Kind::bonus;
        } else if (const auto giver = coin::read_allowance_event(log.topics)) {
            changes.accounts.push_back(*giver);
        } else {
            changes.everyone = true;
        }
    }
}

/// Moves each sender's stored nonce past its lost transactions.
Outcome<void> advance_nonces(sql::Database& database, const std::vector<LostTransaction>& lost) {
    std::map<Address, int64_t> nonces;
    for (const LostTransaction& one : lost) {
        nonces[one.call.sender] = std::max(nonces[one.call.sender], one.nonce + 1);
    }
    // Each row gets its own transaction, so this cannot deadlock with the creation of payments.
    for (const auto& [sender, nonce] : nonces) {
        TRY_VOID(database.run("UPDATE people SET nonce = $2 WHERE address = $1 AND nonce < $2",
                              {to_hex0x(sender), nonce}));
    }
    return {};
}

}  // namespace

void Indexer::wait() {
    const bool failing = !status_.problem.empty();
    const bool busy = !failing && missing_block_ == 0 && (status_.behind || !batches_.empty());
    const bool eager = !failing && (missing_block_ != 0 || now_ms() < eager_until_ms_);
    const uint64_t pause_ms = busy ? 0 : eager ? EAGER_POLL_MS : IDLE_POLL_MS;
    take_batches(outbox_.to_indexer.wait_for(std::chrono::milliseconds(pause_ms)));
    awaited_ = !batches_.empty();
}

void Indexer::take_batches(std::vector<SentBatch> arrived) {
    for (SentBatch& batch : arrived) {
        // A block can be indexed before the node's response has reached the sender.
        std::erase_if(batch.transactions,
                      [&](const Hash& hash) { return confirmed_.contains(hash); });
        if (!batch.transactions.empty()) {
            batches_.push_back(std::move(batch));
        } else if (batch.has_successors) {
            outbox_.notify_sender({.scan = true});
        }
    }
}

std::optional<coin::LogPage> Indexer::read_ahead(const std::vector<uint64_t>& blocks) {
    if (!awaited_ || batches_.empty() || !status_.verified || status_.behind) {
        return std::nullopt;
    }
    // After a failure, the separate requests that follow report the cause.
    auto page = node_.logs({.contract = coin_.contract,
                            .first = reported_next_,
                            .last = coin::NodeClient::LATEST,
                            .topics = coin::event_topics(false),
                            .headers = blocks,
                            .awaited = batches_.front().last_raw,
                            .await_ms = AWAIT_MS});
    return page ? std::optional(*std::move(page)) : std::nullopt;
}

Outcome<LedgerChanges> Indexer::step() {
    const uint64_t began_ms = now_ms();
    const bool was_verified = status_.verified;
    auto changes = advance();
    if (changes) {
        status_.behind = status_.blocks_behind() != 0 || !status_.verified;
        status_.recovering = status_.recovering && status_.behind;
        update_batches(*changes);
    } else {
        status_.behind = true;
        outbox_.notify_sender({.scan = !batches_.empty()});
        batches_.clear();
    }
    status_.problem = changes ? Message() : changes.error().text;
    status_.hanging = !changes && !node_.responding() && now_ms() > began_ms + HANGING_MS;
    outbox_.index_status.with([&](IndexStatus& shared) { shared = status_; });
    if (status_.verified && !was_verified) {
        outbox_.notify_sender({.scan = true});
    }
    return changes;
}

Outcome<LedgerChanges> Indexer::advance() {
    TRY(const IndexPosition position, read_index_position(database_, coin_));
    if (!position.balances_current) {
        TRY_VOID(rebuild_balances(database_, coin_));
    }
    status_.indexed = std::max<uint64_t>(position.next, 1) - 1;
    LedgerChanges changes;
    if (reported_next_ == 0 || reported_next_ > position.next ||
        reported_next_ + RANGE_BLOCKS_MAX < position.next) {
        reported_next_ = position.next;
        status_.recovering = true;
        changes.everyone = true;
    }
    changes.next_block = reported_next_;
    std::optional<EventRange> range;
    const auto verified = verify(position, changes, range);
    if (!verified) {
        status_.verified = false;
        return Err(verified.error());
    }
    if (*verified && reported_next_ <= status_.head) {
        if (!range) {
            TRY(range, read_range(reported_next_));
        }
        if (range) {
            take_batches(outbox_.to_indexer.drain());
            TRY_VOID(complete_range(*range, position.next));
            TRY(const bool stored, store_events(database_, *range));
            if (stored) {
                TRY_VOID(advance_nonces(database_, range->lost));
                describe_logs(range->logs, changes);
                changes.next_block = reported_next_ = range->last.block + 1;
                status_.indexed = std::max(status_.indexed, range->last.block);
            }
        }
    }
    if (*verified) {
        // A rewind can reopen payments that the ledger still has. The index confirms those first.
        rewound_ = rewound_ && status_.blocks_behind() != 0;
        status_.verified = !rewound_;
    }
    return changes;
}

Outcome<bool> Indexer::verify(const IndexPosition& position, LedgerChanges& changes,
                              std::optional<EventRange>& ahead) {
    // A database of an earlier release has no checkpoint yet.
    const bool unchecked =
        position.next > coin_.first_block &&
        (position.checkpoints.empty() || position.checkpoints[0].block >= position.next);
    std::vector<Checkpoint> expected = position.checkpoints;
    if (unchecked) {
        expected.insert(expected.begin(), {.block = position.next - 1});
    }
    std::vector<uint64_t> blocks;
    std::ranges::transform(expected, std::back_inserter(blocks), &Checkpoint::block);
    blocks.push_back(coin::NodeClient::LATEST);
    std::optional<coin::LogPage> page = read_ahead(blocks);
    std::vector<std::optional<coin::BlockHeader>> headers;
    if (page) {
        headers = std::move(page->headers);
    } else {
        TRY(headers, with_code(CHAIN_UNAVAILABLE, node_.headers(blocks)));
    }
    if (!headers.back()) {
        return Err(node_lacks_block());
    }
    status_.head = headers.back()->number;
    for (size_t i = 0; i < expected.size(); ++i) {
        if (!headers[i]) {
            TRY(const bool shortened, is_shortened(expected[i].block));
            if (shortened) {
                TRY_VOID(rewind(expected[i].block, changes));
            }
            return false;
        }
        if (unchecked && i == 0) {
            TRY_VOID(store_checkpoint(database_, {.block = blocks[0], .hash = headers[0]->hash}));
        } else if (headers[i]->hash != expected[i].hash) {
            TRY_VOID(rewind(expected[i].block, changes));
            return false;
        }
    }
    missing_block_ = 0;
    if (page) {
        // The logs were read after the latest header, so they may include later blocks.
        const coin::BlockHeader& last = *headers.back();
        std::erase_if(page->logs, [&](const coin::Log& log) { return log.block > last.number; });
        ahead = EventRange{.first = reported_next_,
                           .last = {.block = last.number, .hash = last.hash},
                           .logs = std::move(page->logs),
                           .times_ms = {{last.number, last.time_ms}}};
    }
    return true;
}

Outcome<bool> Indexer::is_shortened(uint64_t wanted) {
    const uint64_t now = now_ms();
    // A checkpoint that moves shows that another instance sees a ledger that continues.
    if (std::exchange(missing_block_, wanted) != wanted) {
        missing_since_ms_ = now;
    }
    if (now >= missing_since_ms_ + LAG_HOLD_MS) {
        status_.verified = false;
        node_.use_next_node();
    }
    if (now < missing_since_ms_ + LAG_REWIND_MS) {
        return false;
    }
    TRY(const bool syncing, with_code(CHAIN_UNAVAILABLE, node_.syncing()));
    TRY(const uint64_t head, with_code(CHAIN_UNAVAILABLE, node_.head()));
    return !syncing && head < wanted;
}

Outcome<void> Indexer::rewind(uint64_t lost, LedgerChanges& changes) {
    status_.verified = false;
    // A chain without the contract is another chain, not an earlier state of this one.
    TRY_VOID(with_code(CHAIN_UNAVAILABLE, node_.call(coin_.contract, {coin::total_supply()})));
    uint64_t first_lost = coin_.first_block;
    // This is a binary search. The checkpoints before `low` are on the ledger, and those from
    // `high` on are not.
    for (uint64_t low = coin_.first_block, high = lost; low < high;) {
        const uint64_t middle = low + (high - low) / 2;
        TRY(const auto checkpoint, find_checkpoint(database_, middle));
        if (!checkpoint || checkpoint->block < low) {
            low = middle + 1;
            continue;
        }
        TRY(const auto header,
            with_code(CHAIN_UNAVAILABLE, node_.headers({&checkpoint->block, 1})));
        if (header[0] && header[0]->hash == checkpoint->hash) {
            first_lost = checkpoint->block + 1;
            low = middle + 1;
        } else {
            high = checkpoint->block;
        }
    }
    TRY(const size_t reopened, rewind_index(database_, first_lost));
    TRY_VOID(rebuild_balances(database_, coin_));
    rewound_ = true;
    missing_block_ = 0;
    batches_.clear();
    changes.everyone = true;
    changes.next_block = reported_next_ = std::min(reported_next_, first_lost);
    changes.notice = fmt::format(
        "the ledger no longer has block {} as the wallet saw it, so it was restored; the wallet "
        "reads it again from block {} and sends the payments of those blocks again (count: {})",
        lost, first_lost, reopened);
    return {};
}

Outcome<std::optional<EventRange>> Indexer::read_range(uint64_t first) {
    const uint64_t last = std::min(status_.head, first + range_blocks_ - 1);
    coin::LogQuery query{.contract = coin_.contract,
                         .first = first,
                         .last = last,
                         .topics = coin::event_topics(false),
                         .headers = {last}};
    auto page = node_.logs(query);
    if (!page && last > first) {
        // Nodes report their limits with different errors, so any error shrinks the request.
        range_blocks_ = std::max<uint64_t>((last - first + 1) / 4, 1);
        return std::optional<EventRange>{};
    }
    if (!page && node_.responding()) {
        // One block can set more allowances than a node returns logs. Receipts confirm those.
        query.topics = coin::event_topics(true);
        page = node_.logs(query);
    }
    if (!page) {
        return fail(CHAIN_UNAVAILABLE,
                    msg::events_unreadable({.block = first, .cause = page.error()}));
    }
    if (!page->headers[0]) {
        return std::optional<EventRange>{};
    }
    if (page->logs.size() > RANGE_LOGS_WANTED) {
        range_blocks_ = std::max<uint64_t>((last - first + 1) / 2, 1);
    } else if (page->logs.size() < RANGE_LOGS_WANTED / 2 && last - first + 1 == range_blocks_) {
        range_blocks_ = std::min(2 * range_blocks_, RANGE_BLOCKS_MAX);
    }
    return std::optional(EventRange{.first = first,
                                    .last = {.block = last, .hash = page->headers[0]->hash},
                                    .logs = std::move(page->logs),
                                    .times_ms = {{last, page->headers[0]->time_ms}}});
}

Outcome<void> Indexer::complete_range(EventRange& range, uint64_t first) {
    std::vector<uint64_t> blocks;
    std::vector<const coin::Log*> unknown;
    sql::Executions hashes;
    const Hash* previous = nullptr;
    for (const coin::Log& log : range.logs) {
        if (range.times_ms.try_emplace(log.block).second) {
            blocks.push_back(log.block);
        }
        const auto has_sent = [&](const SentBatch& batch) {
            return batch.transactions.contains(log.transaction);
        };
        if (log.block >= first && (previous == nullptr || *previous != log.transaction) &&
            std::ranges::none_of(batches_, has_sent)) {
            unknown.push_back(&log);
            hashes.push_back({to_hex0x(log.transaction)});
        }
        previous = &log.transaction;
    }
    TRY(const auto headers, with_code(CHAIN_UNAVAILABLE, node_.headers(blocks)));
    for (size_t i = 0; i < blocks.size(); ++i) {
        if (!headers[i]) {
            return Err(node_lacks_block());
        }
        range.times_ms[blocks[i]] = headers[i]->time_ms;
    }
    TRY(const auto stored,
        database_.run_each("SELECT 1 FROM payments WHERE tx = $1", std::move(hashes)));
    std::vector<const coin::Log*> lost;
    std::vector<Hash> lost_hashes;
    for (size_t i = 0; i < unknown.size(); ++i) {
        if (stored[i].empty()) {
            lost.push_back(unknown[i]);
            lost_hashes.push_back(unknown[i]->transaction);
        }
    }
    TRY(const auto raws, with_code(CHAIN_UNAVAILABLE, node_.raw_transactions(lost_hashes)));
    for (size_t i = 0; i < lost.size(); ++i) {
        const auto transaction = types::decode_transaction(raws[i]);
        if (!transaction || transaction->to != coin_.contract) {
            continue;
        }
        if (const auto sender = types::recover_sender(*transaction)) {
            range.lost.push_back({.raw = raws[i],
                                  .call = {.sender = *sender, .data = transaction->data},
                                  .nonce = static_cast<int64_t>(transaction->nonce),
                                  .block = static_cast<int64_t>(lost[i]->block),
                                  .log_index = static_cast<int64_t>(lost[i]->position)});
        }
    }
    return {};
}

void Indexer::update_batches(const LedgerChanges& changes) {
    // The sender must see the new position when it checks the transactions that are left.
    outbox_.index_status.with([&](IndexStatus& shared) { shared.indexed = status_.indexed; });
    confirmed_ = changes.confirmed;
    SenderWork work;
    for (SentBatch& batch : batches_) {
        std::erase_if(batch.transactions,
                      [&](const Hash& hash) { return changes.confirmed.contains(hash); });
        if (std::exchange(awaited_, false) && !batch.transactions.empty()) {
            work.recheck.assign(batch.transactions.begin(), batch.transactions.end());
            batch.transactions.clear();
            work.scan = true;
            eager_until_ms_ = now_ms() + EAGER_MS;
        }
        work.scan = work.scan || (batch.transactions.empty() && batch.has_successors);
    }
    std::erase_if(batches_, [](const SentBatch& batch) { return batch.transactions.empty(); });
    if (work.scan) {
        outbox_.notify_sender(std::move(work));
    }
}

}  // namespace otento::payments
