#include <wallet/accounts/user_changes.hpp>

#include <common/base/hex.hpp>
#include <wallet/accounts/employees.hpp>
#include <wallet/accounts/merges.hpp>
#include <wallet/accounts/provisioning.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/approvals/proposals.hpp>
#include <wallet/users/user_emails.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::accounts {
namespace {

using store::now_ms;
using users::Role;
using users::TREASURY_ID;

constexpr std::string_view SELECT_USER_CHANGES =
    "SELECT id, proposer, person, target, at_ms, kind FROM user_changes ";

constexpr std::string_view INSERT_USER_CHANGE = R"(
    INSERT INTO user_changes(id, kind, proposer, person, target, at_ms)
    VALUES ($1, $2, $3, $4, $5, $6))";

// Finds coins that the user $1 with the ledger address $2 has received or is about to receive.
constexpr std::string_view SELECT_RECEIVED_COINS = R"(
    SELECT 1 WHERE EXISTS (SELECT 1 FROM entries WHERE receiver = $2)
        OR EXISTS (SELECT 1 FROM payments WHERE state = 'sending' AND receiver = $1)
        OR EXISTS (SELECT 1 FROM admin_operations
                   WHERE state <> 'created' AND state = 'queued' AND person = $1)
        OR EXISTS (SELECT 1 FROM people WHERE merged_into = $1 AND merged_into <> ''))";

constexpr std::string_view SELECT_PROPOSED_CHANGE = R"(
    SELECT 1 WHERE EXISTS (SELECT 1 FROM user_changes WHERE person = $1 AND kind <> 'address')
        OR EXISTS (SELECT 1 FROM user_changes WHERE target = $1))";

constexpr std::string_view SELECT_UNREACHABLE_IMPORTS = R"(
    SELECT i.id FROM user_emails u CROSS JOIN user_emails e CROSS JOIN people i
    WHERE u.state = 'unverified' AND e.email = u.email AND e.state = 'current' AND i.id = e.person
      AND i.issuer = $1 AND (SELECT active FROM people WHERE id = u.person) = 1
      AND NOT EXISTS (SELECT 1 FROM people m
                      WHERE m.merged_into = i.id AND m.merged_into <> '' AND m.issuer <> $1)
    UNION ALL SELECT person FROM user_changes WHERE kind = 'merge'
    UNION ALL SELECT target FROM user_changes WHERE kind = 'merge')";

Outcome<User> require_account(sql::Database& database, const std::string& id) {
    TRY(auto user, users::find_user(database, id));
    if (!user || id == TREASURY_ID) {
        return fail(USER_NOT_FOUND, msg::user_not_found());
    }
    return *std::move(user);
}

/// Names an account in the audit log. Duplicates can share both the name and the address.
std::string describe_account(const User& user) {
    return fmt::format("{} ({}{}ID {})", user.name, user.email, user.email.empty() ? "" : ", ",
                       user.id);
}

Message describe_user_proposal(const UserProposal& proposal) {
    if (!proposal.email.empty()) {
        return msg::change_address(
            {.email = proposal.email, .user = describe_account(proposal.user)});
    }
    return proposal.kept ? msg::change_merge({.duplicate = describe_account(proposal.user),
                                              .kept = describe_account(*proposal.kept)})
                         : msg::change_admin({.user = describe_account(proposal.user)});
}

Outcome<UserProposal> user_proposal_of(sql::Database& database, const sql::Row& row) {
    UserProposal out{.id = row.text("id"), .created_ms = row.natural("at_ms")};
    TRY(auto proposer, users::find_user(database, row.text("proposer")));
    out.proposer = std::move(proposer).value_or(User{.id = row.text("proposer")});
    TRY(out.user, require_account(database, row.text("person")));
    if (row.text("kind") == "address") {
        out.email = row.text("target");
    } else if (!row.text("target").empty()) {
        TRY(out.kept, require_account(database, row.text("target")));
    }
    return out;
}

/// Stores a proposal unless the same change is already proposed, and returns the proposal's ID.
Outcome<std::string> propose_user_change(sql::Database& database, const UserProposal& proposal) {
    const std::string target = proposal.kept ? proposal.kept->id : proposal.email;
    TRY(const auto rows,
        database.run("SELECT id FROM user_changes WHERE person = $1 AND target = $2",
                     {proposal.user.id, target}));
    if (!rows.empty()) {
        return rows[0].text();
    }
    std::string id = store::new_id();
    const char* const kind = proposal.kept ? "merge" : target.empty() ? "admin" : "address";
    TRY_VOID(database.run(INSERT_USER_CHANGE,
                          {id, std::string(kind), proposal.proposer.id, proposal.user.id, target,
                           static_cast<int64_t>(now_ms())}));
    TRY_VOID(approvals::record_audit_event(
        database, proposal.proposer,
        msg::proposed_change({.change = describe_user_proposal(proposal)})));
    // One directory synchronization can propose hundreds of changes, so an hour's share one event.
    TRY_VOID(approvals::announce_proposal(
        database, fmt::format("users {} {}", proposal.proposer.id, now_ms() / 3'600'000),
        proposal.proposer.id));
    return id;
}

