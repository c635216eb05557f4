#include <wallet/users/users.hpp>

#include <common/base/hex.hpp>
#include <wallet/store/metadata.hpp>
#include <wallet/store/schema.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_ids.hpp>
#include <wallet/users/user_search.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace otento::users {
namespace {

using store::now_ms;

constexpr std::array<std::string_view, 3> ROLES{"user", "auditor", "admin"};
constexpr std::array<std::string_view, 4> ROLE_SOURCES{"wallet", "login", "scim", "first-admins"};

constexpr std::string_view INSERT_USER = R"(
    INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key, nonce,
                       created_ms, email_trusted, sort_key, search_text, department, reading,
                       named_by_hr)
    VALUES ($1, $2, $3, $4, $5, $6, 1, $7, $8, 0, $9, $10, $11, $12, $13, $14, $15)
    ON CONFLICT DO NOTHING RETURNING id)";

constexpr std::string_view SELECT_LOGIN_OF_ACCOUNT = R"(
    SELECT 1 FROM people WHERE id = $1 AND issuer <> $2
    UNION ALL
    SELECT 1 FROM people WHERE merged_into = $1 AND merged_into <> '' AND issuer <> $2)";

// Counting a chat link code as used invalidates the one that the user has seen.
constexpr std::string_view REVOKE_ACCESS[] = {
    "DELETE FROM sessions WHERE person = $1",
    "DELETE FROM tokens WHERE person = $1",
    "UPDATE people SET chat_link_count = chat_link_count + 1, rehired = 0 WHERE id = $1",
    "DELETE FROM leavers WHERE person = $1",
};

/// Runs an SQL query for the treasury account's stored key and returns that key. The treasury
/// account's ID is bound to $1.
Outcome<std::string> query_treasury_key(sql::Database& database, std::string_view statement) {
    TRY(const auto rows, database.run(statement, {std::string(TREASURY_ID)}));
    if (rows.empty()) {
        return fail(WALLET_NOT_INITIALIZED, msg::treasury_missing());
    }
    return rows[0].text();
}

bool is_active_admin(const User& user) {
    return user.active && user.role == Role::admin;
}

/// Revokes a user's credentials when the account is disabled or enabled, so that none outlasts the
/// time in between, and keeps the table `leavers` current.
Outcome<void> record_active_change(sql::Database& database, const User& user) {
    for (const std::string_view statement : REVOKE_ACCESS) {
        TRY_VOID(database.run(statement, {user.id}));
    }
    TRY_VOID(on_access_revoked.run(database, user));
    if (!user.active) {
        TRY_VOID(database.run(
            "INSERT INTO leavers(person, at_ms) VALUES ($1, $2) ON CONFLICT DO NOTHING",
            {user.id, static_cast<int64_t>(now_ms())}));
    }
    return {};
}

}  // namespace

std::string_view to_string(Role role) noexcept {
    return ROLES[static_cast<size_t>(role)];
}

std::optional<Role> role_from(std::string_view text) noexcept {
    const auto found = std::ranges::find(ROLES, text);
    return found == ROLES.end() ? std::nullopt
                                : std::optional(static_cast<Role>(found - ROLES.begin()));
}

std::string_view to_string(RoleSource source) noexcept {
    return ROLE_SOURCES[static_cast<size_t>(source)];
}

User user_from_row(const sql::Row& row) {
    const auto source = std::ranges::find(ROLE_SOURCES, row.text("role_source"));
    return {.id = row.text("id"),
            .name = row.text("name"),
            .email = row.text("email"),
            .role = role_from(row.text("role")).value_or(Role::user),
            .active = row.flag("active"),
            .address = row.address("address"),
            .email_trusted = row.flag("email_trusted"),
            .merged_into = row.text("merged_into"),
            .chat_link_count = row.number("chat_link_count"),
            .department = row.text("department"),
            .reading = row.text("reading"),
            .picture = row.text("picture"),
            .language = language_from(row.text("language")),
            .role_source = source == ROLE_SOURCES.end()
                               ? RoleSource::wallet
                               : static_cast<RoleSource>(source - ROLE_SOURCES.begin()),
            .named_by_hr = row.flag("named_by_hr"),
            .login_name = row.text("login_name")};
}

std::string select_users(std::string_view rest) {
    return fmt::format("SELECT {} {}", USER_COLUMNS, rest);
}

