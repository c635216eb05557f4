// Handlers for the allowance schedule and its overrides.
#include <wallet/treasury/handlers.hpp>

#include <common/base/hex.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/employees.hpp>
#include <wallet/payments/user_text.hpp>
#include <wallet/treasury/grants.hpp>
#include <wallet/treasury/raises.hpp>
#include <wallet/treasury/schedule_changes.hpp>

#include <algorithm>

namespace otento::treasury {
namespace {

using api::HandlerResult;
using api::Request;

constexpr uint64_t OVERRIDES_PER_PAGE = 20;
constexpr uint64_t OVERRIDES_PER_PAGE_MAX = 100;

HandlerResult get_allowance(Request& request) {
    const uint64_t now = payments::now_ms();
    TRY(const Schedule schedule, read_schedule(request.database, now));
    TRY(const uint256 amount, allowance_of(request.database, schedule, request.caller().id));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("amount").string(money::format_amount(
        schedule.interval == Interval::off ? uint256{} : amount, request.context.coin.decimals));
    out.key("interval").string(to_string(schedule.interval));
    out.key("renewsMs").number(schedule.next_renewal_ms(now));
    return api::json(out.end_object().take());
}

/// Writes the fields of the schedule into an open JSON object.
Outcome<void> write_schedule_fields(jsonrpc::Writer& out, const Request& request) {
    const uint64_t now = payments::now_ms();
    const unsigned decimals = request.context.coin.decimals;
    // The schedule is read first, so a renewal that starts meanwhile is counted in `pending`.
    TRY(const Schedule schedule, read_schedule(request.database, now));
    TRY(const Budget budget, read_budget(request.database, schedule.amount));
    TRY(const uint64_t pending, count_pending_grants(request.database));
    out.key("interval").string(to_string(schedule.interval));
    out.key("amount").string(money::format_amount(schedule.amount, decimals));
    out.key("renewsMs").number(schedule.next_renewal_ms(now));
    out.key("lastRenewalMs").number(schedule.renewed_ms);
    out.key("users").number(budget.users);
    out.key("total").string(money::format_amount(budget.total, decimals));
    out.key("pending").number(schedule.is_due(now) ? budget.users : pending);
    out.key("failure").string(schedule.failure);
    return {};
}

HandlerResult get_schedule(Request& request) {
    jsonrpc::Writer out;
    TRY_VOID(write_schedule_fields(out.begin_object(), request));
    return api::json(out.end_object().take());
}

HandlerResult post_schedule(Request& request) {
    const auto interval = interval_from(request.value("interval"));
    if (!interval) {
        return fail(INVALID_REQUEST, "the interval must be off, weekly or monthly");
    }
    TRY(const Schedule before, read_schedule(request.database, payments::now_ms()));
    uint256 amount = before.amount;
    if (*interval != Interval::off || !request.value("amount").empty()) {
        TRY(amount, payments::parse_coin_amount(request.context.coin, request.value("amount")));
    }
    TRY(const Submission submission, change_schedule(request.admin_context(), *interval, amount));
    if (!submission.proposal_id.empty()) {
        return api::respond_to_submission(request, submission);
    }
    request.context.wake_jobs();
    jsonrpc::Writer out;
    out.begin_object().key("state").string("done");
    TRY_VOID(write_schedule_fields(out, request));
    return api::json(out.end_object().take());
}

/// Returns the override that a cursor names. A cursor is the hexadecimal of "USER DEPARTMENT".
Outcome<Override> override_at_cursor(const std::string& cursor) {
    const Bytes bytes = from_hex(cursor).value_or(Bytes{});
    const std::string text(bytes.begin(), bytes.end());
    const size_t space = text.find(' ');
    if (cursor.empty()) {
        return Override{};
    }
    if (space == std::string::npos || payments::valid_prefix(text, text.size()) != text) {
        return fail(INVALID_REQUEST, msg::cursor_invalid());
    }
    return Override{.department = text.substr(space + 1), .user_id = text.substr(0, space)};
}

HandlerResult get_overrides(Request& request) {
    TRY(const auto wanted, request.count("limit", OVERRIDES_PER_PAGE_MAX));
    const size_t limit = wanted.value_or(OVERRIDES_PER_PAGE);
    TRY(const Override after, override_at_cursor(request.value("after")));
    TRY(auto overrides, list_overrides(request.database, after, static_cast<int64_t>(limit + 1)));
    std::string next;
    if (overrides.size() > limit) {
        overrides.pop_back();
        next = to_hex(bytes_of(overrides.back().user_id + " " + overrides.back().department));
    }
    jsonrpc::Writer out;
    out.begin_object().key("items").begin_array();
    for (const Override& one : overrides) {
        TRY(const auto user, payments::find_user(request.database, one.user_id));
        out.begin_object().key("department").string(one.department).key("user");
        if (user) {
            api::write_user(out, *user);
        } else {
            out.null();
        }
        out.key("amount").string(
            money::format_amount(one.amount.value_or(uint256{}), request.context.coin.decimals));
        out.end_object();
    }
    return api::json(out.end_array().key("next").string(next).end_object().take());
}

Outcome<Override> read_override(const Request& request) {
    Override change{.user_id = request.value("user")};
    TRY(change.department, payments::parse_department(request.value("department")));
    if (!request.value("amount").empty()) {
        TRY(change.amount,
            payments::parse_coin_amount(request.context.coin, request.value("amount")));
    }
    return change;
}

HandlerResult post_override(Request& request) {
    TRY(const Override change, read_override(request));
    TRY(const Submission submission, change_override(request.admin_context(), change));
    return api::respond_to_submission(request, submission);
}

Outcome<ChangePreview> preview_change(const Request& request) {
    if (request.value("interval").empty()) {
        TRY(const Override change, read_override(request));
        return preview_override(request.admin_context(), change);
    }
    const auto interval = interval_from(request.value("interval"));
    if (!interval) {
        return fail(INVALID_REQUEST, "the interval must be off, weekly or monthly");
    }
    TRY(const uint256 amount,
        payments::parse_coin_amount(request.context.coin, request.value("amount")));
    return preview_schedule(request.admin_context(), *interval, amount);
}

HandlerResult get_change_preview(Request& request) {
    TRY(const ChangePreview preview, preview_change(request));
    jsonrpc::Writer out;
    out.begin_object().key("users").number(preview.users);
    out.key("total").string(money::format_amount(preview.total, request.context.coin.decimals));
    out.key("needsApproval").boolean(preview.needs_approval);
    return api::json(out.end_object().take());
}

api::Route change_preview_route() {
    return {.method = "GET",
            .path = "/api/admin/allowance-preview",
            .access = api::Access::admin,
            .description = "Preview a change to the allowance schedule or to an override",
            .fields = {{"interval", "For the schedule: off, weekly or monthly", false},
                       {"department", "For an override: the department's name", false},
                       {"user", "For an override: the user's ID, instead of a department", false},
                       {"amount", "The allowance, or empty to remove an override", false}},
            .response_description =
                "The number of users that the change applies to, their total for one period, and "
                "whether the change needs approval.",
            .handler = get_change_preview};
}

Outcome<Submission> carry_out_schedule(Request& request, const payments::AuditRecord& record) {
    return approve_schedule_change(request.admin_context(), record);
}

Outcome<Submission> carry_out_raises(Request& request, const payments::AuditRecord& record) {
    return approve_raises(request.admin_context(), record);
}

HandlerResult respond_to_schedule_approval(Request& request, const Submission& submission) {
    request.context.wake_jobs();
    return api::respond_to_submission(request, submission);
}

}  // namespace

void add_allowance_handlers(api::Feature& out) {
    out.proposal_kinds.push_back({.name = SCHEDULE_ACTION,
                                  .carry_out = carry_out_schedule,
                                  .respond = respond_to_schedule_approval});
    out.proposal_kinds.push_back({.name = RAISE_ACTION,
                                  .carry_out = carry_out_raises,
                                  .respond = respond_to_schedule_approval});
    out.routes.push_back(
        {.method = "GET",
         .path = "/api/allowance",
         .access = api::Access::user,
         .description = "Get your bonus allowance for each period, and the time of its renewal",
         .response_description =
             "The amount, the interval (off, weekly or monthly) and 'renewsMs', which is 0 if "
             "the schedule is off. The field 'toGiveAway' of /api/me has what is left.",
         .handler = get_allowance});
    out.routes.push_back({.method = "GET",
                          .path = "/api/admin/allowance-schedule",
                          .access = api::Access::admin,
                          .description = "Get the allowance schedule and its progress",
                          .response_description =
                              "The interval, the default amount, the next and the last renewal, "
                              "the number of users and "
                              "their total for one period. The field 'pending' counts the users "
                              "whose allowance is being "
                              "set, and 'failure' says why some wait for a retry.",
                          .handler = get_schedule});
    out.routes.push_back(
        {.method = "POST",
         .path = "/api/admin/allowance-schedule",
         .access = api::Access::admin,
         .description = "Set how often allowances renew, and their default amount",
         .fields = {{"interval", "off, weekly (each Monday) or monthly"},
                    {"amount", "The default allowance as a decimal string; optional for off",
                     false}},
         .response_description = "The schedule with the state 'done' or, above your approval "
                                 "limit, a proposal with the state "
                                 "'proposed'. A changed amount applies from the next renewal.",
         .handler = post_schedule});
    out.routes.push_back(
        {.method = "GET",
         .path = "/api/admin/allowance-overrides",
         .access = api::Access::admin,
         .description = "List the departments and users whose allowance differs from the default",
         .fields = {{"after", api::USER_CURSOR_FIELD, false},
                    {"limit", "The number of overrides (default 20, at most 100)", false}},
         .response_description = "A page of overrides in 'items', and the cursor 'next'.",
         .handler = get_overrides});
    out.routes.push_back(
        {.method = "POST",
         .path = "/api/admin/allowance-overrides",
         .access = api::Access::admin,
         .description = "Set or remove the allowance of a department or a user",
         .fields = {{"department", "The department's name", false},
                    {"user", "The user's ID, instead of a department", false},
                    {"amount",
                     "The allowance as a decimal string, or empty to remove the override"}},
         .response_description = "The state 'done' or, above your approval limit, a proposal with "
                                 "the state 'proposed'.",
         .handler = post_override});
    out.routes.push_back(change_preview_route());
}

}  // namespace otento::treasury