/// Deletes a proposal and returns it.
Outcome<UserProposal> take_user_proposal(sql::Database& database, const std::string& id) {
    TRY_VOID(users::lock_users(database));
    TRY(const auto rows, database.run(std::string(SELECT_USER_CHANGES) + "WHERE id = $1", {id}));
    if (rows.empty()) {
        return fail(PROPOSAL_NOT_FOUND, msg::proposal_not_found());
    }
    TRY_VOID(database.run("DELETE FROM user_changes WHERE id = $1", {id}));
    return user_proposal_of(database, rows[0]);
}

bool can_administer(Role role, bool active) {
    return active && role == Role::admin;
}

Outcome<void> store_address(sql::Database& database, const User& user, const std::string& email,
                            bool is_confirmed) {
    User changed = user;
    changed.name = user.name == user.email ? email : user.name;
    changed.email = email;
    changed.email_trusted = true;
    TRY_VOID(users::save_user_details(database, user, changed));
    TRY_VOID(database.run("UPDATE people SET email_unconfirmed = $2 WHERE id = $1",
                          {user.id, int64_t{!is_confirmed}}));
    // The subject of an imported account is its old address, which another import may need.
    TRY_VOID(database.run("UPDATE people SET subject = id WHERE id = $1 AND issuer = $2",
                          {user.id, std::string(users::IMPORT_ISSUER)}));
    return cancel_address_change(database, user.id);
}

/// Returns true if one administrator may give an account an address that no other user has had.
Outcome<bool> may_change_address_alone(sql::Database& database, const User& user,
                                       bool is_unclaimed) {
    // An address attracts payrolls and roles, which the limit puts under two administrators.
    TRY(const std::string limit, store::read_metadata(database, store::APPROVAL_LIMIT_KEY));
    if (!limit.empty()) {
        return false;
    }
    if (is_unclaimed) {
        // The next login with the new address claims the account, so it must be worth nothing.
        TRY(const Evidence use, with_account_use(database, user, {}));
        return !use.has_value;
    }
    TRY(const Employment employment, read_employment(database, user.id));
    return employment.rehire == Rehire::no;
}

}  // namespace

Outcome<User> change_department(sql::Database& database, const User& admin,
                                const std::string& user_id, std::string_view text) {
    TRY(const std::string department, parse_department(text));
    return sql::transact(database, [&]() -> Outcome<User> {
        TRY_VOID(users::lock_users(database));
        TRY(User user, require_account(database, user_id));
        if (std::exchange(user.department, department) != department) {
            TRY_VOID(database.run("UPDATE people SET department = $2 WHERE id = $1",
                                  {user.id, department}));
            TRY_VOID(approvals::record_audit_event(
                database, admin,
                msg::set_department({.department = department, .user = describe_account(user)})));
        }
        return user;
    });
}

Outcome<void> request_address_change(sql::Database& database, const User& admin, const User& user,
                                     const std::string& email) {
    TRY_VOID(database.run(
        "DELETE FROM user_changes WHERE kind = 'address' AND person = $1 AND target <> $2",
        {user.id, email}));
    if (user.email_trusted && user.email == email) {
        return {};
    }
    TRY(const auto holders, users::find_email_holders(database, email));
    const bool is_taken = std::ranges::any_of(holders, [&](const users::EmailHolder& holder) {
        return holder.user.id != user.id && holder.state != users::EmailState::unverified;
    });
    TRY(const bool is_unclaimed, users::is_unclaimed_import(database, user.id));
    TRY(const bool is_harmless, may_change_address_alone(database, user, is_unclaimed));
    if (is_taken || !is_harmless) {
        TRY_VOID(propose_user_change(database, {.proposer = admin, .user = user, .email = email}));
        return {};
    }
    TRY_VOID(store_address(database, user, email, is_unclaimed));
    if (is_unclaimed) {
        // Payments to the old address must not reach the owner of the new one.
        TRY_VOID(database.run("DELETE FROM user_emails WHERE person = $1 AND state = 'former'",
                              {user.id}));
    }
    return approvals::record_audit_event(
        database, admin, msg::gave_address({.email = email, .user = describe_account(user)}));
}

