// Handlers for the allowance schedule and its overrides.
#include <common/base/hex.hpp>
#include <wallet/accounts/employees.hpp>
#include <wallet/treasury/grants.hpp>
#include <wallet/treasury/handlers.hpp>
#include <wallet/treasury/raises.hpp>
#include <wallet/treasury/schedule_changes.hpp>
#include <wallet/users/user_text.hpp>

namespace otento::treasury {
namespace {

constexpr std::string_view INTERVALS = "off|weekly|monthly";

struct Allowance {
    uint256 amount{};
    Interval interval = Interval::off;
    uint64_t renews_ms = 0;
};

void describe(Output& out, const Allowance& allowance) {
    out.type("Allowance").field("amount", allowance.amount);
    out.field("interval", api::OneOf{to_string(allowance.interval), INTERVALS});
    out.field("renewsMs", allowance.renews_ms, "The next renewal, or 0 if the schedule is off");
}

Outcome<Allowance> get_allowance(Request& request) {
    const uint64_t now = store::now_ms();
    TRY(const Schedule schedule, read_schedule(request.database, now));
    TRY(const uint256 amount, allowance_of(request.database, schedule, request.caller().id));
    return Allowance{schedule.interval == Interval::off ? uint256{} : amount, schedule.interval,
                     schedule.next_renewal_ms(now)};
}

struct ScheduleState {
    Allowance standard{};
    Schedule schedule{};
    Budget budget{};
    uint64_t pending = 0;
};

void describe(Output& out, const ScheduleState& state) {
    describe(out, state.standard);
    out.type("AllowanceSchedule").field("lastRenewalMs", state.schedule.renewed_ms);
    out.field("users", state.budget.users).field("total", state.budget.total, "For one period");
    out.field("pending", state.pending, "The number of users whose allowance is being set");
    out.field("failure", state.schedule.failure, "Why some of them wait for a retry");
}

Outcome<ScheduleState> get_schedule(Request& request) {
    const uint64_t now = store::now_ms();
    // The schedule is read first, so a renewal that starts meanwhile is counted in `pending`.
    TRY(const Schedule schedule, read_schedule(request.database, now));
    TRY(const Budget budget, read_budget(request.database, schedule.amount));
    TRY(const uint64_t pending, count_pending_grants(request.database));
    return ScheduleState{{schedule.amount, schedule.interval, schedule.next_renewal_ms(now)},
                         schedule,
                         budget,
                         schedule.is_due(now) ? budget.users : pending};
}

struct NewSchedule : api::Input {
    std::optional<Interval> interval =
        interval_from(choice("interval", "A week starts on Monday", INTERVALS, true));
    std::optional<uint256> coins =
        optional_amount("amount", "The default allowance; optional for off");
};
struct ChangedSchedule : ScheduleState {};

void describe(Output& out, const ChangedSchedule& changed) {
    describe(out, static_cast<const ScheduleState&>(changed));
    out.type("ScheduleChange").field("state", api::OneOf{"done", "done"});
}

using ScheduleOrProposal = api::Sent<ChangedSchedule, api::Progress>;

Outcome<ScheduleOrProposal> post_schedule(Request& request, const NewSchedule& in) {
    if (!in.coins && in.interval != Interval::off) {
        return fail(INVALID_AMOUNT, msg::amount_required());
    }
    TRY(const Schedule before, read_schedule(request.database, store::now_ms()));
    TRY(const Submission submission,
        change_schedule(request.admin_context(), *in.interval, in.coins.value_or(before.amount)));
    if (!submission.proposal_id.empty()) {
        return ScheduleOrProposal(request.send(api::progress_of(submission)));
    }
    request.context.wake_jobs();
    TRY(ScheduleState state, get_schedule(request));
    return ScheduleOrProposal(request.send(ChangedSchedule{std::move(state)}));
}

/// Returns the override that a cursor names. A cursor is the hexadecimal of "USER DEPARTMENT".
Outcome<Override> override_at_cursor(const std::string& cursor) {
    const Bytes bytes = from_hex(cursor).value_or(Bytes{});
    const std::string text(bytes.begin(), bytes.end());
    const size_t space = text.find(' ');
    if (cursor.empty()) {
        return Override{};
    }
    if (space == std::string::npos || users::valid_prefix(text, text.size()) != text) {
        return fail(INVALID_REQUEST, msg::cursor_invalid());
    }
    return Override{.department = text.substr(space + 1), .user_id = text.substr(0, space)};
}

struct ListedOverride : Override {
    std::optional<User> user{};
};

void describe(Output& out, const ListedOverride& one) {
    out.type("AllowanceOverride").field("department", one.department).field("user", one.user);
    out.field("amount", one.amount.value_or(uint256{}));
}

Outcome<store::Page<ListedOverride>> get_overrides(Request& request, const api::Paging& in) {
    TRY(const Override after, override_at_cursor(in.after));
    TRY(auto overrides,
        list_overrides(request.database, after, static_cast<int64_t>(in.limit + 1)));
    auto page = store::page_of(api::views_of<ListedOverride>(std::move(overrides)), in.limit,
                               [](const Override& last) {
                                   return to_hex(bytes_of(last.user_id + " " + last.department));
                               });
    for (ListedOverride& one : page.items) {
        TRY(one.user, users::find_user(request.database, one.user_id));
    }
    return page;
}

template <bool NEEDS_AMOUNT>
struct OverrideFields : api::Input {
    std::string department = optional("department", "The department's name");
    std::string user = optional("user", "The user's ID, instead of a department");
    std::optional<uint256> coins =
        optional_amount("amount", "The allowance, or empty to remove the override", NEEDS_AMOUNT);

