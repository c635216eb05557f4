#include <wallet/treasury/schedule_changes.hpp>

#include <wallet/approvals/approvals.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/treasury/raises.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::treasury {
namespace {

using approvals::Action;

constexpr std::string_view UPSERT_OVERRIDE = R"(
    INSERT INTO allowance_overrides(person, department, amount) VALUES ($1, $2, $3)
    ON CONFLICT (person, department) DO UPDATE SET amount = excluded.amount)";

/// Selects the user $1, or else the first users of the department $2, or else of the company.
constexpr std::string_view SELECT_AFFECTED = R"(
    SELECT id FROM people WHERE active = 1 AND id <> 'office' AND $1 IN ('', id)
      AND ($1 <> '' OR $2 IN ('', department)) ORDER BY sort_key LIMIT 200)";

constexpr std::string_view COUNT_DEPARTMENT = R"(
    SELECT count(*) FROM people p WHERE p.department = $1 AND p.active = 1
      AND NOT EXISTS (SELECT 1 FROM allowance_overrides WHERE person = p.id AND department = ''))";

std::string detail_of(const Action& action, const std::string& name) {
    const auto found = action.details.find(name);
    return found == action.details.end() ? std::string() : found->second;
}

Outcome<void> apply_schedule(sql::Database& database, Interval interval, const uint256& amount) {
    const uint64_t now = store::now_ms();
    TRY(Schedule schedule, read_schedule(database, now));
    const bool was_off = schedule.interval == Interval::off;
    schedule.set_interval(interval, now);
    schedule.amount = amount;
    schedule.retry_ms = 0;
    if (was_off && interval != Interval::off && !schedule.is_due(now)) {
        // Users who joined while the schedule was off have no allowance for the running period.
        TRY_VOID(queue_all_users(database));
    }
    return write_schedule(database, schedule);
}

/// Makes the change that an action's details describe.
Outcome<void> apply_change(const AdminContext& context, const Action& action) {
    sql::Database& database = context.database;
    const std::string user_id = detail_of(action, "user");
    const std::string department = detail_of(action, "department");
    if (detail_of(action, "amount").empty()) {
        TRY_VOID(
            database.run("DELETE FROM allowance_overrides WHERE person = $1 AND department = $2",
                         {user_id, department}));
        return {};
    }
    TRY(const uint256 amount,
        payments::parse_coin_amount(context.coin, detail_of(action, "amount")));
    if (const auto interval = interval_from(detail_of(action, "interval"))) {
        return apply_schedule(database, *interval, amount);
    }
    TRY_VOID(database.run(UPSERT_OVERRIDE, {user_id, department, amount.to_decimal()}));
    return {};
}

/// Applies or proposes a change once. `complete` adds the description, the number of users and the
/// amount that counts against the limit, and returns those users' total for one period.
Outcome<Submission> submit_change(const AdminContext& context, Action action,
                                  const std::function<Outcome<uint256>(Action&)>& complete) {
    std::string selection;
    for (const auto& [name, value] : action.details) {
        selection += fmt::format("{}={}\n", name, value);
    }
    const std::string id = approvals::make_request_id(context, action, selection);
    return approvals::transact_as_admin(context.database, [&]() -> Outcome<Submission> {
        TRY(const auto repeated, approvals::find_repeated_request(context.database, id));
        if (repeated) {
            return *repeated;
        }
        TRY_VOID(lock_users_for_raises(context.database));
        TRY_VOID(complete(action));
        if (!action.amount.is_zero()) {
            TRY_VOID(cover_raises(
                context.database, id,
                {.department = detail_of(action, "department"), .user_id = action.user_id}));
        }
        TRY(const auto clearance, approvals::clear_supply_change(context, action.amount));
        if (clearance == approvals::Clearance::proposal) {
            TRY(const auto rows,
                context.database.run(SELECT_AFFECTED,
                                     {action.user_id, detail_of(action, "department")}));
            std::vector<std::string> recipients;
            for (const sql::Row& row : rows) {
                recipients.push_back(row.text());
            }
            return approvals::store_proposal(context, id, action, recipients);
        }
        TRY_VOID(apply_change(context, action));
        TRY_VOID(release_covered_raises(context.database, id));
        TRY_VOID(approvals::record_action(
            context, {.action = action,
                      .request_id = id,
                      .counts_against_limit = clearance == approvals::Clearance::counted}));
        return Submission{};
    });
}

Outcome<uint256> override_or(sql::Database& database, const Override& key, const uint256& other) {
    TRY(const auto rows,
        database.run("SELECT amount FROM allowance_overrides WHERE person = $1 AND department = $2",
                     {key.user_id, key.department}));
    return rows.empty() ? other : rows[0].amount();
}

Outcome<Message> describe_override(const AdminContext& context, const Override& change) {
    const std::string amount = with_symbol(context.coin, change.amount.value_or(uint256{}));
    if (change.user_id.empty()) {
        return change.amount ? msg::set_department_allowance(
                                   {.amount = amount, .department = change.department})
                             : msg::remove_department_allowance({.department = change.department});
    }
    TRY(const std::string user, approvals::user_label(context.database, change.user_id));
    return change.amount ? msg::set_user_allowance({.amount = amount, .user = user})
                         : msg::remove_user_allowance({.user = user});
}

