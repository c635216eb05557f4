#include <wallet/directory/scim_token.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/directory/profiles.hpp>

namespace otento::directory {
namespace {

using users::User;

/// The precision of the time of the last request, which spares most reads a write.
constexpr int64_t TOKEN_USE_PRECISION_MS = 10'000;

std::string hash_of_scim_token(std::string_view token) {
    return to_hex(crypto::keccak256(bytes_of(token)));
}

}  // namespace

Outcome<std::string> create_scim_token(sql::Database& database, const User& admin) {
    return approvals::transact_as_admin(database, [&]() -> Outcome<std::string> {
        std::string token = "otento_scim_" + store::new_id() + store::new_id();
        TRY_VOID(database.run("DELETE FROM scim_tokens"));
        TRY_VOID(database.run(
            "INSERT INTO scim_tokens(hash, person, created_ms, used_ms) VALUES ($1, $2, $3, 0)",
            {hash_of_scim_token(token), admin.id, static_cast<int64_t>(store::now_ms())}));
        TRY_VOID(approvals::record_audit_event(database, admin, msg::created_scim_token()));
        return token;
    });
}

Outcome<void> delete_scim_token(sql::Database& database, const User& admin) {
    return approvals::transact_as_admin(database, [&]() -> Outcome<void> {
        TRY(const auto deleted, database.run("DELETE FROM scim_tokens RETURNING hash"));
        if (deleted.empty()) {
            return {};
        }
        return approvals::record_audit_event(database, admin, msg::disabled_scim());
    });
}

Outcome<std::optional<User>> use_scim_token(sql::Database& database, std::string_view token) {
    const std::string hash = hash_of_scim_token(token);
    TRY(const auto rows,
        database.run("SELECT person, used_ms FROM scim_tokens WHERE hash = $1", {hash}));
    if (rows.empty()) {
        return std::optional<User>{};
    }
    const auto now = static_cast<int64_t>(store::now_ms());
    if (now - rows[0].number("used_ms") >= TOKEN_USE_PRECISION_MS) {
        TRY_VOID(database.run("UPDATE scim_tokens SET used_ms = $2 WHERE hash = $1", {hash, now}));
    }
    TRY(User creator, users::find_owner(database, rows[0].text("person")));
    return std::optional(std::move(creator));
}

Outcome<ScimStatus> read_scim_status(sql::Database& database) {
    TRY(const auto counts, database.run("SELECT (SELECT count(*) FROM scim_users) AS users, "
                                        "(SELECT count(*) FROM scim_groups) AS user_groups"));
    ScimStatus out{.users = counts[0].natural("users"), .groups = counts[0].natural("user_groups")};
    TRY(const auto rows, database.run("SELECT person, created_ms, used_ms FROM scim_tokens"));
    if (!rows.empty()) {
        TRY(out.creator, users::find_owner(database, rows[0].text("person")));
        out.created_ms = rows[0].natural("created_ms");
        out.last_request_ms = rows[0].natural("used_ms");
    }
    return out;
}

}  // namespace otento::directory