    [[nodiscard]] Outcome<Override> parsed() const {
        TRY(std::string name, accounts::parse_department(department));
        return Override{std::move(name), user, coins};
    }
};

Outcome<api::Progress> post_override(Request& request, const OverrideFields<true>& in) {
    TRY(const Override change, in.parsed());
    TRY(const Submission submission, change_override(request.admin_context(), change));
    return api::progress_of(submission);
}

struct PreviewFields : OverrideFields<false> {
    std::optional<Interval> interval = interval_from(
        choice("interval", "Previews the schedule instead of an override", INTERVALS));
};

Outcome<ChangePreview> get_change_preview(Request& request, const PreviewFields& in) {
    if (!in.interval) {
        TRY(const Override change, in.parsed());
        return preview_override(request.admin_context(), change);
    }
    return in.coins ? preview_schedule(request.admin_context(), *in.interval, *in.coins)
                    : fail(INVALID_AMOUNT, msg::amount_required());
}

Outcome<Submission> carry_out_schedule(Request& request, const approvals::AuditRecord& record) {
    return approve_schedule_change(request.admin_context(), record);
}

Outcome<Submission> carry_out_raises(Request& request, const approvals::AuditRecord& record) {
    return approve_raises(request.admin_context(), record);
}

api::Operation respond_and_wake_jobs(const Request& request, const Submission& submission) {
    request.context.wake_jobs();
    return api::respond_to_submission(request, submission);
}

}  // namespace

static void describe(Output& out, const ChangePreview& preview) {
    out.type("AllowancePreview")
        .field("users", preview.users, "The number of users that the change applies to");
    out.field("total", preview.total, "For one period")
        .field("needsApproval", preview.needs_approval);
}

void add_allowance_handlers(api::Feature& out) {
    out.proposal_kinds.push_back({SCHEDULE_ACTION, carry_out_schedule, respond_and_wake_jobs});
    out.proposal_kinds.push_back({RAISE_ACTION, carry_out_raises, respond_and_wake_jobs});
    constexpr api::RouteOptions LIMITED{.details =
                                            "A new amount applies from the next renewal. Above "
                                            "your approval limit, the response is a proposal.",
                                        .key = api::Key::optional};
    api::Routes& routes = out.routes;
    routes.get("/api/allowance", Access::user, "allowance", get_allowance,
               "Get your bonus allowance for each period; /api/me has what is left");
    routes.get("/api/admin/allowance-schedule", Access::admin, "allowanceSchedule", get_schedule,
               "Get the allowance schedule and its progress");
    routes.post("/api/admin/allowance-schedule", Access::admin, "setAllowanceSchedule",
                post_schedule, "Set how often allowances renew, and their default amount", LIMITED);
    routes.get("/api/admin/allowance-overrides", Access::admin, "allowanceOverrides", get_overrides,
               "List the departments and users whose allowance differs from the default");
    routes.post("/api/admin/allowance-overrides", Access::admin, "setAllowanceOverride",
                post_override, "Set or remove the allowance of a department or a user", LIMITED);
    routes.get("/api/admin/allowance-preview", Access::admin, "allowancePreview",
               get_change_preview, "Preview a change to the allowance schedule or to an override");
}

}  // namespace otento::treasury
