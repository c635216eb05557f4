#include <wallet/treasury/raises.hpp>

#include <wallet/store/metadata.hpp>
#include <wallet/treasury/error_codes.hpp>
#include <wallet/treasury/indirect_actions.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::treasury {
namespace {

/// The most users that the description of a raise names.
constexpr size_t NAMED_USERS_MAX = 5;

/// A user who already waits in an open proposal for the same allowance stays in it.
constexpr std::string_view HOLD_RAISE = R"(
    UPDATE allowance_raises SET wanted = $2, increase = $3, proposal = ''
    WHERE person = $1
      AND NOT (wanted = $2 AND EXISTS (SELECT 1 FROM proposals WHERE id = proposal)))";

constexpr std::string_view COVER_RAISES = R"(
    UPDATE allowance_raises SET covered_by = $1 WHERE EXISTS (
        SELECT 1 FROM people p WHERE p.id = allowance_raises.person AND p.active = 1
          AND ($2 = '' OR p.id = $2)
          AND ($3 = '' OR (p.department = $3 AND NOT EXISTS (
              SELECT 1 FROM allowance_overrides o WHERE o.person = p.id AND o.department = '')))))";

struct Raise {
    std::string user_id{};
    uint256 increase{};
    uint256 wanted{};
};

Outcome<approvals::Action> raise_action(const AdminContext& context,
                                        std::span<const Raise> raises) {
    approvals::Action out{.kind = RAISE_ACTION, .recipients = raises.size()};
    std::vector<std::string> names;
    for (const Raise& raise : raises) {
        out.amount = out.amount + raise.increase;
        if (names.size() < NAMED_USERS_MAX) {
            TRY(names.emplace_back(), approvals::user_label(context.database, raise.user_id));
        }
    }
    out.description =
        msg::raise_allowances({.amount = with_symbol(context.coin, out.amount),
                               .count = raises.size(),
                               .users = fmt::format("{}{}", fmt::join(names, ", "),
                                                    names.size() < raises.size() ? ", …" : "")});
    return out;
}

/// Returns the raises that wait in a proposal, or those that are in none if the ID is empty.
Outcome<std::vector<Raise>> read_waiting(sql::Database& database, const std::string& proposal_id) {
    TRY(const auto rows, database.run("SELECT person, increase FROM allowance_raises "
                                      "WHERE wanted <> '' AND proposal = $1",
                                      {proposal_id}));
    std::vector<Raise> out;
    for (const sql::Row& row : rows) {
        out.push_back({.user_id = row.text("person"), .increase = row.amount("increase")});
    }
    std::ranges::sort(out, std::greater{}, &Raise::increase);
    return out;
}

}  // namespace

Outcome<void> lock_users_for_raises(sql::Database& database) {
    TRY(const std::string limit, store::read_metadata(database, store::APPROVAL_LIMIT_KEY));
    return limit.empty() ? Outcome<void>{} : users::lock_users(database);
}

Outcome<std::set<std::string>> count_raises(const Services& services,
                                            std::span<const FirstGrant> grants) {
    sql::Database& database = services.database;
    sql::Executions keys;
    for (const FirstGrant& grant : grants) {
        keys.push_back({grant.user_id});
    }
    TRY(const auto found,
        database.run_each("SELECT approved FROM allowance_raises WHERE person = $1",
                          std::move(keys)));
    std::vector<Raise> raises;
    sql::Executions settled;
    for (size_t i = 0; i < grants.size(); ++i) {
        for (const sql::Row& row : found[i]) {
            const FirstGrant& grant = grants[i];
            const uint256 counted = std::max(grant.previous, row.amount());
            if (grant.amount > counted) {
                raises.push_back({grant.user_id, grant.amount - counted, grant.amount});
            } else {
                settled.push_back({grant.user_id});
            }
        }
    }
    std::set<std::string> waiting;
    if (!raises.empty()) {
        TRY(const approvals::Action action, raise_action(services.as_wallet(), raises));
        TRY(const approvals::LimitUsage usage, read_highest_usage(services));
        sql::Executions held;
        for (const Raise& raise : raises) {
            if (approvals::clear_supply_change(usage, action.amount) !=
                approvals::Clearance::proposal) {
                settled.push_back({raise.user_id});
            } else {
                waiting.insert(raise.user_id);
                held.push_back(
                    {raise.user_id, raise.wanted.to_decimal(), raise.increase.to_decimal()});
            }
        }
        TRY_VOID(database.write_each(HOLD_RAISE, std::move(held)));
        if (waiting.empty()) {
            TRY_VOID(approvals::record_action(services.as_wallet(),
                                              {.action = action, .counts_against_limit = true}));
        }
    }
    TRY_VOID(
        database.write_each("DELETE FROM allowance_raises WHERE person = $1", std::move(settled)));
    return waiting;
}

