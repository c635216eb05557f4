#include <wallet/payments/users.hpp>

#include <common/base/hex.hpp>
#include <wallet/payments/metadata.hpp>
#include <wallet/payments/recovery.hpp>

#include <algorithm>
#include <array>

namespace otento::payments {
namespace {

constexpr std::array<std::string_view, 3> ROLES{"user", "auditor", "admin"};
constexpr std::string_view SELECT_USER =
    "SELECT id, name, email, role, active, address FROM people WHERE ";

constexpr std::string_view INSERT_USER = R"(
    INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key, nonce,
                       created_ms)
    VALUES ($1, $2, $3, $4, $5, $6, 1, $7, $8, 0, $9)
    ON CONFLICT DO NOTHING)";

/// The SQL statement that assigns an account imported from CSV to the user who has logged in with
/// the same, verified email address.
constexpr std::string_view CLAIM_IMPORTED_USER = R"(
    UPDATE people SET issuer = $1, subject = $2
    WHERE issuer = $3 AND subject = $4
      AND NOT EXISTS (SELECT 1 FROM people WHERE issuer = $1 AND subject = $2))";

constexpr std::string_view UPSERT_VERIFIED_EMAIL = R"(
    INSERT INTO proven_emails(email, person) VALUES ($1, $2)
    ON CONFLICT (email) DO UPDATE SET person = excluded.person)";

constexpr std::string_view SEARCH_CONDITION = R"(
    (lower(name) LIKE lower($1) ESCAPE '\' OR lower(email) LIKE lower($1) ESCAPE '\')
    AND active >= $2 AND id <> 'office'
    ORDER BY name, id LIMIT $3)";

User user_from_row(const sql::Row& row) {
    return {.id = row.text(0),
            .name = row.text(1),
            .email = row.text(2),
            .role = role_from(row.text(3)).value_or(Role::user),
            .active = row.number(4) != 0,
            .address = fixed_from_hex<20>(row.text(5)).value_or(Address{})};
}

Outcome<std::optional<User>> find_one(sql::Database& database, std::string_view condition,
                                      std::vector<sql::Value> values) {
    TRY(const auto rows,
        database.run(std::string(SELECT_USER) + std::string(condition), std::move(values)));
    return rows.empty() ? std::nullopt : std::optional(user_from_row(rows[0]));
}

Outcome<std::optional<User>> find_by_identity(sql::Database& database, const std::string& issuer,
                                              const std::string& subject) {
    return find_one(database, "issuer = $1 AND subject = $2", {issuer, subject});
}

Outcome<void> set_role(sql::Database& database, const std::string& id, Role role) {
    TRY_VOID(database.run("UPDATE people SET role = $2 WHERE id = $1",
                          {id, std::string(to_string(role))}));
    return {};
}

/// Runs an SQL query for the treasury account's stored key and returns that key. The treasury
/// account's ID is bound to $1.
Outcome<std::string> query_treasury_key(sql::Database& database, std::string_view statement) {
    TRY(const auto rows, database.run(statement, {std::string(TREASURY_ID)}));
    if (rows.empty()) {
        return Err(Error(
            WALLET_NOT_INITIALIZED,
            "the database has no treasury account; run 'otento-wallet init' or restore a backup"));
    }
    return rows[0].text(0);
}

/// Returns the user whose current email address is `email`, if the identity provider has verified
/// that address for them.
Outcome<std::optional<User>> find_by_verified_email(sql::Database& database,
                                                    const std::string& email) {
    return find_one(database,
                    "id = (SELECT person FROM proven_emails WHERE email = $1) AND email = $1",
                    {email});
}

Outcome<User> find_or_create(sql::Database& database, custody::Signer& signer,
                             const UserProfile& profile) {
    const auto find_existing = [&] {
        return find_by_identity(database, profile.issuer, profile.subject);
    };
    TRY(auto user, find_existing());
    // A token without a name claim has the subject as its name. It must not overwrite a real name.
    const bool has_name = profile.name != profile.subject;
    if (user && has_name && (user->name != profile.name || user->email != profile.email)) {
        user->name = profile.name;
        user->email = profile.email;
        TRY_VOID(database.run("UPDATE people SET name = $2, email = $3 WHERE id = $1",
                              {user->id, user->name, user->email}));
    }
    if (user) {
        return *std::move(user);
    }
    TRY(const std::string derived, new_user_id(database, {profile.issuer, profile.subject}));
    const std::string id = profile.issuer == TREASURY_ID ? TREASURY_ID : derived;
    const auto key = signer.make_key(id);
    if (!key) {
        return Err(Error(SIGNER_UNAVAILABLE, key.error()));
    }
    // Ignore conflicts on any column: two instances that both create the treasury account collide
    // on its ID before they collide on issuer and subject.
    TRY_VOID(
        database.run(INSERT_USER, {id, profile.issuer, profile.subject, profile.name, profile.email,
                                   std::string(to_string(profile.role)), to_hex0x(key->address),
                                   key->stored_key, static_cast<int64_t>(now_ms())}));
    // Read the row back, because another instance may have inserted it first.
    TRY(user, find_existing());
    if (!user) {
        return Err(
            Error(ACCOUNT_CONFLICT,
                  "cannot create the account: its key or ID already belongs to another account"));
    }
    return *std::move(user);
}

