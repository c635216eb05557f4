#include <wallet/custody/daily_limits.hpp>

#include <common/base/hex.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace otento::custody {
namespace {

constexpr uint64_t DAY_NS = 24 * 3'600 * NS_PER_SECOND;
constexpr uint32_t NODE_TIMEOUT_MS = 2'000;
/// The most transactions whose outcome one rejected request makes the signer look up.
constexpr int64_t SETTLED_AT_ONCE_MAX = 2'000;
/// The name of the company-wide total. Every other total is named after its owner.
constexpr const char* COMPANY = "";

constexpr std::string_view CREATE_TABLES[] = {
    R"(CREATE TABLE IF NOT EXISTS signer_totals(
           day BIGINT NOT NULL, owner TEXT NOT NULL, amount TEXT NOT NULL,
           PRIMARY KEY(day, owner)))",
    // `amount` is the part of the totals that belongs to the nonce. `candidates` lists each signed
    // transaction as "HASH=AMOUNT ". `open` is 0 once the ledger has decided among them.
    R"(CREATE TABLE IF NOT EXISTS signer_charges(
           day BIGINT NOT NULL, sender TEXT NOT NULL, nonce BIGINT NOT NULL, owner TEXT NOT NULL,
           amount TEXT NOT NULL, candidates TEXT NOT NULL, open BIGINT NOT NULL,
           PRIMARY KEY(day, sender, nonce)))",
    "CREATE INDEX IF NOT EXISTS signer_charges_open ON signer_charges(day, owner) WHERE open = 1"};

constexpr std::string_view SELECT_CHARGE =
    "SELECT amount, candidates FROM signer_charges WHERE day = $1 AND sender = $2 AND nonce = $3";
constexpr std::string_view UPSERT_CHARGE = R"(
    INSERT INTO signer_charges(day, sender, nonce, owner, amount, candidates, open)
    VALUES ($1, $2, $3, $4, $5, $6, 1)
    ON CONFLICT (day, sender, nonce)
    DO UPDATE SET amount = excluded.amount, candidates = excluded.candidates, open = 1)";
constexpr std::string_view SELECT_OPEN_CHARGES =
    "SELECT sender, nonce, owner, amount, candidates FROM signer_charges WHERE day = $1 AND open = "
    "1";
constexpr std::string_view CLOSE_CHARGE = R"(
    UPDATE signer_charges SET amount = $4, open = 0 WHERE day = $1 AND sender = $2 AND nonce = $3)";

uint256 stored_amount(std::string_view text) {
    return uint256::parse(text).value_or(uint256{});
}

uint256 saturating_sum(const uint256& a, const uint256& b) {
    return a + b < a ? uint256{} - uint256(1) : a + b;
}

/// Returns the totals to which an owner's charges are added, each with its limit or zero.
std::vector<std::pair<std::string, uint256>> limits_of(const PolicyOptions& policy,
                                                       const std::string& owner) {
    if (owner == MINT_ALLOWANCES) {
        return {{owner, policy.total_daily_limit}};
    }
    return {{owner, is_company_key(owner) ? uint256{} : policy.user_daily_limit},
            {COMPANY, policy.total_daily_limit}};
}

SignError storage_error(const sql::Failure& failure) {
    return {msg::signer_totals_failed({.cause = failure.text})};
}

/// Makes other signers wait until the current transaction ends, as SQLite always does.
sql::DbResult<void> lock_totals(sql::Database& database) {
    if (database.dialect() == sql::Dialect::postgres) {
        TRY_VOID(database.run("SELECT pg_advisory_xact_lock(hashtext('otento-wallet signer'))"));
    }
    return {};
}

/// One transaction that was signed for the row with this index in a list of open charges.
struct Candidate {
    size_t row = 0;
    uint256 amount{};
};

}  // namespace

DailyLimits::DailyLimits(const PolicyOptions& policy, const Clock& clock)
    : policy_(policy), clock_(clock), node_(policy.nodes, NODE_TIMEOUT_MS) {}

