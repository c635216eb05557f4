#include <wallet/treasury/recovery.hpp>

#include <common/base/hex.hpp>
#include <ledger/types/transaction.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/payments/contract_calls.hpp>
#include <wallet/treasury/grants.hpp>

#include <algorithm>
#include <charconv>

namespace otento::treasury {
namespace {

using payments::LostTransaction;

constexpr int64_t LOST_CALLS_PER_RUN = 200;
constexpr size_t RECOVERED_GRANTS_PER_RUN = 1'000;
constexpr size_t SELECTOR_BYTES = 4;

constexpr std::string_view SELECT_LOST_CALLS = R"(
    SELECT ref, sender, raw, block, log_index FROM lost_transactions
    WHERE sender = (SELECT address FROM people WHERE id = 'office') AND examined = 0
    ORDER BY block, log_index LIMIT $1)";

/// Returns the day in a word of a label, or 0 if it holds none.
Day day_in(const std::string& word) {
    Day out = 0;
    std::from_chars(word.data(), word.data() + word.size(), out);
    return word.size() == 8 && out > 0 ? out : 0;
}

/// Returns the words of the label that follows `call` in `data`, and precedes the reference.
/// Returns no words if `data` is another call or has no label.
std::vector<std::string> label_after(BytesView call, BytesView data) {
    if (data.size() != call.size() + 2 * Hash::SIZE ||
        !std::ranges::equal(data.first(call.size()), call)) {
        return {};
    }
    const uint256 word = coin::word_at(data.subspan(call.size()), 0).value_or(uint256{});
    return split_words(coin::to_text(word.to_be()));
}

/// Returns the grants or revocations of a labeled call to grantAllowances(), or none for other
/// data.
std::vector<Grant> grants_in(BytesView data) {
    // The arguments are two offsets, the number of users, the users, that number again and the
    // values.
    const BytesView arguments = data.subspan(std::min(SELECTOR_BYTES, data.size()));
    const auto word = [&](size_t index) {
        return coin::word_at(arguments, index).value_or(uint256{});
    };
    const size_t count = std::min<uint64_t>(word(2).limbs[0], payments::RECIPIENTS_MAX);
    std::vector<Address> users;
    std::vector<uint256> values;
    for (size_t i = 0; i < count; ++i) {
        users.push_back(word(3 + i).to_address());
        values.push_back(word(4 + count + i));
    }
    const auto label = label_after(coin::grant_allowances(users, values), data);
    const Day day = label.size() == 2 && label[0] == GRANT_LABEL ? day_in(label[1]) : 0;
    const bool is_revocation = label.size() == 1 && label[0] == REVOCATION_LABEL;
    std::vector<Grant> out;
    for (size_t i = 0; i < count && (day != 0 || is_revocation); ++i) {
        out.push_back({.address = to_hex0x(users[i]), .first_day = day, .amount = values[i]});
    }
    return out;
}

/// Returns the period that a labeled call to beginPeriod() starts, or nothing for other data.
std::optional<Period> period_in(BytesView data) {
    const auto label = label_after(coin::begin_period(), data);
    if (label.size() != 3 || label[0] != RENEWAL_LABEL || day_in(label[1]) == 0 ||
        day_in(label[2]) == 0) {
        return std::nullopt;
    }
    return Period{.first_day = day_in(label[1]), .renewal_day = day_in(label[2])};
}

bool sets_mint_allowance(BytesView data) {
    const Bytes call = coin::set_mint_allowance({}, {});
    return data.size() >= call.size() &&
           std::ranges::equal(data.first(SELECTOR_BYTES), BytesView(call).first(SELECTOR_BYTES));
}

Outcome<void> recover_renewal(sql::Database& database, const LostTransaction& lost,
                              const Period& period, Schedule& schedule) {
    TRY(std::string id, payments::recover_treasury_payment(database, lost, payments::Kind::period));
    ++schedule.renewals;
    if (period.first_day < schedule.period.first_day) {
        return {};
    }
    schedule.set_period(period);
    schedule.renewed_ms = midnight_ms(period.first_day, schedule.zone());
    schedule.payment = std::move(id);
    return queue_all_users(database);
}

Outcome<void> recover_grants(sql::Database& database, const LostTransaction& lost,
                             const std::vector<Grant>& grants) {
    TRY(const std::string id,
        payments::recover_treasury_payment(database, lost, payments::Kind::grant));
    TRY_VOID(record_grants(database, grants, id));
    // The restore may also have undone that one of the users was disabled or enabled.
    sql::Executions rows;
    for (const Grant& grant : grants) {
        rows.push_back({grant.address, int64_t{grant.first_day == 0 ? 1 : 0}});
    }
    TRY_VOID(
        database.write_each("INSERT INTO allowance_queue(person) "
                            "SELECT id FROM people WHERE address = $1 AND active = $2",
                            std::move(rows)));
    return {};
}

}  // namespace

Outcome<void> recover_allowances(const Services& services, Schedule& schedule) {
    sql::Database& database = services.database;
    TRY(const auto rows, database.run(SELECT_LOST_CALLS, {LOST_CALLS_PER_RUN}));
    size_t recovered = 0;
    for (size_t i = 0; i < rows.size() && recovered < RECOVERED_GRANTS_PER_RUN; ++i) {
        const sql::Row& row = rows[i];
        Bytes raw = from_hex(row.text("raw")).value_or(Bytes{});
        const auto transaction = types::decode_transaction(raw).value_or(types::Transaction{});
        const LostTransaction lost{
            .raw = std::move(raw),
            .call = {.sender = row.address("sender"), .data = transaction.data},
            .nonce = static_cast<int64_t>(transaction.nonce),
            .block = row.number("block"),
            .log_index = row.number("log_index")};
        if (const auto period = period_in(transaction.data)) {
            TRY_VOID(recover_renewal(database, lost, *period, schedule));
            recovered = RECOVERED_GRANTS_PER_RUN;
        } else if (const auto grants = grants_in(transaction.data); !grants.empty()) {
            TRY_VOID(recover_grants(database, lost, grants));
            recovered += grants.size();
        } else if (sets_mint_allowance(transaction.data)) {
            // After a ledger restore, the payroll lines that depend on it can then be repeated.
            TRY_VOID(
                payments::recover_treasury_payment(database, lost, payments::Kind::mint_allowance));
        } else {
            TRY_VOID(database.run(
                "UPDATE lost_transactions SET examined = 1 WHERE ref = $1 AND sender = $2",
                {row.text("ref"), row.text("sender")}));
        }
    }
    return {};
}

}  // namespace otento::treasury
