#include <wallet/payments/users.hpp>

#include <common/base/hex.hpp>
#include <wallet/payments/schema.hpp>

#include <algorithm>
#include <array>

namespace otento::payments {
namespace {

constexpr std::array<std::string_view, 3> ROLES{"user", "auditor", "admin"};
constexpr std::string_view SELECT =
    "SELECT id, name, email, role, active, address FROM people WHERE ";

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
        database.run(std::string(SELECT) + std::string(condition), std::move(values)));
    return rows.empty() ? std::nullopt : std::optional(user_from_row(rows[0]));
}

/// Who has that address now, by their provider's word.
Outcome<std::optional<User>> find_by_verified_email(sql::Database& database,
                                                    const std::string& email) {
    return find_one(database,
                    "id = (SELECT person FROM proven_emails WHERE email = $1) AND email = $1",
                    {email});
}

Outcome<User> find_or_create(sql::Database& database, custody::Signer& signer,
                             const UserProfile& profile) {
    const auto known = [&] { return find_by_identity(database, profile.issuer, profile.subject); };
    TRY(auto user, known());
    // A token that tells no name changes none.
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
    const std::string id = profile.issuer == TREASURY_ID ? TREASURY_ID : new_id();
    const auto key = signer.make_key(id);
    if (!key) {
        return Err(Error(Error::Kind::trouble, key.error()));
    }
    // On any conflict: two wallets that both make the office meet in its id first.
    TRY_VOID(database.run(
        "INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key, "
        "nonce, created_ms) VALUES ($1, $2, $3, $4, $5, $6, 1, $7, $8, 0, $9) ON CONFLICT DO "
        "NOTHING",
        {id, profile.issuer, profile.subject, profile.name, profile.email,
         std::string(to_string(profile.role)), to_hex0x(key->address), key->stored_key,
         static_cast<int64_t>(now_ms())}));
    TRY(user, known());  // Also if somebody else was faster.
    if (!user) {
        return Err(Error(Error::Kind::conflict, "the new account's key is somebody else's"));
    }
    return *std::move(user);
}

bool is_active_admin(const User& user) {
    return user.active && user.role == Role::admin;
}

/// A part of a text, for LIKE with '\' as its escape.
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
    TRY_VOID(database.run(
        "UPDATE people SET issuer = $1, subject = $2 WHERE issuer = $3 AND subject = $4 AND NOT "
        "EXISTS (SELECT 1 FROM people WHERE issuer = $1 AND subject = $2)",
        {profile.issuer, profile.subject, std::string(IMPORT_ISSUER), profile.email}));
    TRY(User user, find_or_create(database, signer, profile));
    TRY(const auto owner, find_by_verified_email(database, profile.email));
    if (!owner || owner->id != user.id) {
        TRY_VOID(
            database.run("INSERT INTO proven_emails(email, person) VALUES ($1, $2) ON CONFLICT "
                         "(email) DO UPDATE SET person = excluded.person",
                         {profile.email, user.id}));
    }
    return user;
}

Outcome<std::optional<User>> find_by_identity(sql::Database& database, const std::string& issuer,
                                              const std::string& subject) {
    return find_one(database, "issuer = $1 AND subject = $2", {issuer, subject});
}

Outcome<std::optional<User>> find_user(sql::Database& database, const std::string& id) {
    return find_one(database, "id = $1", {id});
}

Outcome<std::vector<User>> search_users(sql::Database& database, std::string_view query,
                                        bool include_disabled, int64_t limit) {
    TRY(const auto rows,
        database.run(std::string(SELECT) +
                         "(lower(name) LIKE lower($1) ESCAPE '\\' OR lower(email) LIKE lower($1) "
                         "ESCAPE '\\') AND active >= $2 AND id <> 'office' ORDER BY name, id LIMIT "
                         "$3",
                     {like_pattern(query), int64_t{include_disabled ? 0 : 1}, limit}));
    std::vector<User> out;
    std::ranges::transform(rows, std::back_inserter(out), user_from_row);
    return out;
}

Outcome<User> update_user(sql::Database& database, const std::string& id,
                          const UserUpdate& change) {
    return sql::transact(database, [&]() -> Outcome<User> {
        // One change after the other: two who dismiss each other would each count on the other.
        TRY_VOID(database.run("UPDATE marks SET value = value WHERE name = 'version'"));
        TRY(auto user, find_user(database, id));
        if (!user || id == TREASURY_ID) {
            return Err(Error(Error::Kind::absent, "there is nobody with that id"));
        }
        const bool was_active_admin = is_active_admin(*user);
        user->role = change.role.value_or(user->role);
        user->active = change.active.value_or(user->active);
        TRY(const auto admins,
            database.run("SELECT count(*) FROM people WHERE role = 'admin' AND active = 1"));
        if (was_active_admin && !is_active_admin(*user) && admins[0].number(0) <= 1) {
            return Err(Error(Error::Kind::conflict,
                             "this is the last administrator: make somebody else one first"));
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

Outcome<void> set_role(sql::Database& database, const std::string& id, Role role) {
    TRY_VOID(database.run("UPDATE people SET role = $2 WHERE id = $1",
                          {id, std::string(to_string(role))}));
    return {};
}

}  // namespace otento::payments