bool DailyLimits::enabled() const noexcept {
    return !policy_.user_daily_limit.is_zero() || !policy_.total_daily_limit.is_zero();
}

sql::DbResult<void> DailyLimits::open() {
    if (database_) {
        return {};
    }
    auto opened = sql::open_database(policy_.totals_database);
    if (!opened) {
        return Err(sql::Failure{.text = opened.error()});
    }
    auto created = sql::transact(**opened, [&]() -> sql::DbResult<void> {
        TRY_VOID(lock_totals(**opened));
        for (const std::string_view statement : CREATE_TABLES) {
            TRY_VOID((*opened)->run(statement));
        }
        return {};
    });
    if (created) {
        database_ = *std::move(opened);
    }
    return created;
}

Result<void, SignError> DailyLimits::transact(const std::function<void()>& work) {
    if (!enabled()) {
        work();
        return {};
    }
    auto stored = open();
    if (stored) {
        stored = sql::transact(*database_, [&]() -> sql::DbResult<void> {
            TRY_VOID(lock_totals(*database_));
            const auto today = static_cast<int64_t>(clock_.unix_ns() / DAY_NS);
            if (std::exchange(day_, today) != today) {
                // Yesterday's rows stay for a signer whose clock is a little behind.
                TRY_VOID(database_->run("DELETE FROM signer_totals WHERE day < $1", {day_ - 1}));
                TRY_VOID(database_->run("DELETE FROM signer_charges WHERE day < $1", {day_ - 1}));
            }
            work();
            return {};
        });
    }
    return stored ? Result<void, SignError>{} : Err(storage_error(stored.error()));
}

Result<void, SignError> DailyLimits::charge(const std::string& owner,
                                            const std::vector<Charge>& charges) {
    if (charges.empty()) {
        return {};
    }
    const auto exceeded =
        sql::transact(*database_, [&]() -> sql::DbResult<std::optional<std::string>> {
            TRY(auto total, try_charge(owner, charges));
            // The owner's limit is checked first, so the company's can still be in the way after
            // it.
            for (std::optional<std::string> settled; total && total != settled;) {
                settled = total;
                TRY_VOID(settle(*total));
                TRY(total, try_charge(owner, charges));
            }
            return total;
        });
    if (!exceeded) {
        return Err(storage_error(exceeded.error()));
    }
    if (!*exceeded) {
        return {};
    }
    const bool company = **exceeded == COMPANY || **exceeded == MINT_ALLOWANCES;
    const std::string limit = money::format_amount(
        company ? policy_.total_daily_limit : policy_.user_daily_limit, policy_.decimals);
    return Err(SignError{.text = company ? msg::total_daily_limit({.limit = limit})
                                         : msg::user_daily_limit({.limit = limit}),
                         .forbidden = true});
}

sql::DbResult<std::optional<std::string>> DailyLimits::try_charge(
    const std::string& owner, const std::vector<Charge>& charges) {
    sql::Executions rows;
    for (const Charge& one : charges) {
        rows.push_back({day_, to_hex(one.sender), static_cast<int64_t>(one.nonce)});
    }
    TRY(const auto earlier, database_->run_each(SELECT_CHARGE, rows));
    uint256 added;
    for (size_t i = 0; i < charges.size(); ++i) {
        const uint256 before = earlier[i].empty() ? uint256{} : earlier[i][0].amount("amount");
        const uint256 after = std::max(before, charges[i].amount);
        added = saturating_sum(added, after - before);
        std::string candidates = earlier[i].empty() ? "" : earlier[i][0].text("candidates");
        if (const std::string hash = to_hex(charges[i].transaction); !candidates.contains(hash)) {
            candidates += fmt::format("{}={} ", hash, charges[i].amount.to_decimal());
        }
        rows[i].insert(rows[i].end(), {owner, after.to_decimal(), candidates});
    }
    std::map<std::string, uint256> totals;
    for (const auto& [name, limit] : limits_of(policy_, owner)) {
        TRY(const uint256 total, read_total(name));
        totals[name] = saturating_sum(total, added);
        if (!limit.is_zero() && totals[name] > limit) {
            return std::optional(name);
        }
    }
    for (const auto& [name, total] : totals) {
        TRY_VOID(write_total(name, total));
    }
    TRY_VOID(database_->run_each(UPSERT_CHARGE, std::move(rows)));
    return std::optional<std::string>{};
}