Outcome<AccountKey> create_account_key(sql::Database& database, custody::Signer& signer,
                                       const UserProfile& profile) {
    std::string id = TREASURY_ID;
    if (profile.issuer != TREASURY_ID) {
        TRY(id, new_user_id(database, {.issuer = profile.issuer, .subject = profile.subject}));
    }
    return create_account_key(signer, std::move(id));
}

Outcome<AccountKey> create_account_key(custody::Signer& signer, std::string id) {
    auto key = signer.make_key(id);
    if (!key) {
        return fail(SIGNER_UNAVAILABLE, key.error());
    }
    return AccountKey{.id = std::move(id), .key = *std::move(key)};
}

Outcome<std::vector<User>> insert_users(sql::Database& database, std::span<const NewUser> added) {
    std::vector<User> users;
    sql::Executions rows;
    for (const auto& [profile, account, department, reading] : added) {
        const User& user = users.emplace_back(
            User{.id = account.id,
                 .name = profile.name,
                 .email = profile.email,
                 .role = profile.role,
                 .address = account.key.address,
                 .email_trusted = profile.email_verified.value_or(false) && !profile.email.empty(),
                 .department = department,
                 .reading = reading,
                 .named_by_hr = profile.issuer == IMPORT_ISSUER && profile.name != profile.email});
        rows.push_back({user.id, profile.issuer, profile.subject, user.name, user.email,
                        std::string(to_string(user.role)), to_hex0x(user.address),
                        account.key.stored_key, static_cast<int64_t>(now_ms()),
                        int64_t{user.email_trusted}, sort_key_of(user), search_text_of(user),
                        user.department, user.reading, int64_t{user.named_by_hr}});
    }
    TRY(const auto inserted, database.run_each(INSERT_USER, std::move(rows)));
    if (std::ranges::any_of(inserted, &std::vector<sql::Row>::empty)) {
        return fail(ACCOUNT_CONFLICT, msg::account_conflict());
    }
    TRY_VOID(add_search_terms(database, users));
    TRY_VOID(add_current_emails(database, users));
    return users;
}

Outcome<User> insert_user(sql::Database& database, const UserProfile& profile,
                          const AccountKey& account) {
    const NewUser added{.profile = profile, .account = account};
    TRY(auto users, insert_users(database, {&added, 1}));
    return std::move(users.front());
}

Outcome<void> lock_users(sql::Database& database) {
    TRY_VOID(database.run("UPDATE marks SET value = value WHERE name = $1",
                          {std::string(store::SCHEMA_VERSION_KEY)}));
    return store::write_metadata(database, store::USERS_REVISION_KEY, store::new_id());
}

Outcome<std::optional<User>> find_user(sql::Database& database, const std::string& id) {
    static const std::string QUERY = select_users("FROM people p WHERE p.id = $1");
    TRY(const auto rows, database.run(QUERY, {id}));
    return rows.empty() || id == PAYROLL_KEY_ID ? std::nullopt
                                                : std::optional(user_from_row(rows[0]));
}

Outcome<std::vector<User>> merged_accounts(sql::Database& database, const std::string& user_id) {
    static const std::string QUERY =
        select_users("FROM people p WHERE p.merged_into = $1 AND p.merged_into <> ''");
    TRY(const auto rows, database.run(QUERY, {user_id}));
    std::vector<User> out;
    std::ranges::transform(rows, std::back_inserter(out), user_from_row);
    return out;
}

Outcome<std::vector<std::string>> account_ids(sql::Database& database, const User& user) {
    TRY(const auto duplicates, merged_accounts(database, user.id));
    std::vector<std::string> out{user.id};
    for (const User& duplicate : duplicates) {
        out.push_back(duplicate.id);
    }
    return out;
}

Outcome<bool> is_unclaimed_import(sql::Database& database, const std::string& id) {
    TRY(const auto logins, database.run(SELECT_LOGIN_OF_ACCOUNT, {id, std::string(IMPORT_ISSUER)}));
    return logins.empty();
}

Outcome<std::vector<User>> search_users(sql::Database& database, std::string_view query,
                                        bool include_disabled, int64_t limit) {
    TRY(UserPage page, list_users(database, {.text = std::string(query),
                                             .include_disabled = include_disabled,
                                             .limit = limit}));
    return std::move(page.users);
}

