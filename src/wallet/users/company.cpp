#include <wallet/users/company.hpp>

#include <wallet/store/events.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <ranges>
#include <set>

namespace otento::users {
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
    std::set<std::string_view> ids{store::REACTION_CATEGORY};
    for (const CompanyValue& value : values) {
        if (value.id.empty() || value.id.size() > VALUE_ID_BYTES_MAX ||
            !ids.insert(value.id).second) {
            return fail(INVALID_REQUEST, msg::value_id_invalid());
        }
        const auto is_too_long = [](const std::string& name) {
            return name.size() > COMPANY_NAME_BYTES_MAX;
        };
        if (value.name.empty() || is_too_long(value.name) ||
            std::ranges::any_of(value.names | std::views::values, is_too_long)) {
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
    const auto translated = found->names.find(std::string(in.code));
    return translated == found->names.end() ? found->name : translated->second;
}

void Company::set(std::string_view name, const std::string& value) {
    for (const Setting& setting : SETTINGS) {
        if (setting.name == name && setting.text != nullptr) {
            this->*setting.text = value;
        } else if (setting.name == name) {
            std::from_chars(value.data(), value.data() + value.size(), this->*setting.number);
        }
    }
}

std::string format_time(const std::string& format, uint64_t at_ms, const cctz::time_zone& zone) {
    const cctz::seconds time(static_cast<int64_t>(at_ms / 1'000));
    return cctz::format(format, cctz::time_point<cctz::seconds>(time), zone);
}

Outcome<Company> read_company(sql::Database& database) {
    constexpr std::string_view SELECT = R"(
        SELECT c.coin_name, c.logo, c.color, c.time_zone, c.language, c.leaver_balance, c.leaver_grace_days,
               v.id, v.name, v.name_ja
        FROM company c LEFT JOIN company_values v ON TRUE ORDER BY v.position)";
    TRY(const auto found,
        database.run_together(
            {{SELECT, sql::Executions(1)},
             {"SELECT name, subject, value FROM company_settings", sql::Executions(1)}}));
    const std::vector<sql::Row>& rows = found[0][0];
    if (rows.empty()) {
        return Company{};
    }
    Company out{.logo = rows[0].text("logo"),
                .language = language_from(rows[0].text("language")).value_or(Language{})};
    for (const Setting& setting : SETTINGS) {
        if (!setting.column.empty()) {
            out.set(setting.name, rows[0].text(setting.column));
        }
    }
    for (const sql::Row& row : rows) {
        if (!row.text("id").empty()) {
            out.values.push_back({.id = row.text("id"), .name = row.text("name")});
        }
        if (!row.text("name_ja").empty()) {
            out.values.back().names["ja"] = row.text("name_ja");
        }
    }
    for (const sql::Row& row : found[1][0]) {
        if (row.text("subject").empty()) {
            out.set(row.text("name"), row.text("value"));
        } else if (const auto value =
                       std::ranges::find(out.values, row.text("subject"), &CompanyValue::id);
                   value != out.values.end()) {
            value->names[row.text("name")] = row.text("value");
        }
    }
    return out;
}

Outcome<void> write_company(sql::Database& database, const Company& company) {
    TRY_VOID(validate_company(company));
    std::string update = "UPDATE company SET logo = $1, language = $2";
    std::vector<sql::Value> columns{company.logo, std::string(company.language.code)};
    sql::Executions settings;
    for (const Setting& setting : SETTINGS) {
        const std::string value = setting.text != nullptr ? company.*setting.text
                                                          : std::to_string(company.*setting.number);
        if (setting.column.empty()) {
            settings.push_back({std::string(setting.name), "", value});
        } else {
            columns.emplace_back(value);
            update += fmt::format(", {} = ${}", setting.column, columns.size());
        }
    }
    sql::Executions values;
    for (const CompanyValue& value : company.values) {
        values.push_back({value.id, std::ssize(values), value.name, ""});
        for (const auto& [language, name] : value.names) {
            if (language == "ja") {
                values.back().back() = name;
            } else {
                settings.push_back({language, value.id, name});
            }
        }
    }
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(database.run(update, columns));
        TRY_VOID(database.run("UPDATE leavers SET due_ms = 0 WHERE attempts = 0"));
        TRY_VOID(database.run("DELETE FROM company_values"));
        TRY_VOID(database.run("DELETE FROM company_settings"));
        TRY_VOID(database.write_each(
            "INSERT INTO company_values(id, position, name, name_ja) VALUES ($1, $2, $3, $4)",
            values));
        TRY_VOID(database.write_each(
            "INSERT INTO company_settings(name, subject, value) VALUES ($1, $2, $3)", settings));
        return {};
    });
}

}  // namespace otento::users