Outcome<uint256> complete_override(const AdminContext& context, const Override& change,
                                   Action& action) {
    sql::Database& database = context.database;
    TRY(const Schedule schedule, read_schedule(database, store::now_ms()));
    // While the schedule is off, one administrator can store any default, so it covers nothing.
    uint256 fallback = schedule.interval == Interval::off ? uint256{} : schedule.amount;
    if (change.user_id.empty()) {
        TRY(const auto rows, database.run(COUNT_DEPARTMENT, {change.department}));
        action.recipients = rows[0].natural();
    } else {
        TRY(const auto user, users::find_user(database, change.user_id));
        if (!user || user->id == users::TREASURY_ID || (!user->active && change.amount)) {
            return fail(USER_NOT_FOUND, msg::user_unavailable());
        }
        TRY(fallback, override_or(database, {.department = user->department}, fallback));
        action.recipients = 1;
    }
    TRY(const uint256 before, override_or(database, change, fallback));
    const uint256 after = change.amount.value_or(fallback);
    if (after > before) {
        // An empty department counts as one user, because users can be moved into it.
        action.amount = after * uint256(std::max<uint64_t>(action.recipients, 1));
    }
    TRY(action.description, describe_override(context, change));
    return after * uint256(action.recipients);
}

Message describe_schedule(Interval interval, const std::string& amount) {
    if (interval == Interval::off) {
        return msg::schedule_off();
    }
    return interval == Interval::weekly ? msg::schedule_weekly({.amount = amount})
                                        : msg::schedule_monthly({.amount = amount});
}

Outcome<uint256> complete_schedule(const AdminContext& context, Interval interval,
                                   const uint256& amount, Action& action) {
    TRY(const Schedule before, read_schedule(context.database, store::now_ms()));
    TRY(const Budget budget, read_budget(context.database, amount));
    action.recipients = budget.users;
    // Another interval can bring the next renewal forward.
    if (interval != Interval::off && (interval != before.interval || amount > before.amount)) {
        action.amount = std::max(budget.total, amount);
    }
    action.description = describe_schedule(interval, with_symbol(context.coin, amount));
    return budget.total;
}

Outcome<void> validate_override(const Override& change) {
    if (change.department.empty() == change.user_id.empty()) {
        return fail(INVALID_REQUEST, msg::override_needs_target());
    }
    TRY_VOID(approvals::check_summable(change.amount.value_or(uint256{})));
    return {};
}

Outcome<ChangePreview> preview_of(const AdminContext& context, const Action& action,
                                  const uint256& total) {
    TRY(const auto clearance, approvals::clear_supply_change(context, action.amount));
    return ChangePreview{.users = action.recipients,
                         .total = total,
                         .needs_approval = clearance == approvals::Clearance::proposal};
}

/// Returns what a proposed change would count against the approval limit now.
Outcome<uint256> current_total(const AdminContext& context, const Action& proposed) {
    Override change{.department = detail_of(proposed, "department"), .user_id = proposed.user_id};
    if (const std::string amount = detail_of(proposed, "amount"); !amount.empty()) {
        TRY(change.amount, payments::parse_coin_amount(context.coin, amount));
    }
    const auto interval = interval_from(detail_of(proposed, "interval"));
    Action now;
    TRY_VOID(interval
                 ? complete_schedule(context, *interval, change.amount.value_or(uint256{}), now)
                 : complete_override(context, change, now));
    return now.amount;
}

}  // namespace

Outcome<Submission> change_schedule(const AdminContext& context, Interval interval,
                                    const uint256& amount) {
    TRY_VOID(approvals::check_summable(amount));
    const auto complete = [&](Action& out) {
        return complete_schedule(context, interval, amount, out);
    };
    return submit_change(
        context,
        {.kind = SCHEDULE_ACTION,
         .details = {{"interval", std::string(to_string(interval))},
                     {"amount", money::format_amount(amount, context.coin.decimals)}}},
        complete);
}

Outcome<Submission> change_override(const AdminContext& context, const Override& change) {
    TRY_VOID(validate_override(change));
    Action action{.kind = SCHEDULE_ACTION, .user_id = change.user_id};
    if (change.user_id.empty()) {
        action.details["department"] = change.department;
    } else {
        action.details["user"] = change.user_id;
    }
    action.details["amount"] =
        change.amount ? money::format_amount(*change.amount, context.coin.decimals) : "";
    return submit_change(context, std::move(action),
                         [&](Action& out) { return complete_override(context, change, out); });
}

Outcome<ChangePreview> preview_schedule(const AdminContext& context, Interval interval,
                                        const uint256& amount) {
    TRY_VOID(approvals::check_summable(amount));
    Action action;
    TRY(const uint256 total, complete_schedule(context, interval, amount, action));
    return preview_of(context, action, total);
}

Outcome<ChangePreview> preview_override(const AdminContext& context, const Override& change) {
    TRY_VOID(validate_override(change));
    Action action;
    TRY(const uint256 total, complete_override(context, change, action));
    return preview_of(context, action, total);
}

Outcome<Submission> approve_schedule_change(const AdminContext& context,
                                            const approvals::AuditRecord& record) {
    TRY_VOID(lock_users_for_raises(context.database));
    TRY(const uint256 total, current_total(context, record.action));
    TRY_VOID(approvals::check_covered(record.action.amount, total));
    TRY_VOID(apply_change(context, record.action));
    TRY_VOID(release_covered_raises(context.database, record.request_id));
    TRY_VOID(approvals::record_action(context, record));
    return Submission{};
}

}  // namespace otento::treasury