Outcome<void> cancel_address_change(sql::Database& database, const std::string& user_id) {
    TRY_VOID(
        database.run("DELETE FROM user_changes WHERE kind = 'address' AND person = $1", {user_id}));
    return {};
}

Outcome<std::set<std::string>> find_proposed_addresses(sql::Database& database,
                                                       std::span<const std::string> emails) {
    sql::Executions keys;
    for (const std::string& email : emails) {
        keys.push_back({email});
    }
    TRY(const auto found,
        database.run_each("SELECT 1 FROM user_changes WHERE target = $1 AND kind = 'address'",
                          std::move(keys)));
    std::set<std::string> out;
    for (size_t i = 0; i < emails.size(); ++i) {
        if (!found[i].empty()) {
            out.insert(emails[i]);
        }
    }
    return out;
}

Outcome<bool> is_proposed_address(sql::Database& database, const std::string& email) {
    TRY(const auto proposed, find_proposed_addresses(database, {&email, 1}));
    return !proposed.empty();
}

Outcome<Employment> read_employment(sql::Database& database, const std::string& user_id) {
    TRY(const auto rows,
        database.run("SELECT employee_number, rehired, email_unconfirmed FROM people WHERE id = $1",
                     {user_id}));
    return Employment{.number = rows[0].text("employee_number"),
                      .rehire = static_cast<Rehire>(rows[0].number("rehired")),
                      .email_unconfirmed = rows[0].flag("email_unconfirmed")};
}

Outcome<void> mark_as_rehired(sql::Database& database, const User& admin, const User& user,
                              bool is_proven) {
    TRY(const auto rows,
        database.run("UPDATE people SET rehired = $2 WHERE id = $1 RETURNING email_unconfirmed",
                     {user.id, std::to_underlying(is_proven ? Rehire::proven : Rehire::unproven)}));
    if (rows[0].flag()) {
        TRY_VOID(
            propose_user_change(database, {.proposer = admin, .user = user, .email = user.email}));
    }
    return {};
}

Outcome<void> propose_admin(sql::Database& database, const User& admin, const User& user) {
    TRY_VOID(propose_user_change(database, {.proposer = admin, .user = user}));
    return {};
}

Outcome<bool> has_received_coins(sql::Database& database, const User& account) {
    TRY(const auto rows,
        database.run(SELECT_RECEIVED_COINS, {account.id, to_hex0x(account.address)}));
    return !rows.empty();
}

Outcome<Evidence> with_account_use(sql::Database& database, const User& account,
                                   Evidence evidence) {
    TRY(const bool is_unclaimed, users::is_unclaimed_import(database, account.id));
    TRY(const bool has_coins, has_received_coins(database, account));
    TRY(const auto proposed, database.run(SELECT_PROPOSED_CHANGE, {account.id}));
    evidence.has_login = !is_unclaimed;
    evidence.has_value = has_coins || !proposed.empty() || account.role != Role::user;
    return evidence;
}

Outcome<void> report_conflict(sql::Database& database, const User& duplicate, const User& kept) {
    TRY_VOID(propose_user_change(
        database, {.proposer = {.id = TREASURY_ID}, .user = duplicate, .kept = kept}));
    return {};
}

Outcome<std::optional<User>> find_conflict(sql::Database& database,
                                           const std::string& duplicate_id) {
    TRY(const auto rows,
        database.run("SELECT target FROM user_changes WHERE person = $1 AND kind = 'merge'",
                     {duplicate_id}));
    return rows.empty() ? Outcome<std::optional<User>>(std::optional<User>{})
                        : users::find_user(database, rows[0].text());
}

Outcome<UserChangeResult> request_user_update(sql::Database& database, const User& admin,
                                              const std::string& user_id,
                                              const users::UserUpdate& change) {
    return sql::transact(database, [&]() -> Outcome<UserChangeResult> {
        TRY_VOID(users::lock_users(database));
        TRY(const User before, require_account(database, user_id));
        TRY(const std::string limit, store::read_metadata(database, store::APPROVAL_LIMIT_KEY));
        const bool adds_admin = before.merged_into.empty() &&
                                !can_administer(before.role, before.active) &&
                                can_administer(change.role.value_or(before.role),
                                               change.active.value_or(before.active));
        if (adds_admin && !limit.empty()) {
            TRY(std::string id, propose_user_change(database, {.proposer = admin, .user = before}));
            return UserChangeResult{.user = before, .proposal_id = std::move(id)};
        }
        TRY(User user, users::update_user(database, user_id, change));
        if (before.active && !user.active) {
            // An approval would otherwise enable the account again.
            TRY_VOID(database.run("DELETE FROM user_changes WHERE person = $1 AND kind = 'admin'",
                                  {user_id}));
        }
        const Message role = label("role", to_string(user.role));
        TRY_VOID(approvals::record_audit_event(
            database, admin,
            user.active
                ? msg::changed_enabled_user({.role = role, .user = describe_account(user)})
                : msg::changed_disabled_user({.role = role, .user = describe_account(user)})));
        return UserChangeResult{.user = std::move(user)};
    });
}

