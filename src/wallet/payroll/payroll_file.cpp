#include <wallet/payroll/payroll_file.hpp>

#include <wallet/accounts/csv_import.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/users/user_emails.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <unordered_map>

namespace otento::payroll {
namespace {

constexpr size_t LOOKUPS_AT_ONCE = 1'000;

/// Parses an amount that may have the coin's symbol before or after it.
Outcome<uint256> parse_wage(const Coin& coin, std::string_view text) {
    if (text.ends_with(coin.symbol)) {
        text.remove_suffix(coin.symbol.size());
    } else if (text.starts_with(coin.symbol)) {
        text.remove_prefix(coin.symbol.size());
    }
    if (text.find("E+") != std::string_view::npos) {
        return fail(INVALID_AMOUNT, msg::amount_has_exponent());
    }
    TRY(const uint256 amount, payments::parse_coin_amount(coin, text));
    TRY_VOID(approvals::check_summable(amount));
    return amount;
}

/// Returns the line for one record. Its problem lists everything that is wrong with the record.
PayrollLine resolve_record(const Coin& coin, const table::Record& record,
                           const Outcome<users::Payee>& payee) {
    PayrollLine out{.line = record.line, .email = record.email, .problem = record.problem};
    if (!out.problem.empty()) {
        return out;
    }
    const auto amount = parse_wage(coin, record.amount);
    out.amount = amount ? *amount : uint256{};
    if (payee && amount) {
        out.user_id = payee->user.id;
    } else if (payee) {
        out.problem = amount.error().text;
    } else {
        out.problem = record.email.empty() ? msg::email_missing() : payee.error().text;
        if (!amount) {
            out.problem = msg::two_problems({.first = out.problem, .second = amount.error().text});
        }
    }
    return out;
}

}  // namespace

Outcome<std::vector<PayrollLine>> read_payroll_file(sql::Database& database, const Coin& coin,
                                                    const table::File& file) {
    const auto records = table::read_records(file, table::Layout::payroll);
    if (!records) {
        return fail(INVALID_CSV, msg::nothing_paid({.cause = table::with_line(records.error())}));
    }
    std::vector<PayrollLine> out;
    std::unordered_map<std::string, size_t> index_of_user;
    uint256 sum;
    bool has_problem = false;
    std::vector<Outcome<users::Payee>> payees;
    for (size_t i = 0; i < records->size(); ++i) {
        const table::Record& record = (*records)[i];
        if (i % LOOKUPS_AT_ONCE == 0) {
            std::vector<std::string_view> emails;
            for (size_t j = i; j < std::min(records->size(), i + LOOKUPS_AT_ONCE); ++j) {
                emails.emplace_back((*records)[j].email);
            }
            TRY(payees, users::find_payees(database, emails));
        }
        if (record.is_total) {
            const auto total = parse_wage(coin, record.amount);
            if (!has_problem && total && *total != sum) {
                out.push_back({.line = record.line,
                               .problem = msg::payroll_total_differs(
                                   {.sum = money::format_amount(sum, coin.decimals)})});
            }
            continue;
        }
        PayrollLine line = resolve_record(coin, record, payees[i % LOOKUPS_AT_ONCE]);
        sum = sum + line.amount;
        has_problem = has_problem || !line.problem.empty();
        const size_t index = line.user_id.empty()
                                 ? out.size()
                                 : index_of_user.emplace(line.user_id, out.size()).first->second;
        if (index == out.size()) {
            out.push_back(std::move(line));
        } else {
            out[index].amount = out[index].amount + line.amount;
            ++out[index].summed;
        }
    }
    if (out.empty()) {
        return fail(INVALID_CSV, msg::file_without_lines());
    }
    return out;
}

}  // namespace otento::payroll
