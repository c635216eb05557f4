#include <wallet/payments/company.hpp>

#include <wallet/payments/events.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

namespace otento::payments {
namespace {

constexpr size_t COMPANY_NAME_BYTES_MAX = 120;
constexpr size_t COMPANY_VALUES_MAX = 12;
constexpr size_t VALUE_ID_BYTES_MAX = 32;

/// Loads a zone by its IANA name. The library would also take the path of any file.
bool load_zone(const std::string& name, cctz::time_zone& out) {
    const auto is_allowed = [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '/' || c == '_' || c == '-' || c == '+';
    };
    return !name.empty() && name.size() <= 64 && std::isupper(static_cast<uint8_t>(name[0])) != 0 &&
           std::ranges::all_of(name, is_allowed) && cctz::load_time_zone(name, &out);
}

bool is_color(std::string_view text) {
    return text.size() == 7 && text[0] == '#' &&
           std::ranges::all_of(text.substr(1),
                               [](unsigned char c) { return std::isxdigit(c) != 0; });
}

Outcome<void> validate_values(const std::vector<CompanyValue>& values) {
    if (values.size() > COMPANY_VALUES_MAX) {
        return fail(INVALID_REQUEST, msg::too_many_values({.max = COMPANY_VALUES_MAX}));
    }
    std::set<std::string_view> ids{REACTION_CATEGORY};
    for (const CompanyValue& value : values) {
        if (value.id.empty() || value.id.size() > VALUE_ID_BYTES_MAX ||
            !ids.insert(value.id).second) {
            return fail(INVALID_REQUEST, msg::value_id_invalid());
        }
        if (value.name.empty() ||
            std::max(value.name.size(), value.name_ja.size()) > COMPANY_NAME_BYTES_MAX) {
            return fail(INVALID_REQUEST, msg::value_name_invalid({.max = COMPANY_NAME_BYTES_MAX}));
        }
    }
    return {};
}

Outcome<void> validate_company(const Company& company) {
    if (company.coin_name.size() > COMPANY_NAME_BYTES_MAX) {
        return fail(INVALID_REQUEST, msg::coin_name_too_long({.max = COMPANY_NAME_BYTES_MAX}));
    }
    if (!company.color.empty() && !is_color(company.color)) {
        return fail(INVALID_REQUEST, msg::color_invalid());
    }
    if (cctz::time_zone zone; !load_zone(company.time_zone, zone)) {
        return fail(INVALID_REQUEST, msg::time_zone_unknown());
    }
    return validate_values(company.values);
}

}  // namespace

cctz::time_zone Company::zone() const {
    cctz::time_zone out;
    return load_zone(time_zone, out) ? out : cctz::utc_time_zone();
}

std::string Company::value_name(std::string_view category, Language in) const {
    const auto found = std::ranges::find(values, category, &CompanyValue::id);
    if (found == values.end()) {
        return std::string(category);
    }
    return in == Language::ja && !found->name_ja.empty() ? found->name_ja : found->name;
}

Outcome<Company> read_company(sql::Database& database, const Coin& coin) {
    constexpr std::string_view SELECT = R"(
        SELECT c.coin_name, c.logo, c.color, c.time_zone, c.language, c.leaver_balance,
               v.id, v.name, v.name_ja, c.leaver_grace_days
        FROM company c LEFT JOIN company_values v ON TRUE ORDER BY v.position)";
    TRY(const auto rows, database.run(SELECT));
    if (rows.empty()) {
        return Company{.coin_name = coin.name};
    }
    const sql::Row& first = rows[0];
    Company out{
        .coin_name = first.text("coin_name").empty() ? coin.name : first.text("coin_name"),
        .logo = first.text("logo"),
        .color = first.text("color"),
        .time_zone = first.text("time_zone"),
        .language = language_from(first.text("language")).value_or(Language{}),
        .leaver_balance = first.text("leaver_balance") == "burn" ? LeaverBalance::burn : LeaverBalance::keep,
        .leaver_grace_days = first.natural("leaver_grace_days")};
    for (const sql::Row& row : rows) {
        if (!row.text("id").empty()) {
            out.values.push_back({.id = row.text("id"), .name = row.text("name"), .name_ja = row.text("name_ja")});
        }
    }
    return out;
}

Outcome<void> write_company(sql::Database& database, const Company& company) {
    constexpr std::string_view UPDATE = R"(
        UPDATE company SET coin_name = $1, logo = $2, color = $3, time_zone = $4, language = $5,
                           leaver_balance = $6, leaver_grace_days = $7)";
    TRY_VOID(validate_company(company));
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(database.run(
            UPDATE, {company.coin_name, company.logo, company.color, company.time_zone,
                     std::string(to_string(company.language)),
                     std::string(company.leaver_balance == LeaverBalance::burn ? "burn" : "keep"),
                     static_cast<int64_t>(company.leaver_grace_days)}));
        TRY_VOID(database.run("UPDATE leavers SET due_ms = 0 WHERE attempts = 0"));
        TRY_VOID(database.run("DELETE FROM company_values"));
        sql::Executions rows;
        for (const CompanyValue& value : company.values) {
            rows.push_back(
                {value.id, static_cast<int64_t>(rows.size()), value.name, value.name_ja});
        }
        TRY_VOID(database.write_each(
            "INSERT INTO company_values(id, position, name, name_ja) VALUES ($1, $2, $3, $4)",
            std::move(rows)));
        return {};
    });
}

}  // namespace otento::payments