Outcome<UserChangeResult> request_merge(sql::Database& database, const User& admin,
                                        const MergeRequest& request) {
    return sql::transact(database, [&]() -> Outcome<UserChangeResult> {
        TRY_VOID(users::lock_users(database));
        Merge merge;
        TRY(merge.duplicate, require_account(database, request.duplicate_id));
        TRY(merge.kept, require_account(database, request.kept_id));
        UserChangeResult out{.user = merge.kept};
        if (merge.duplicate.merged_into == merge.kept.id) {
            TRY_VOID(schedule_sweep(database, merge.duplicate.id));
            return out;
        }
        TRY_VOID(check_merge(merge));
        TRY(const bool is_proven, is_proven_duplicate(database, merge));
        TRY(const auto conflict, find_conflict(database, merge.duplicate.id));
        if (!is_proven || conflict) {
            TRY(out.proposal_id,
                propose_user_change(
                    database, {.proposer = admin, .user = merge.duplicate, .kept = merge.kept}));
            return out;
        }
        TRY_VOID(apply_merge(database, merge));
        TRY_VOID(approvals::record_audit_event(
            database, admin,
            msg::merged_duplicate({.duplicate = describe_account(merge.duplicate),
                                   .kept = describe_account(merge.kept)})));
        return out;
    });
}

Outcome<std::vector<UserProposal>> list_user_proposals(sql::Database& database) {
    TRY(const auto rows, database.run(std::string(SELECT_USER_CHANGES) + "ORDER BY at_ms, id"));
    std::vector<UserProposal> out;
    for (const sql::Row& row : rows) {
        TRY(UserProposal proposal, user_proposal_of(database, row));
        out.push_back(std::move(proposal));
    }
    return out;
}

Outcome<std::string> approve_user_proposal(sql::Database& database, const User& admin,
                                           const std::string& id) {
    return sql::transact(database, [&]() -> Outcome<std::string> {
        TRY(const UserProposal proposal, take_user_proposal(database, id));
        TRY(const std::string limit, store::read_metadata(database, store::APPROVAL_LIMIT_KEY));
        if (proposal.proposer.id == TREASURY_ID && !limit.empty()) {
            return propose_user_change(
                database, {.proposer = admin, .user = proposal.user, .kept = proposal.kept});
        }
        TRY_VOID(approvals::check_approver(database, proposal.proposer.id, admin));
        if (proposal.kept) {
            const Merge merge{.duplicate = proposal.user, .kept = *proposal.kept};
            TRY_VOID(check_merge(merge));
            TRY(const bool awaits_login, users::is_unclaimed_import(database, merge.kept.id));
            TRY_VOID(apply_merge(database, merge));
            if (awaits_login) {
                // The approval also covers the first login, which may have a new subject.
                TRY_VOID(mark_as_rehired(database, admin, merge.kept, true));
            }
        } else if (!proposal.email.empty()) {
            TRY_VOID(store_address(database, proposal.user, proposal.email, true));
        } else {
            TRY(const Provisioning directory, read_provisioning(database, proposal.user.id));
            const auto source =
                directory.is_admin ? users::RoleSource::scim : users::RoleSource::wallet;
            TRY_VOID(users::update_user(database, proposal.user.id,
                                        {.role = Role::admin, .active = true, .source = source}));
        }
        TRY_VOID(approvals::record_audit_event(
            database, admin,
            msg::approved_change({.change = describe_user_proposal(proposal),
                                  .proposer = describe_account(proposal.proposer)})));
        return std::string();
    });
}

Outcome<void> withdraw_user_proposal(sql::Database& database, const User& admin,
                                     const std::string& id) {
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY(const UserProposal proposal, take_user_proposal(database, id));
        return approvals::record_audit_event(
            database, admin, msg::withdrew_change({.change = describe_user_proposal(proposal)}));
    });
}

Outcome<std::set<std::string>> find_unreachable_imports(sql::Database& database) {
    TRY(const auto rows,
        database.run(SELECT_UNREACHABLE_IMPORTS, {std::string(users::IMPORT_ISSUER)}));
    std::set<std::string> out;
    for (const sql::Row& row : rows) {
        out.insert(row.text());
    }
    return out;
}

}  // namespace otento::accounts
