#include <wallet/social/statistics.hpp>

#include <common/base/hex.hpp>
#include <wallet/social/post_index.hpp>
#include <wallet/social/supply.hpp>
#include <wallet/users/company.hpp>

#include <algorithm>
#include <functional>

namespace otento::social {
namespace {

/// The most values in a list. A client of /api/bonuses can invent any number of categories.
constexpr size_t VALUES_LISTED_MAX = 50;

Total sum_of(const Totals& totals) {
    Total out;
    for (const auto& [name, total] : totals) {
        out += total;
    }
    return out;
}

Totals sum_by_name(const std::vector<Totals>& all) {
    Totals out;
    for (const Totals& totals : all) {
        for (const auto& [name, total] : totals) {
            out[name] += total;
        }
    }
    return out;
}

std::vector<ValueTotal> ranked_values(const Totals& totals) {
    std::vector<ValueTotal> out;
    for (const auto& [value, total] : totals) {
        out.push_back({.value = value, .total = total});
    }
    std::ranges::sort(out, {}, [](const ValueTotal& one) {
        return std::pair(-one.total.count, std::string_view(one.value));
    });
    out.resize(std::min(out.size(), VALUES_LISTED_MAX));
    return out;
}

Outcome<std::vector<DepartmentTotal>> read_department_totals(
    sql::Database& database, const std::vector<std::string>& months) {
    // The treasury account is subtracted afterwards, so that the count needs only an index.
    constexpr std::string_view COUNT_USERS = R"(
        SELECT department, CAST(sum(active) AS BIGINT) AS users FROM people GROUP BY department
        UNION ALL SELECT department, -active FROM people WHERE id = $1)";
    TRY(const auto users, database.run(COUNT_USERS, {std::string(users::TREASURY_ID)}));
    TRY(const auto given, read_totals(database, DEPARTMENT_TOTALS, months));
    TRY(const auto givers, read_totals(database, LATEST_GIVER_TOTALS, months));
    std::map<std::string, DepartmentTotal> all;
    for (const sql::Row& row : users) {
        all[row.text("department")].users += row.number("users");
    }
    for (const auto& [department, total] : sum_by_name(given)) {
        all[department].given = total;
    }
    for (const auto& [department, total] : sum_by_name(givers)) {
        all[department].givers = total.count;
    }
    std::vector<DepartmentTotal> out;
    for (auto& [department, total] : all) {
        if (total.users != 0 || total.given.count != 0) {
            total.department = department;
            out.push_back(std::move(total));
        }
    }
    std::ranges::sort(out, {}, [](const DepartmentTotal& one) {
        return std::pair(-one.given.count, std::string_view(one.department));
    });
    return out;
}

}  // namespace

Outcome<Recognition> read_recognition(sql::Database& database, const User& person) {
    const std::string address = to_hex0x(person.address);
    TRY(const auto received, read_totals(database, RECEIVED_TOTALS, {&address, 1}));
    TRY(const auto given, read_totals(database, GIVER_TOTALS, {&address, 1}));
    // Any other category is the giver's own text, which no administrator could hide here.
    TRY(const users::Company company, users::read_company(database));
    Totals by_value = received[0];
    std::erase_if(by_value, [&](const auto& total) {
        return !total.first.empty() &&
               std::ranges::count(company.values, total.first, &users::CompanyValue::id) == 0;
    });
    return Recognition{.received = sum_of(received[0]),
                       .given_count = sum_of(given[0]).count,
                       .values = ranked_values(by_value)};
}

Outcome<Overview> read_overview(sql::Database& database, int64_t months, uint64_t now_ms) {
    TRY(const users::Company company, users::read_company(database));
    const cctz::time_zone zone = company.zone();
    const cctz::civil_month current = month_at(static_cast<int64_t>(now_ms), zone);
    Overview out;
    TRY(out.circulation, current_supply(database));
    std::vector<std::string> names;
    for (cctz::civil_month month = current - (months - 1); month <= current; ++month) {
        names.push_back(month_name(month));
        out.months.push_back({.month = names.back(), .circulation = out.circulation});
        if (month != current) {
            const auto end = cctz::convert(cctz::civil_second(month + 1), zone);
            TRY(out.months.back().circulation,
                supply_before(database, end.time_since_epoch().count() * 1000));
        }
    }
    TRY(const auto values, read_totals(database, VALUE_TOTALS, names));
    TRY(auto participants, read_totals(database, PARTICIPANT_TOTALS, names));
    for (size_t i = 0; i < names.size(); ++i) {
        out.months[i].bonuses = sum_of(values[i]);
        out.months[i].givers = participants[i][std::string(GIVER_TOTALS)].count;
        out.months[i].receivers = participants[i][std::string(RECEIVER_TOTALS)].count;
    }
    out.values = ranked_values(sum_by_name(values));
    TRY(out.departments, read_department_totals(database, names));
    for (const DepartmentTotal& department : out.departments) {
        out.users += department.users;
    }
    return out;
}

}  // namespace otento::social