bool is_active_admin(const User& user) {
    return user.active && user.role == Role::admin;
}

/// Returns a LIKE pattern that matches text containing `query`, using '\' as the escape.
std::string like_pattern(std::string_view query) {
    std::string out = "%";
    for (const char c : query) {
        if (c == '%' || c == '_' || c == '\\') {
            out.push_back('\\');
        }
        out.push_back(c);
    }
    return out + "%";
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

Outcome<User> register_user(sql::Database& database, custody::Signer& signer,
                            const UserProfile& profile) {
    if (profile.issuer == IMPORT_ISSUER) {
        TRY(auto logged_in, find_by_verified_email(database, profile.email));
        if (logged_in) {
            return *std::move(logged_in);
        }
    }
    if (!profile.email_verified || profile.email.empty()) {
        return find_or_create(database, signer, profile);
    }
    TRY_VOID(database.run(CLAIM_IMPORTED_USER, {profile.issuer, profile.subject,
                                                std::string(IMPORT_ISSUER), profile.email}));
    TRY(User user, find_or_create(database, signer, profile));
    TRY(const auto owner, find_by_verified_email(database, profile.email));
    if (!owner || owner->id != user.id) {
        TRY_VOID(database.run(UPSERT_VERIFIED_EMAIL, {profile.email, user.id}));
    }
    return user;
}

Outcome<std::optional<User>> find_user(sql::Database& database, const std::string& id) {
    return find_one(database, "id = $1", {id});
}

Outcome<std::vector<User>> search_users(sql::Database& database, std::string_view query,
                                        bool include_disabled, int64_t limit) {
    TRY(const auto rows,
        database.run(std::string(SELECT_USER) + std::string(SEARCH_CONDITION),
                     {like_pattern(query), int64_t{include_disabled ? 0 : 1}, limit}));
    std::vector<User> out;
    std::ranges::transform(rows, std::back_inserter(out), user_from_row);
    return out;
}

Outcome<User> update_user(sql::Database& database, const std::string& id,
                          const UserUpdate& change) {
    return sql::transact(database, [&]() -> Outcome<User> {
        // Serialize all changes on one metadata row. Otherwise two administrators could demote each
        // other, each counting the other as the remaining one.
        TRY_VOID(database.run("UPDATE marks SET value = value WHERE name = $1",
                              {std::string(SCHEMA_VERSION_KEY)}));
        TRY(auto user, find_user(database, id));
        if (!user || id == TREASURY_ID) {
            return Err(Error(USER_NOT_FOUND, "no user has this ID"));
        }
        const bool was_active_admin = is_active_admin(*user);
        user->role = change.role.value_or(user->role);
        user->active = change.active.value_or(user->active);
        TRY(const auto admins,
            database.run("SELECT count(*) FROM people WHERE role = 'admin' AND active = 1"));
        if (was_active_admin && !is_active_admin(*user) && admins[0].number(0) <= 1) {
            return Err(Error(
                LAST_ADMINISTRATOR,
                "cannot demote or disable the last administrator; appoint another one first"));
        }
        if (change.role) {
            TRY_VOID(set_role(database, id, *change.role));
        }
        if (change.active) {
            TRY_VOID(database.run("UPDATE people SET active = $2 WHERE id = $1",
                                  {id, int64_t{*change.active ? 1 : 0}}));
        }
        return *std::move(user);
    });
}

Outcome<User> sync_provider_user(sql::Database& database, custody::Signer& signer,
                                 const UserProfile& profile) {
    TRY(auto user, find_by_identity(database, profile.issuer, profile.subject));
    // Access tokens, unlike ID tokens, carry neither a name nor an email address.
    const bool has_details = !profile.email.empty() || profile.name != profile.subject;
    if (has_details) {
        TRY(user, register_user(database, signer, profile));
    }
    if (!user) {
        return Err(Error(ACCOUNT_NOT_REGISTERED,
                         "you have no wallet account yet; log in once on the wallet's web page"));
    }
    if (user->role != profile.role) {
        user->role = profile.role;
        TRY_VOID(set_role(database, user->id, profile.role));
    }
    return *std::move(user);
}

Outcome<std::string> read_treasury_key(sql::Database& database) {
    return query_treasury_key(database, "SELECT sealed_key FROM people WHERE id = $1");
}

Outcome<std::string> reserve_deployment_nonce(sql::Database& database) {
    return query_treasury_key(database,
                              "UPDATE people SET nonce = 1 WHERE id = $1 RETURNING sealed_key");
}

}  // namespace otento::payments