Outcome<bool> allows_demo_login(sql::Database& database, const User& user) {
    TRY(const auto demo,
        database.run("SELECT id FROM people WHERE issuer = $1", {std::string(DEMO_ISSUER)}));
    if (std::ranges::any_of(demo, [&](const sql::Row& row) { return row.text() == user.id; })) {
        return true;
    }
    return demo.empty() ? Outcome<bool>(false) : is_unclaimed_import(database, user.id);
}

Outcome<std::vector<User>> list_demo_users(sql::Database& database) {
    std::vector<User> out;
    for (const char* issuer : {DEMO_ISSUER, IMPORT_ISSUER}) {
        TRY(const auto rows, database.run(select_users("FROM people p WHERE p.issuer = $1 AND "
                                                       "p.active = 1 ORDER BY p.subject LIMIT 100"),
                                          {std::string(issuer)}));
        std::ranges::transform(rows, std::back_inserter(out), user_from_row);
        if (out.empty()) {
            break;
        }
    }
    std::ranges::sort(out, {}, [](const User& user) { return std::tie(user.name, user.id); });
    return out;
}

Outcome<int64_t> count_active_admins(sql::Database& database) {
    TRY(const auto rows,
        database.run("SELECT count(*) FROM people WHERE role = 'admin' AND active = 1"));
    return rows[0].number();
}

Outcome<User> update_user(sql::Database& database, const std::string& id,
                          const UserUpdate& change) {
    return sql::transact(database, [&]() -> Outcome<User> {
        // Without the lock, two administrators could demote each other, each counting the other as
        // the remaining one.
        TRY_VOID(lock_users(database));
        TRY(auto user, find_user(database, id));
        if (!user || id == TREASURY_ID || !user->merged_into.empty()) {
            return fail(USER_NOT_FOUND, msg::user_not_found());
        }
        const bool was_active_admin = is_active_admin(*user);
        const bool was_active = user->active;
        user->role = change.role.value_or(user->role);
        user->role_source = change.role ? change.source : user->role_source;
        user->active = change.active.value_or(user->active);
        TRY(const int64_t admins, count_active_admins(database));
        if (was_active_admin && !is_active_admin(*user) && admins <= 1) {
            return fail(LAST_ADMINISTRATOR, msg::last_administrator());
        }
        TRY_VOID(
            database.run("UPDATE people SET role = $2, active = $3, role_source = $4 WHERE id = $1",
                         {id, std::string(to_string(user->role)), int64_t{user->active},
                          std::string(to_string(user->role_source))}));
        if (user->active != was_active) {
            TRY_VOID(record_active_change(database, *user));
        }
        return *std::move(user);
    });
}

Outcome<void> check_master_key(sql::Database& database, custody::Signer& signer) {
    // The payroll key is derived from the master key, so its address identifies that key. It also
    // does so in a database of an earlier release.
    TRY(const AccountKey derived, create_account_key(signer, PAYROLL_KEY_ID));
    const std::string own = to_hex0x(derived.key.address);
    TRY(const auto stored, database.run("SELECT address FROM people WHERE id = $1", {derived.id}));
    TRY(const std::string expected, store::init_metadata(database, store::MASTER_KEY_CHECK_KEY,
                                                         stored.empty() ? own : stored[0].text()));
    return own == expected ? Outcome<void>{} : Err(master_key_mismatch());
}

Error master_key_mismatch() {
    return {MASTER_KEY_MISMATCH, msg::master_key_mismatch()};
}

Outcome<std::string> read_treasury_key(sql::Database& database) {
    return query_treasury_key(database, "SELECT sealed_key FROM people WHERE id = $1");
}

Outcome<std::string> reserve_deployment_nonce(sql::Database& database) {
    return query_treasury_key(database,
                              "UPDATE people SET nonce = 1 WHERE id = $1 RETURNING sealed_key");
}

std::string colleague_name(const User& user) {
    return user.email_trusted || user.name != user.email ? user.name
                                                         : user.name.substr(0, user.name.find('@'));
}

Outcome<void> prepare_tables(sql::Database& database) {
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(store::apply_schema(database, store::migrations()));
        return index_new_users(database);
    });
}

Outcome<User> find_owner(sql::Database& database, const std::string& id) {
    TRY(auto user, find_user(database, id));
    if (user && !user->merged_into.empty()) {
        TRY(user, find_user(database, std::string(user->merged_into)));
    }
    if (!user || id == TREASURY_ID) {
        return fail(USER_NOT_FOUND, msg::user_not_found());
    }
    return *std::move(user);
}

}  // namespace otento::users