Outcome<void> update_raise_proposals(const Services& services) {
    TRY_VOID(lock_users_for_raises(services.database));
    TRY(const auto open, services.database.run("SELECT id FROM proposals WHERE kind = $1",
                                               {std::string(RAISE_ACTION)}));
    for (const sql::Row& proposal : open) {
        TRY(const auto waiting, read_waiting(services.database, proposal.text()));
        if (waiting.empty()) {
            TRY_VOID(approvals::withdraw_proposal(services.as_wallet(), proposal.text()));
        }
    }
    TRY(const auto raises, read_waiting(services.database, ""));
    if (raises.empty()) {
        return {};
    }
    const std::string id = store::new_id();
    TRY(const approvals::Action action, raise_action(services.as_wallet(), raises));
    TRY_VOID(services.database.run(
        "UPDATE allowance_raises SET proposal = $1 WHERE wanted <> '' AND proposal = ''", {id}));
    std::vector<std::string> recipients;
    std::ranges::transform(raises, std::back_inserter(recipients), &Raise::user_id);
    TRY_VOID(approvals::store_proposal(services.as_wallet(), id, action, recipients));
    return {};
}

Outcome<Submission> approve_raises(const AdminContext& context, approvals::AuditRecord record) {
    sql::Database& database = context.database;
    TRY_VOID(lock_users_for_raises(database));
    TRY(const auto raises, read_waiting(database, record.request_id));
    if (raises.empty()) {
        return fail(PROPOSAL_OBSOLETE, msg::raise_obsolete());
    }
    const uint256 shown = record.action.amount;
    TRY(record.action, raise_action(context, raises));
    TRY_VOID(approvals::check_covered(shown, record.action.amount));
    TRY(const auto proposed, charge_approver(context, record));
    if (proposed) {
        return *proposed;
    }
    TRY_VOID(
        database.run("INSERT INTO allowance_queue(person) "
                     "SELECT person FROM allowance_raises WHERE wanted <> '' AND proposal = $1",
                     {record.request_id}));
    TRY_VOID(
        database.run("UPDATE allowance_raises SET approved = wanted, wanted = '' "
                     "WHERE wanted <> '' AND proposal = $1",
                     {record.request_id}));
    TRY_VOID(approvals::record_action(context, record));
    return Submission{};
}

Outcome<void> cover_raises(sql::Database& database, const std::string& change_id,
                           const Override& scope) {
    TRY_VOID(database.run(COVER_RAISES, {change_id, scope.user_id, scope.department}));
    return {};
}

Outcome<void> release_covered_raises(sql::Database& database, const std::string& change_id) {
    TRY_VOID(lock_users_for_raises(database));
    TRY_VOID(
        database.run("INSERT INTO allowance_queue(person) "
                     "SELECT person FROM allowance_raises WHERE wanted <> '' AND covered_by = $1",
                     {change_id}));
    TRY_VOID(database.run("DELETE FROM allowance_raises WHERE covered_by = $1", {change_id}));
    return {};
}

}  // namespace otento::treasury
