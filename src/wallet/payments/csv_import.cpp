#include <wallet/payments/csv_import.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/money/csv.hpp>
#include <wallet/payments/approvals.hpp>
#include <wallet/payments/audit_log.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace otento::payments {
namespace {

constexpr std::string_view NAME_HEADINGS[] = {"name", "Name", "氏名", "名前"};
constexpr std::string_view EMAIL_HEADINGS[] = {"email",  "Email",  "E-Mail",
                                               "e-mail", "メール", "メールアドレス"};
constexpr std::string_view AMOUNT_HEADINGS[] = {"amount", "Amount", "金額"};

Outcome<money::Table> parse_table(std::string_view csv) {
    auto table = money::read_csv(csv);
    if (!table) {
        return Err(Error(INVALID_CSV, table.error()));
    }
    return *std::move(table);
}

/// Returns the index of the first column whose heading is one of `headings`, if there is one.
std::optional<size_t> find_column(const money::Table& table,
                                  std::span<const std::string_view> headings) {
    for (size_t i = 0; !table.empty() && i < table.front().size(); ++i) {
        if (std::ranges::find(headings, table.front()[i]) != headings.end()) {
            return i;
        }
    }
    return std::nullopt;
}

/// Returns a cell of a row, or an empty string if the row is too short.
std::string cell_at(const std::vector<std::string>& row, size_t column) {
    return column < row.size() ? row[column] : std::string();
}

/// One validated row of a payroll file.
struct Wage {
    std::string user_id{};
    uint256 amount{};
};

/// Validates every row of a payroll file. The error names the first invalid line.
Outcome<std::vector<Wage>> read_payroll(const AdminContext& context, std::string_view csv) {
    TRY(const money::Table table, parse_table(csv));
    const auto email = find_column(table, EMAIL_HEADINGS);
    const auto amount = find_column(table, AMOUNT_HEADINGS);
    if (!email || !amount) {
        return Err(Error(INVALID_CSV, "the CSV header row must have the columns email and amount"));
    }
    std::vector<Wage> out;
    for (size_t i = 1; i < table.size(); ++i) {
        const auto invalid_row = [&](std::string_view reason) {
            return Err(Error(INVALID_CSV, fmt::format("payroll line {}: {}; no payments were made",
                                                      i + 1, reason)));
        };
        const auto value = money::parse_amount(cell_at(table[i], *amount), context.coin.decimals);
        TRY(const auto users,
            context.database.run("SELECT id FROM people WHERE email = $1 AND active = 1",
                                 {cell_at(table[i], *email)}));
        if (!value) {
            return invalid_row(value.error());
        }
        if (users.size() != 1) {
            return invalid_row(users.empty()
                                   ? "no active user has this email address"
                                   : "several users have this email address, so the recipient is "
                                     "ambiguous; disable the duplicate accounts");
        }
        out.push_back({.user_id = users[0].text(0), .amount = *value});
    }
    return out;
}

}  // namespace

Outcome<uint64_t> import_users(const AdminContext& context, std::string_view csv) {
    TRY(const money::Table table, parse_table(csv));
    const auto name = find_column(table, NAME_HEADINGS);
    const auto email = find_column(table, EMAIL_HEADINGS);
    if (!name || !email) {
        return Err(Error(INVALID_CSV, "the CSV header row must have the columns name and email"));
    }
    std::vector<UserProfile> profiles;
    for (size_t i = 1; i < table.size(); ++i) {
        UserProfile profile{.issuer = IMPORT_ISSUER,
                            .subject = cell_at(table[i], *email),
                            .name = cell_at(table[i], *name),
                            .email = cell_at(table[i], *email)};
        if (profile.name.empty() || profile.email.find('@') == std::string::npos) {
            return Err(
                Error(INVALID_CSV, fmt::format("CSV line {}: a name and a valid email address are "
                                               "required; no users were imported",
                                               i + 1)));
        }
        profiles.push_back(std::move(profile));
    }
    TRY_VOID(sql::transact(context.database, [&]() -> Outcome<void> {
        for (const UserProfile& profile : profiles) {
            const auto user = register_user(context.database, context.signer, profile);
            if (!user) {
                return Err(user.error());
            }
        }
        return {};
    }));
    TRY_VOID(record_audit_event(context.database, context.admin,
                                fmt::format("imported {} people", profiles.size())));
    return uint64_t{profiles.size()};
}

Outcome<PayrollSummary> run_payroll(const AdminContext& context, std::string_view csv,
                                    const std::string& message) {
    if (context.idempotency_key.empty()) {
        return Err(
            Error(IDEMPOTENCY_KEY_REQUIRED, "a payroll run needs an Idempotency-Key header"));
    }
    TRY(const std::vector<Wage> wages, read_payroll(context, csv));
    PayrollSummary out{.recipients = wages.size()};
    for (const Wage& wage : wages) {
        out.total = out.total + wage.amount;
    }
    TRY(const bool within_limit, is_within_approval_limit(context.database, out.total));
    if (!within_limit) {
        return Err(Error(APPROVAL_LIMIT_EXCEEDED,
                         fmt::format("the payroll total of {} exceeds the approval limit; raise "
                                     "the limit first, with a second administrator's approval",
                                     money::format_amount(out.total, context.coin.decimals))));
    }
    for (size_t i = 0; i < wages.size(); ++i) {
        // Each row has its own idempotency key, so a retry pays only the rows that are left.
        const PaymentRequest request{
            .kind = Kind::mint,
            .users = {wages[i].user_id},
            .amount = wages[i].amount,
            .note = message,
            .idempotency_key = fmt::format("{} {}", context.idempotency_key, i),
            .shared_by_admins = true};
        if (i == 0) {
            TRY(const auto existing,
                find_by_idempotency_key(context.database, context.admin, request));
            out.repeated = existing.has_value();
        }
        TRY_VOID(create_payment(context.database, context.signer, context.coin, context.admin,
                                request, uint256{}));
    }
    TRY_VOID(record_audit_event(context.database, context.admin,
                                fmt::format("paid {} people", wages.size())));
    return out;
}

}  // namespace otento::payments
