#include <ledger/txpool/tx_pool.hpp>

#include <common/base/logger.hpp>
#include <ledger/execution/execute_transaction.hpp>
#include <ledger/permission/admission.hpp>
#include <ledger/txpool/account_queue.hpp>
#include <ledger/txpool/recover.hpp>

namespace otento::txpool {

namespace {

constexpr size_t ENTRY_OVERHEAD_BYTES = 768;  // Maps, pointers, the decoded transaction's fields.
constexpr uint64_t JOURNAL_SLACK_BYTES =
    1 << 20;  // History the journal may hold before it is rewritten.

/// Of lists and data the decoded transaction has a copy.
[[nodiscard]] size_t memory_of(const RecoveredTransaction& tx) noexcept {
    const bool has_lists = tx.tx.type != types::TxType::legacy;
    return tx.encoded->size() + (has_lists ? tx.encoded->size() : tx.tx.data.size()) +
           ENTRY_OVERHEAD_BYTES;
}

/// One that `allowed` is false for is refused.
[[nodiscard]] Result<void, Rejection> allow_if(bool allowed, PoolError otherwise) {
    return allowed ? Result<void, Rejection>{} : Err(otherwise);
}

/// Returns whether the ledger's permissions, if it has any, allow the transaction.
[[nodiscard]] bool is_permitted(const RecoveredTransaction& tx, const PoolHead& head) {
    return !head.rights || permission::may_submit(tx.tx, tx.sender, *head.rights, *head.state);
}

}  // namespace

TxPool::TxPool(PoolLimits limits, PoolHead head, std::unique_ptr<Journal> journal)
    : limits_(limits),
      head_(std::move(head)),
      journal_(std::move(journal)),
      index_(std::make_shared<PoolIndex>()) {}

TxPool::~TxPool() = default;

// Coming in.

TxPool::Account TxPool::load_account(const Address& address) const {
    const execution::SenderState sender = execution::sender_state(*head_.state, address);
    Account account;
    account.nonce = sender.nonce;
    account.balance = sender.balance;
    account.has_code = sender.has_code;
    account.executable_end = sender.nonce;
    return account;
}

Result<void, Rejection> TxPool::check_replacement(const RecoveredTransaction& fresh,
                                                  const RecoveredTransaction& old) const {
    const auto enough = [&](const uint256& now, const uint256& before) {
        const uint256 bumped = before + before * uint256{limits_.price_bump_percent} / uint256{100};
        return now > before && now >= bumped;
    };
    const bool pays_more =
        enough(fresh.tx.max_fee_per_gas, old.tx.max_fee_per_gas) &&
        enough(fresh.tx.max_priority_fee_per_gas, old.tx.max_priority_fee_per_gas);
    if (!head_.rules.price_must_be_zero && !head_.rules.free_gas) {
        return allow_if(pays_more, PoolError::replacement_underpriced);
    }
    // Nobody pays here, so the later one counts; at once if it offers more, as wallets do who
    // hurry. By the time at which they were accepted, not at which they came here: all nodes decide
    // alike, whatever is sent again in which order.
    const uint64_t wait_ms = pays_more ? 0 : REPLACE_AFTER_MS;
    return allow_if(fresh.accepted_ms >= old.accepted_ms + wait_ms, PoolError::replacement_early);
}

Result<void, Rejection> TxPool::check(const RecoveredTransaction& fresh,
                                      const Account& account) const {
    const Transaction& tx = fresh.tx;
    TRY_VOID(execution::validate_stateless(tx, head_.rules));
    if (tx.gas_limit > head_.gas_limit) {
        return Err(TxError::exceeds_block_gas_limit);
    }
    if (tx.nonce < account.nonce) {
        return Err(TxError::nonce_too_low);
    }
    if (account.has_code) {
        return Err(TxError::sender_not_eoa);
    }
    // What cannot be read looks like an account without rights and funds.
    const auto lacks = [this](TxError what) {
        return Err(head_.state->failed() ? Rejection(Closed{.why = Closed::Why::unreadable})
                                         : Rejection(what));
    };
    if (!is_permitted(fresh, head_)) {
        return lacks(TxError::not_permitted);
    }
    const auto cost = execution::cost_max(tx, head_.rules);
    uint256 all;
    uint256 others = account.cost;
    if (const auto old = account.txs.find(tx.nonce); old != account.txs.end()) {
        if (old->second.proposed) {
            return Err(PoolError::replacement_underpriced);
        }
        TRY_VOID(check_replacement(fresh, *old->second.tx));
        others -= old->second.cost;
    }
    if (!cost || add_overflows(*cost, others, all) || all > account.balance) {
        return lacks(TxError::insufficient_funds);
    }
    return {};
}

Result<void, Rejection> TxPool::check_room(const RecoveredTransaction& fresh, Origin origin,
                                           const Account& account) const {
    const auto old = account.txs.find(fresh.tx.nonce);
    const size_t given_back = old == account.txs.end() ? 0 : memory_of(*old->second.tx);
    const size_t taken = memory_of(fresh);
    if (taken > given_back && counts_.bytes - given_back + taken > limits_.bytes) {
        return Err(PoolError::pool_full);
    }
    if (old != account.txs.end()) {
        return {};  // Takes the place of another.
    }
    if (room_in(counts_, limits_) == 0) {
        return Err(PoolError::pool_full);
    }
    if (fresh.tx.nonce == account.executable_end) {
        return allow_if(account.executable() < limits_.executable_per_account,
                        PoolError::account_limit);
    }
    // Each member has queued up to the limits, and acknowledged that. What is refused here comes
    // again seconds later in the same order, so that each round would close a few gaps only.
    if (origin == Origin::member && counts_.bytes + taken <= limits_.bytes / 2) {
        return {};
    }
    if (account.queued() >= limits_.queued_per_account) {
        return Err(PoolError::account_limit);
    }
    return allow_if(counts_.queued < limits_.queued, PoolError::pool_full);
}

Result<void, Rejection> TxPool::add(RecoveredPtr tx, Origin origin, uint64_t now_ms) {
    if (tx->encoded->size() > limits_.tx_bytes) {
        return Err(PoolError::oversized);
    }
    if (index_->find(tx->hash) != nullptr) {
        return Err(PoolError::already_known);
    }
    const Address sender = tx->sender;
    auto found = accounts_.find(sender);
    if (found == accounts_.end()) {
        found = accounts_.emplace(sender, load_account(sender)).first;
    }
    Account& account = found->second;
    auto allowed = check(*tx, account);
    if (allowed) {
        allowed = check_room(*tx, origin, account);
    }
    if (!allowed) {
        forget_if_empty(sender);
        return allowed;
    }
    insert(account, std::move(tx), origin, now_ms);
    promote(account);
    publish_nonce(sender, account);
    index_->set_counts(counts_);
    return {};
}

bool TxPool::adopt(const Hash& hash) {
    const RecoveredPtr known = index_->find(hash);
    if (!known) {
        return false;
    }
    Entry& entry = accounts_.at(known->sender).txs.at(known->tx.nonce);
    if (entry.origin == Origin::client) {
        return false;
    }
    note(known, &entry);
    set_origin(entry, Origin::client);
    return true;
}

/// Into the journal, with the next flush.
/// @param before  What stands at its place; null: nothing.
void TxPool::note(const RecoveredPtr& tx, const Entry* before) {
    if (!journal_) {
        return;
    }
    journal_->append(*tx);
    unflushed_.push_back({.tx = tx,
                          .before = before == nullptr ? nullptr : before->tx,
                          .origin_before = before == nullptr ? Origin::client : before->origin});
}

void TxPool::insert(Account& account, RecoveredPtr tx, Origin origin, uint64_t now_ms) {
    const Hash hash = tx->hash;
    const auto old = account.txs.find(tx->tx.nonce);
    const bool replaces = old != account.txs.end();
    if (origin == Origin::client) {
        note(tx, replaces ? &old->second : nullptr);
    }
    if (replaces) {
        old->second.arrived_ms = now_ms;
        swap_in(old->second, account, std::move(tx), origin);
        index_->announce(hash);
        return;
    }
    local_count_ += origin == Origin::client ? 1 : 0;
    counts_.bytes += memory_of(*tx);
    ++counts_.queued;
    const uint256 cost = *execution::cost_max(tx->tx, head_.rules);
    account.cost += cost;
    account.txs.emplace(tx->tx.nonce,
                        Entry{.tx = tx, .cost = cost, .arrived_ms = now_ms, .origin = origin});
    index_->insert(std::move(tx));
    index_->announce(hash);
}

/// Puts another transaction of the same account and nonce at the place of the one that is there.
void TxPool::swap_in(Entry& entry, Account& account, RecoveredPtr tx, Origin origin) {
    counts_.bytes += memory_of(*tx) - memory_of(*entry.tx);
    set_origin(entry, origin);
    account.cost -= entry.cost;
    entry.cost = *execution::cost_max(tx->tx, head_.rules);
    account.cost += entry.cost;
    const Hash replaced = entry.tx->hash;
    entry.tx = tx;
    index_->insert(std::move(tx));  // This comes first, so that readers never see the nonce unused.
    if (replaced != entry.tx->hash) {  // Undoing an adoption puts the same transaction back.
        index_->erase(replaced);
    }
}

void TxPool::set_origin(Entry& entry, Origin origin) {
    local_count_ += origin == Origin::client ? 1 : 0;
    local_count_ -= entry.origin == Origin::client ? 1 : 0;
    entry.origin = origin;
}

Result<void, TxPool::Unflushed> TxPool::flush_journal() {
    if (!journal_) {
        return {};
    }
    if (auto flushed = journal_->flush(); !flushed) {
        take_back_unflushed();
        return Err(Unflushed{.error = std::move(flushed).error(), .in_doubt = journal_->is_torn()});
    }
    unflushed_.clear();
    compact_journal();
    return {};
}

void TxPool::take_back_unflushed() {
    for (; !unflushed_.empty(); unflushed_.pop_back()) {
        const auto& [tx, before, origin_before] = unflushed_.back();
        if (index_->find(tx->hash) != tx) {
            continue;  // A member has sent another one for its place meanwhile.
        }
        if (before) {
            Account& account = accounts_.at(tx->sender);
            swap_in(account.txs.at(tx->tx.nonce), account, before, origin_before);
        } else {
            drop(tx->sender, tx->tx.nonce);
        }
    }
    index_->set_counts(counts_);
}

void TxPool::compact_journal() {
    if (!journal_->outgrows(JOURNAL_SLACK_BYTES)) {
        return;
    }
    std::vector<EncodedTransaction> live;
    uint64_t live_bytes = 0;
    if (local_count_ != 0) {
        if (!journal_->outgrows(JOURNAL_SLACK_BYTES + 4 * local_count_ * 256)) {
            return;  // Not worth a walk: most of it is alive.
        }
        live = local_transactions();
        for (const EncodedTransaction& tx : live) {
            live_bytes += tx.encoded->size();
        }
    }
    if (!journal_->outgrows(JOURNAL_SLACK_BYTES + 2 * live_bytes)) {
        return;
    }
    if (const auto done = journal_->rewrite(live); !done) {
        logger::warn("txpool", "could not rewrite the transaction journal: {}", done.error().text);
    }
}

TxPool::Restored TxPool::restore(uint64_t now_ms) {
    if (!journal_) {
        return {};
    }
    const std::vector<EncodedTransaction> kept = journal_->take_loaded();
    Restored out;
    for (RecoveredPtr& tx : recover_many(kept, head_.rules, limits_.tx_bytes)) {
        out.taken += add(std::move(tx), Origin::client, now_ms) ? 1 : 0;
    }
    out.refused = kept.size() - out.taken;
    unflushed_.clear();  // They are in the file.
    // The file is made anew from what is still wanted.
    if (const auto done = journal_->rewrite(local_transactions()); !done) {
        logger::warn("txpool", "could not rewrite the transaction journal: {}", done.error().text);
    }
    return out;
}

// Moving between queued, executable and proposed.

void TxPool::promote(Account& account) {
    for (auto at = account.txs.find(account.executable_end);
         at != account.txs.end() && at->first == account.executable_end; ++at) {
        account.last_turn = std::max(turn_, account.last_turn) + 1;
        at->second.place = {account.last_turn, ++arrivals_};
        if (!account.stalled && !at->second.proposed) {
            ready_.emplace(at->second.place, &at->second);
        }
        ++account.executable_end;
        --counts_.queued;
        ++counts_.executable;
    }
}

void TxPool::demote(Account& account, uint64_t from_nonce) {
    for (auto at = account.txs.lower_bound(from_nonce);
         at != account.txs.end() && at->first < account.executable_end; ++at) {
        ready_.erase(at->second.place);
        --counts_.executable;
        ++counts_.queued;
    }
    account.executable_end = std::min(account.executable_end, std::max(from_nonce, account.nonce));
}

void TxPool::remove(Account& account, uint64_t nonce) {
    const auto at = account.txs.find(nonce);
    Entry& entry = at->second;
    if (nonce < account.executable_end) {
        ready_.erase(entry.place);
        --counts_.executable;
    } else {
        --counts_.queued;
    }
    account.cost -= entry.cost;
    counts_.bytes -= memory_of(*entry.tx);
    local_count_ -= entry.origin == Origin::client ? 1 : 0;
    index_->erase(entry.tx->hash);
    account.txs.erase(at);
}

void TxPool::drop(const Address& sender, uint64_t nonce) {
    const auto found = accounts_.find(sender);
    if (found == accounts_.end() || !found->second.txs.contains(nonce)) {
        return;
    }
    Account& account = found->second;
    demote(account, nonce);
    remove(account, nonce);
    publish_nonce(sender, account);
    forget_if_empty(sender);
}

void TxPool::stall(Account& account) {
    account.stalled = true;
    for (auto& [nonce, entry] : account.txs) {
        if (nonce < account.executable_end) {
            ready_.erase(entry.place);
        }
    }
}

void TxPool::resume(Account& account) {
    if (!account.stalled) {
        return;
    }
    account.stalled = false;
    for (auto& [nonce, entry] : account.txs) {
        if (nonce < account.executable_end && !entry.proposed) {
            ready_.emplace(entry.place, &entry);
        }
    }
}

void TxPool::forget_if_empty(const Address& address) {
    const auto found = accounts_.find(address);
    if (found != accounts_.end() && found->second.txs.empty()) {
        accounts_.erase(found);
    }
}

void TxPool::publish_nonce(const Address& address, const Account& account) {
    index_->set_next_nonce(
        address, account.executable() == 0 ? std::nullopt : std::optional{account.executable_end});
}

void TxPool::set_proposed(const Hash& hash, bool proposed) {
    const RecoveredPtr tx = index_->find(hash);
    if (tx == nullptr) {
        return;
    }
    Account& account = accounts_.at(tx->sender);
    Entry& entry = account.txs.at(tx->tx.nonce);
    entry.proposed = proposed;
    if (proposed) {
        turn_ = std::max(turn_, entry.place.first);
        ready_.erase(entry.place);
    } else if (tx->tx.nonce < account.executable_end && !account.stalled) {
        ready_.emplace(entry.place, &entry);
    }
}

void TxPool::mark_proposed(std::span<const Hash> hashes) {
    for (const auto& hash : hashes) {
        set_proposed(hash, true);
    }
}

void TxPool::return_proposed(std::span<const Hash> hashes) {
    for (const auto& hash : hashes) {
        set_proposed(hash, false);
    }
}

// Following the head.

void TxPool::on_committed(std::span<const Hash> hashes, const state::StateDiff& diff,
                          PoolHead head) {
    if (head.rights != head_.rights) {  // Whoever may do more now gets another chance.
        for (auto& [address, account] : accounts_) {
            resume(account);
        }
    }
    head_ = std::move(head);
    for (const auto& [address, change] : diff.accounts) {
        const auto found = accounts_.find(address);
        if (found == accounts_.end()) {
            continue;
        }
        Account& account = found->second;
        const Account now = load_account(address);
        while (!account.txs.empty() && account.txs.begin()->first < now.nonce) {
            remove(account, account.txs.begin()->first);
        }
        account.nonce = now.nonce;
        account.balance = now.balance;
        account.has_code = now.has_code;
        account.executable_end = std::max(account.executable_end, account.nonce);
        resume(account);
        promote(account);
        publish_nonce(address, account);
        forget_if_empty(address);
    }
    // Whatever of the block is still here had no account change: nothing of that kind is valid, but
    // a pool that kept it would offer it for ever.
    for (const auto& hash : hashes) {
        if (const RecoveredPtr tx = index_->find(hash)) {
            drop(tx->sender, tx->tx.nonce);
        }
    }
    index_->set_counts(counts_);
}

void TxPool::expire(uint64_t now_ms) {
    std::vector<std::pair<Address, uint64_t>> old;
    for (const auto& [address, account] : accounts_) {
        for (const auto& [nonce, entry] : account.txs) {
            if (entry.proposed ||
                now_ms - std::min(now_ms, entry.arrived_ms) <= limits_.lifetime_ms) {
                continue;
            }
            // Only the leader stalls an account, so a follower checks the permission itself.
            const bool waits = nonce >= account.executable_end || account.stalled ||
                               (!is_permitted(*entry.tx, head_) && !head_.state->failed());
            if (waits || entry.origin != Origin::client) {
                old.emplace_back(address, nonce);
            }
        }
    }
    for (const auto& [address, nonce] : old) {
        drop(address, nonce);
    }
    index_->set_counts(counts_);
}

// Looking.

uint64_t TxPool::next_nonce(const Address& address) const {
    const auto found = accounts_.find(address);
    return found == accounts_.end() ? load_account(address).nonce : found->second.executable_end;
}

std::vector<EncodedTransaction> TxPool::local_transactions() const {
    std::vector<EncodedTransaction> out;
    out.reserve(local_count_);
    for (const auto& [address, account] : accounts_) {
        for (const auto& [nonce, entry] : account.txs) {
            if (entry.origin == Origin::client) {
                out.push_back(*entry.tx);
            }
        }
    }
    return out;
}

}  // namespace otento::txpool
