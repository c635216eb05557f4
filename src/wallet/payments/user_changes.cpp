#include <wallet/payments/user_changes.hpp>

#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/merges.hpp>

#include <fmt/format.h>

namespace otento::payments {
namespace {

constexpr std::string_view SELECT_USER_CHANGES =
    "SELECT id, proposer, person, target, at_ms FROM user_changes ";

constexpr std::string_view INSERT_USER_CHANGE = R"(
    INSERT INTO user_changes(id, kind, proposer, person, target, at_ms)
    VALUES ($1, $2, $3, $4, $5, $6))";

Outcome<User> require_account(sql::Database& database, const std::string& id) {
    TRY(auto user, find_user(database, id));
    if (!user || id == TREASURY_ID) {
        return Err(Error(USER_NOT_FOUND, "no user has this ID"));
    }
    return *std::move(user);
}

/// Names an account in the audit log. Duplicates can share both the name and the address.
std::string describe_account(const User& user) {
    return fmt::format("{} ({}{}ID {})", user.name, user.email, user.email.empty() ? "" : ", ",
                       user.id);
}

std::string describe_user_proposal(const UserProposal& proposal) {
    return proposal.kept
               ? fmt::format("merging {} into {}", describe_account(proposal.user),
                             describe_account(*proposal.kept))
               : fmt::format("making {} an administrator", describe_account(proposal.user));
}

Outcome<UserProposal> user_proposal_of(sql::Database& database, const sql::Row& row) {
    UserProposal out{.id = row.text(0), .created_ms = static_cast<uint64_t>(row.number(4))};
    TRY(out.proposer, require_account(database, row.text(1)));
    TRY(out.user, require_account(database, row.text(2)));
    if (!row.text(3).empty()) {
        TRY(out.kept, require_account(database, row.text(3)));
    }
    return out;
}

/// Stores a proposal unless the same change is already proposed, and returns the proposal's ID.
Outcome<std::string> propose_user_change(sql::Database& database, const UserProposal& proposal) {
    const std::string target = proposal.kept ? proposal.kept->id : "";
    TRY(const auto rows,
        database.run("SELECT id FROM user_changes WHERE person = $1 AND target = $2",
                     {proposal.user.id, target}));
    if (!rows.empty()) {
        return rows[0].text(0);
    }
    std::string id = new_id();
    TRY_VOID(database.run(INSERT_USER_CHANGE,
                          {id, std::string(proposal.kept ? "merge" : "admin"), proposal.proposer.id,
                           proposal.user.id, target, static_cast<int64_t>(now_ms())}));
    TRY_VOID(record_audit_event(database, proposal.proposer,
                                "proposed " + describe_user_proposal(proposal)));
    return id;
}

/// Deletes a proposal and returns it.
Outcome<UserProposal> take_user_proposal(sql::Database& database, const std::string& id) {
    TRY_VOID(lock_users(database));
    TRY(const auto rows, database.run(std::string(SELECT_USER_CHANGES) + "WHERE id = $1", {id}));
    if (rows.empty()) {
        return Err(Error(PROPOSAL_NOT_FOUND,
                         "proposal not found; it may have been approved or withdrawn"));
    }
    TRY_VOID(database.run("DELETE FROM user_changes WHERE id = $1", {id}));
    return user_proposal_of(database, rows[0]);
}

bool can_administer(Role role, bool active) {
    return active && role == Role::admin;
}

}  // namespace

Outcome<UserChangeResult> request_user_update(sql::Database& database, const User& admin,
                                              const std::string& user_id,
                                              const UserUpdate& change) {
    return sql::transact(database, [&]() -> Outcome<UserChangeResult> {
        TRY_VOID(lock_users(database));
        TRY(const User before, require_account(database, user_id));
        TRY(const std::string limit, read_metadata(database, APPROVAL_LIMIT_KEY));
        const bool adds_admin = before.merged_into.empty() &&
                                !can_administer(before.role, before.active) &&
                                can_administer(change.role.value_or(before.role),
                                               change.active.value_or(before.active));
        if (adds_admin && !limit.empty()) {
            TRY(std::string id, propose_user_change(database, {.proposer = admin, .user = before}));
            return UserChangeResult{.user = before, .proposal_id = std::move(id)};
        }
        TRY(User user, update_user(database, user_id, change));
        if (before.active && !user.active) {
            // An approval would otherwise enable the account again.
            TRY_VOID(database.run("DELETE FROM user_changes WHERE person = $1 AND kind = 'admin'",
                                  {user_id}));
        }
        TRY_VOID(
            record_audit_event(database, admin,
                               fmt::format("changed {}: role {}, active {}", describe_account(user),
                                           to_string(user.role), user.active)));
        return UserChangeResult{.user = std::move(user)};
    });
}

Outcome<UserChangeResult> request_merge(sql::Database& database, const User& admin,
                                        const MergeRequest& request) {
    return sql::transact(database, [&]() -> Outcome<UserChangeResult> {
        TRY_VOID(lock_users(database));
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
        if (!is_proven) {
            TRY(out.proposal_id,
                propose_user_change(
                    database, {.proposer = admin, .user = merge.duplicate, .kept = merge.kept}));
            return out;
        }
        TRY_VOID(apply_merge(database, merge));
        TRY_VOID(record_audit_event(
            database, admin,
            fmt::format("merged {} into {}, which has the same verified or imported address",
                        describe_account(merge.duplicate), describe_account(merge.kept))));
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

Outcome<void> approve_user_proposal(sql::Database& database, const User& admin,
                                    const std::string& id) {
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY(const UserProposal proposal, take_user_proposal(database, id));
        if (proposal.proposer.id == admin.id) {
            return Err(Error(SELF_APPROVAL,
                             "you cannot approve your own proposal; ask another administrator"));
        }
        if (!can_administer(proposal.proposer.role, proposal.proposer.active)) {
            return Err(Error(PERMISSION_DENIED,
                             "the proposer is no longer an administrator; withdraw the proposal "
                             "and make it again"));
        }
        if (proposal.kept) {
            const Merge merge{.duplicate = proposal.user, .kept = *proposal.kept};
            TRY_VOID(check_merge(merge));
            TRY_VOID(apply_merge(database, merge));
        } else {
            TRY_VOID(
                update_user(database, proposal.user.id, {.role = Role::admin, .active = true}));
        }
        return record_audit_event(
            database, admin,
            fmt::format("approved and completed {}, which {} proposed",
                        describe_user_proposal(proposal), describe_account(proposal.proposer)));
    });
}

Outcome<void> withdraw_user_proposal(sql::Database& database, const User& admin,
                                     const std::string& id) {
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY(const UserProposal proposal, take_user_proposal(database, id));
        return record_audit_event(database, admin,
                                  "withdrew the proposal of " + describe_user_proposal(proposal));
    });
}

}  // namespace otento::payments
