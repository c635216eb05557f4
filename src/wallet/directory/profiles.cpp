#include <wallet/directory/profiles.hpp>

#include <wallet/accounts/employees.hpp>
#include <wallet/accounts/provisioning.hpp>
#include <wallet/directory/error_codes.hpp>
#include <wallet/users/images.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_text.hpp>

namespace otento::directory {
namespace {

using users::User;

/// The number of departments that a search reads at a time.
constexpr int64_t DEPARTMENT_BATCH = 1'000;

constexpr std::string_view SELECT_DEPARTMENTS = R"(
    SELECT department, count(*) AS users FROM people WHERE department > $1 AND active = 1
    GROUP BY department ORDER BY department LIMIT $2)";

Outcome<void> check_department_change(sql::Database& database, const User& user,
                                      const std::string& department) {
    TRY(const auto directory, accounts::read_provisioning(database, user.id));
    if (directory.manages_profile()) {
        return fail(PROFILE_MANAGED, msg::department_managed());
    }
    // Joining or leaving such a department could raise the user's own allowance.
    TRY(const auto overrides,
        database.run(
            "SELECT 1 FROM allowance_overrides WHERE person = '' AND department IN ($1, $2)",
            {user.department, department}));
    if (!overrides.empty()) {
        return fail(PROFILE_MANAGED, msg::department_has_allowance());
    }
    return {};
}

/// Changes the reading and the department. The caller must have called lock_users().
Outcome<void> change_indexed_fields(sql::Database& database, const User& before,
                                    const ProfileChange& change) {
    User after = before;
    TRY(after.reading, accounts::parse_reading(change.reading.value_or(before.reading)));
    TRY(after.department,
        accounts::parse_department(change.department.value_or(before.department)));
    if (after.department != before.department) {
        TRY_VOID(check_department_change(database, before, after.department));
    }
    return users::save_user_details(database, before, after);
}

Outcome<void> change_picture(sql::Database& database, const std::string& user_id,
                             const std::string& base64) {
    TRY(const auto rows,
        database.run(database.locking("SELECT picture FROM people WHERE id = $1"), {user_id}));
    TRY(const std::string hash,
        users::replace_image(database, "user " + user_id, rows[0].text(), base64));
    TRY_VOID(database.run("UPDATE people SET picture = $2 WHERE id = $1", {user_id, hash}));
    return {};
}

}  // namespace

Outcome<User> change_profile(sql::Database& database, const std::string& user_id,
                             const ProfileChange& change) {
    if (change.language && !change.language->empty() && !language_from(*change.language)) {
        return fail(INVALID_REQUEST,
                    msg::field_not_one_of({.choices = language_codes(", "), .name = "language"}));
    }
    return sql::transact(database, [&]() -> Outcome<User> {
        TRY(User user, users::find_owner(database, user_id));
        // The lock makes the next search read all users again, so it is taken only for a change.
        if (change.reading.value_or(user.reading) != user.reading ||
            change.department.value_or(user.department) != user.department) {
            TRY_VOID(users::lock_users(database));
            TRY(user, users::find_owner(database, user_id));
            TRY_VOID(change_indexed_fields(database, user, change));
        }
        if (change.picture) {
            TRY_VOID(change_picture(database, user.id, *change.picture));
        }
        if (change.language) {
            TRY_VOID(database.run("UPDATE people SET language = $2 WHERE id = $1",
                                  {user.id, *change.language}));
        }
        return users::find_owner(database, user.id);
    });
}

Outcome<std::vector<Department>> list_departments(sql::Database& database,
                                                  const DepartmentQuery& query) {
    const std::string form = users::search_form(query.text);
    const int64_t batch = form.empty() ? static_cast<int64_t>(query.limit) : DEPARTMENT_BATCH;
    std::vector<Department> out;
    for (std::string after = query.after;;) {
        TRY(const auto rows, database.run(SELECT_DEPARTMENTS, {after, batch}));
        for (const sql::Row& row : rows) {
            after = row.text("department");
            if (out.size() < query.limit && users::search_form(after).contains(form)) {
                out.push_back({.name = after, .users = row.natural("users")});
            }
        }
        if (out.size() == query.limit || std::ssize(rows) < batch) {
            return out;
        }
    }
}

}  // namespace otento::directory
