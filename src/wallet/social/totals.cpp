#include <wallet/social/totals.hpp>

#include <wallet/store/events.hpp>

#include <set>

namespace otento::social {
namespace {

constexpr size_t MONTH_SIZE = std::string_view("2027-01").size();

constexpr std::string_view SELECT_TOTAL =
    "SELECT count, amount FROM bonus_totals WHERE scope = $1 AND subject = $2 AND name = $3";
constexpr std::string_view DELETE_TOTAL =
    "DELETE FROM bonus_totals WHERE scope = $1 AND subject = $2 AND name = $3";
constexpr std::string_view UPSERT_TOTAL = R"(
    INSERT INTO bonus_totals(scope, subject, name, count, amount) VALUES ($1, $2, $3, $4, $5)
    ON CONFLICT (scope, subject, name)
    DO UPDATE SET count = excluded.count, amount = excluded.amount)";

}  // namespace

Outcome<std::vector<Totals>> read_totals(sql::Database& database, std::string_view scope,
                                         std::span<const std::string> subjects) {
    constexpr std::string_view SELECT =
        "SELECT name, count, amount FROM bonus_totals WHERE scope = $1 AND subject = $2";
    sql::Executions keys;
    for (const std::string& subject : subjects) {
        keys.push_back({std::string(scope), subject});
    }
    TRY(const auto found, database.run_each(SELECT, std::move(keys)));
    std::vector<Totals> out(found.size());
    for (size_t i = 0; i < found.size(); ++i) {
        for (const sql::Row& row : found[i]) {
            out[i].emplace_hint(
                out[i].end(), row.text("name"),
                Total{.count = row.number("count"), .amount = row.amount("amount")});
        }
    }
    return out;
}

void TotalChanges::change(const IndexedBonus& bonus, const Total& by) {
    if (bonus.reversed || bonus.post.empty()) {
        return;
    }
    if (bonus.category == store::REACTION_CATEGORY) {
        changes_[REACTION_TOTALS][bonus.post][bonus.emoji] += by;
        return;
    }
    changes_[RECEIVED_TOTALS][bonus.receiver][bonus.category] += by;
    changes_[RECEIVER_TOTALS][bonus.receiver][bonus.month] += by;
    changes_[GIVER_TOTALS][bonus.giver][bonus.month + bonus.giver_department] += by;
    changes_[VALUE_TOTALS][bonus.month][bonus.category] += by;
    changes_[DEPARTMENT_TOTALS][bonus.month][bonus.giver_department] += by;
}

void TotalChanges::count_person(std::string_view scope, const Totals& totals, int64_t by) {
    std::set<std::string> months;
    const std::string* latest = nullptr;
    for (const auto& [name, total] : totals) {
        if (total.count != 0) {
            months.insert(name.substr(0, MONTH_SIZE));
            latest = &name;
        }
    }
    for (const std::string& month : months) {
        changes_[PARTICIPANT_TOTALS][month][std::string(scope)].count += by;
    }
    if (latest != nullptr && scope == GIVER_TOTALS) {
        changes_[LATEST_GIVER_TOTALS][*months.rbegin()][latest->substr(MONTH_SIZE)].count += by;
    }
}

Outcome<void> TotalChanges::recount_people(sql::Database& database, std::string_view scope) {
    std::vector<std::string> people;
    for (const auto& [address, totals] : changes_[scope]) {
        people.push_back(address);
    }
    TRY(auto stored, read_totals(database, scope, people));
    for (size_t i = 0; i < people.size(); ++i) {
        count_person(scope, stored[i], -1);
        for (const auto& [name, total] : changes_[scope][people[i]]) {
            stored[i][name] += total;
        }
        count_person(scope, stored[i], 1);
    }
    return {};
}

Outcome<void> TotalChanges::store(sql::Database& database) {
    TRY_VOID(recount_people(database, GIVER_TOTALS));
    TRY_VOID(recount_people(database, RECEIVER_TOTALS));
    sql::Executions keys;
    std::vector<Total> totals;
    for (const auto& [scope, subjects] : changes_) {
        for (const auto& [subject, names] : subjects) {
            for (const auto& [name, total] : names) {
                if (total.count != 0 || !total.amount.is_zero()) {
                    keys.push_back({std::string(scope), subject, name});
                    totals.push_back(total);
                }
            }
        }
    }
    TRY(const auto stored, database.run_each(SELECT_TOTAL, keys));
    sql::Executions written;
    sql::Executions deleted;
    for (size_t i = 0; i < keys.size(); ++i) {
        for (const sql::Row& row : stored[i]) {
            totals[i] += {.count = row.number("count"), .amount = row.amount("amount")};
        }
        if (totals[i].count == 0) {
            deleted.push_back(std::move(keys[i]));
        } else {
            keys[i].emplace_back(totals[i].count);
            keys[i].emplace_back(totals[i].amount.to_decimal());
            written.push_back(std::move(keys[i]));
        }
    }
    TRY_VOID(database.write_each(DELETE_TOTAL, std::move(deleted)));
    TRY_VOID(database.write_each(UPSERT_TOTAL, std::move(written)));
    return {};
}

}  // namespace otento::social
