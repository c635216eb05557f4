#include <wallet/users/user_emails.hpp>

#include <wallet/users/user_search.hpp>
#include <wallet/users/user_text.hpp>

#include <algorithm>
#include <map>

namespace otento::users {
namespace {

// The stored states sort alphabetically in the order of EmailState.
constexpr std::string_view EMAIL_HOLDERS = R"(, e.state
    FROM user_emails e JOIN people p ON p.id = e.person WHERE e.email = $1
    ORDER BY e.state, p.active DESC, p.created_ms, p.id)";

constexpr std::string_view UPSERT_USER_EMAIL = R"(
    INSERT INTO user_emails(email, person, state) VALUES ($1, $2, $3)
    ON CONFLICT (email, person) DO UPDATE SET state = excluded.state
    WHERE excluded.state < user_emails.state)";

constexpr std::string_view SELECT_SHARED_EMAILS = R"(
    SELECT e.email FROM user_emails e JOIN people p ON p.id = e.person
    WHERE e.email > $1 AND e.state <> 'former' AND p.active = 1
      AND EXISTS (SELECT 1 FROM user_emails o WHERE o.email = e.email AND o.person <> e.person)
    GROUP BY e.email HAVING count(*) > 1 ORDER BY e.email LIMIT $2)";

constexpr std::string_view UPDATE_USER_DETAILS = R"(
    UPDATE people SET name = $2, email = $3, email_trusted = $4, sort_key = $5, search_text = $6,
                      department = $7, reading = $8, named_by_hr = $9, login_name = $10
    WHERE id = $1)";

Outcome<void> add_former_email(sql::Database& database, const std::string& user_id,
                               std::string_view address) {
    if (const std::string email = normalize_email(address); !email.empty()) {
        TRY_VOID(database.run(UPSERT_USER_EMAIL, {email, user_id, std::string("former")}));
    }
    return {};
}

Outcome<void> write_user_details(sql::Database& database, const User& user) {
    TRY_VOID(database.run(UPDATE_USER_DETAILS,
                          {user.id, user.name, user.email, int64_t{user.email_trusted},
                           sort_key_of(user), search_text_of(user), user.department, user.reading,
                           int64_t{user.named_by_hr}, user.login_name}));
    TRY_VOID(add_search_terms(database, {&user, 1}));
    return add_current_emails(database, {&user, 1});
}

std::vector<EmailHolder> holders_in(const std::vector<sql::Row>& rows) {
    std::vector<EmailHolder> out;
    for (const sql::Row& row : rows) {
        const std::string state = row.text("state");
        out.push_back({.user = user_from_row(row),
                       .state = state == "current"  ? EmailState::current
                                : state == "former" ? EmailState::former
                                                    : EmailState::unverified});
    }
    return out;
}

Outcome<Payee> payee_among(std::vector<EmailHolder> holders) {
    if (holders.empty()) {
        return fail(USER_NOT_FOUND, msg::email_unknown());
    }
    EmailHolder& first = holders[0];
    if (first.state == EmailState::unverified) {
        return fail(USER_NOT_FOUND, msg::email_unverified());
    }
    if (!first.user.active) {
        return fail(ACCOUNT_DISABLED, msg::email_of_disabled_user());
    }
    if (holders.size() > 1 && holders[1].state == first.state && holders[1].user.active) {
        return fail(AMBIGUOUS_EMAIL, msg::email_ambiguous());
    }
    return Payee{.user = std::move(first.user),
                 .is_former_address = first.state == EmailState::former};
}

}  // namespace

Outcome<std::vector<EmailHolder>> find_email_holders(sql::Database& database,
                                                     const std::string& email) {
    static const std::string QUERY = select_users(EMAIL_HOLDERS);
    TRY(const auto rows, database.run(QUERY, {email}));
    return holders_in(rows);
}

Outcome<std::vector<std::vector<EmailHolder>>> find_holders_of_emails(
    sql::Database& database, std::span<const std::string> emails) {
    sql::Executions keys;
    for (const std::string& email : emails) {
        keys.push_back({email});
    }
    TRY(const auto found, database.run_each(select_users(EMAIL_HOLDERS), std::move(keys)));
    std::vector<std::vector<EmailHolder>> out;
    out.reserve(found.size());
    std::ranges::transform(found, std::back_inserter(out), holders_in);
    return out;
}

Outcome<Payee> find_payee(sql::Database& database, std::string_view email) {
    TRY(auto holders, find_email_holders(database, normalize_email(email)));
    return payee_among(std::move(holders));
}

Outcome<std::vector<Outcome<Payee>>> find_payees(sql::Database& database,
                                                 std::span<const std::string_view> emails) {
    std::vector<std::string> normalized;
    std::ranges::transform(emails, std::back_inserter(normalized), normalize_email);
    TRY(auto found, find_holders_of_emails(database, normalized));
    std::vector<Outcome<Payee>> out;
    out.reserve(found.size());
    for (std::vector<EmailHolder>& holders : found) {
        out.push_back(payee_among(std::move(holders)));
    }
    return out;
}

Outcome<std::vector<DuplicateGroup>> list_duplicates(sql::Database& database,
                                                     const std::string& after, int64_t limit) {
    TRY(const auto rows, database.run(SELECT_SHARED_EMAILS, {after, limit}));
    std::vector<DuplicateGroup> out;
    for (const sql::Row& row : rows) {
        DuplicateGroup group{.email = row.text()};
        TRY(auto holders, find_email_holders(database, group.email));
        for (EmailHolder& holder : holders) {
            if (holder.user.active && holder.state != EmailState::former) {
                group.users.push_back(std::move(holder.user));
            }
        }
        out.push_back(std::move(group));
    }
    return out;
}

Outcome<void> add_current_emails(sql::Database& database, std::span<const User> users) {
    sql::Executions rows;
    for (const User& user : users) {
        if (std::string email = normalize_email(user.email); !email.empty()) {
            rows.push_back({std::move(email), user.id,
                            std::string(user.email_trusted ? "current" : "unverified")});
        }
    }
    TRY_VOID(database.run_each(UPSERT_USER_EMAIL, std::move(rows)));
    return {};
}

Outcome<void> save_user_details(sql::Database& database, const User& before, const User& after) {
    TRY_VOID(remove_search_terms(database, before));
    TRY_VOID(database.run("DELETE FROM user_emails WHERE person = $1 AND state = 'unverified'",
                          {after.id}));
    TRY_VOID(database.run("UPDATE user_emails SET state = 'former' WHERE person = $1", {after.id}));
    return write_user_details(database, after);
}

Outcome<void> index_new_users(sql::Database& database) {
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY(const auto rows,
            database.run(select_users(", p.issuer FROM people p WHERE p.sort_key = ''")));
        if (rows.empty()) {
            return {};
        }
        TRY_VOID(lock_users(database));
        TRY(const auto proven_rows, database.run("SELECT person, email FROM proven_emails"));
        std::map<std::string, std::vector<std::string>> proven;
        for (const sql::Row& row : proven_rows) {
            proven[row.text("person")].push_back(normalize_email(row.text("email")));
        }
        for (const sql::Row& row : rows) {
            User user = user_from_row(row);
            const std::string email = normalize_email(user.email);
            const std::vector<std::string>& verified = proven[user.id];
            user.email_trusted = !email.empty() && (row.text("issuer") == IMPORT_ISSUER ||
                                                    std::ranges::count(verified, email) != 0);
            TRY_VOID(write_user_details(database, user));
            for (const std::string& address : verified) {
                TRY_VOID(add_former_email(database, user.id, address));
            }
        }
        return {};
    });
}

}  // namespace otento::users