sql::DbResult<void> DailyLimits::settle(const std::string& owner) {
    // The largest amounts come first, because they free the most.
    TRY(const auto rows,
        database_->run(fmt::format("{} AND owner {} $2 ORDER BY length(amount) DESC LIMIT $3",
                                   SELECT_OPEN_CHARGES, owner.empty() ? "<>" : "="),
                       {day_, owner, SETTLED_AT_ONCE_MAX}));
    std::vector<coin::SentTransaction> sent;
    std::vector<Candidate> candidates;
    for (size_t i = 0; i < rows.size(); ++i) {
        const std::string list = rows[i].text("candidates");
        for (size_t at = 0, end = 0; (end = list.find(' ', at)) != std::string::npos;
             at = end + 1) {
            const std::string_view item = std::string_view(list).substr(at, end - at);
            sent.push_back(
                {.sender = rows[i].address("sender"),
                 .hash = fixed_from_hex<32>(item.substr(0, item.find('='))).value_or(Hash{}),
                 .nonce = rows[i].natural("nonce")});
            candidates.push_back(
                {.row = i, .amount = stored_amount(item.substr(item.find('=') + 1))});
        }
    }
    const auto states = node_.transaction_states(sent);
    if (!states) {
        return {};  // Without a node, every signed transaction keeps counting.
    }
    std::vector<bool> decided(rows.size(), true);
    std::vector<uint256> moved(rows.size());
    for (size_t i = 0; i < candidates.size(); ++i) {
        const size_t row = candidates[i].row;
        const coin::TransactionState& state = (*states)[i];
        decided[row] = decided[row] && state.next_nonce > rows[row].natural("nonce");
        if (state.receipt && state.receipt->succeeded) {
            moved[row] = candidates[i].amount;
        }
    }
    sql::Executions closed;
    std::map<std::string, uint256> freed;
    for (size_t i = 0; i < rows.size(); ++i) {
        const uint256 charged = rows[i].amount("amount");
        if (decided[i]) {
            const uint256 kept = std::min(moved[i], charged);
            closed.push_back(
                {day_, rows[i].text("sender"), rows[i].number("nonce"), kept.to_decimal()});
            for (const auto& [name, limit] : limits_of(policy_, rows[i].text("owner"))) {
                freed[name] = saturating_sum(freed[name], charged - kept);
            }
        }
    }
    for (const auto& [name, amount] : freed) {
        if (!amount.is_zero()) {
            TRY(const uint256 total, read_total(name));
            TRY_VOID(write_total(name, total - std::min(total, amount)));
        }
    }
    TRY_VOID(database_->run_each(CLOSE_CHARGE, std::move(closed)));
    return {};
}

sql::DbResult<uint256> DailyLimits::read_total(const std::string& name) {
    TRY(const auto rows,
        database_->run("SELECT amount FROM signer_totals WHERE day = $1 AND owner = $2",
                       {day_, name}));
    return rows.empty() ? uint256{} : rows[0].amount();
}

sql::DbResult<void> DailyLimits::write_total(const std::string& name, const uint256& amount) {
    constexpr std::string_view UPSERT = R"(
        INSERT INTO signer_totals(day, owner, amount) VALUES ($1, $2, $3)
        ON CONFLICT (day, owner) DO UPDATE SET amount = excluded.amount)";
    TRY_VOID(database_->run(UPSERT, {day_, name, amount.to_decimal()}));
    return {};
}

}  // namespace otento::custody
