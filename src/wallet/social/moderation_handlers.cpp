// Handlers with which users report posts, and administrators hide them.
#include <wallet/social/handlers.hpp>

#include <wallet/social/moderation.hpp>

namespace otento::social {
namespace {

api::HandlerResult post_report(api::Request& request) {
    TRY_VOID(catch_up(request.context, request.database));
    TRY_VOID(report_post(request.database, request.caller(), request.value("post"),
                         request.value("reason")));
    request.context.wake_jobs();
    return done_response();
}

api::HandlerResult post_hide(api::Request& request) {
    TRY(const auto hidden, request.boolean("hidden"));
    TRY_VOID(catch_up(request.context, request.database));
    TRY_VOID(set_visibility(request.database, request.caller(),
                            {.post = request.value("post"),
                             .hidden = hidden.value_or(true),
                             .reason = request.value("reason")}));
    request.context.wake_jobs();
    return done_response();
}

api::HandlerResult post_dismiss(api::Request& request) {
    TRY_VOID(dismiss_reports(request.database, request.caller(), request.value("post")));
    return done_response();
}

api::HandlerResult get_reports(api::Request& request) {
    const std::string state = request.value("state");
    if (!state.empty() && state != "open" && state != "closed") {
        return fail(INVALID_REQUEST, "the field 'state' must be open or closed");
    }
    TRY(const PageRequest wanted, requested_page(request));
    TRY_VOID(catch_up(request.context, request.database));
    TRY(const auto page,
        list_moderated_posts(request.database, request.caller(), state != "closed", wanted));
    jsonrpc::Writer out;
    out.begin_object().key("items").begin_array();
    for (const ModeratedPost& item : page.items) {
        write_post(out.begin_object().key("post"), item.post, request.context);
        out.key("reports").begin_array();
        for (const Report& report : item.reports) {
            api::write_user(out.begin_object().key("by"), report.reporter);
            out.key("reason").string(report.reason).key("atMs").number(report.at_ms).end_object();
        }
        out.end_array().key("reportCount").number(static_cast<uint64_t>(item.report_count));
        out.key("outcome").string(item.outcome).key("reason").string(item.reason).end_object();
    }
    return api::json(out.end_array().key("next").string(page.next).end_object().take());
}

}  // namespace

void add_moderation_routes(std::vector<api::Route>& out) {
    constexpr std::string_view DONE = "The state, which is done.";
    out.push_back({.method = "POST",
                   .path = "/api/posts/report",
                   .access = api::Access::user,
                   .description = "Report a post to the administrators",
                   .fields = {POST_FIELD, {"reason", "The reason in up to 280 characters", false}},
                   .response_description = DONE,
                   .handler = post_report,
                   .scope = "bonus"});
    out.push_back(
        {.method = "GET",
         .path = "/api/admin/reports",
         .access = api::Access::admin,
         .description = "List the posts that were reported or hidden",
         .fields = {{"state", "open (the default) or closed", false}, AFTER_FIELD, LIMIT_FIELD},
         .response_description = "A page of posts in 'items', each with its first 50 reports and "
                                 "its outcome, and the cursor 'next'.",
         .handler = get_reports});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/posts/hide",
         .access = api::Access::admin,
         .description = "Hide a post or show it again; its coins stay with the recipients",
         .fields = {POST_FIELD,
                    {"hidden", "true (the default) to hide the post, or false to show it", false},
                    {"reason", "The reason in up to 280 characters, which hiding requires", false}},
         .response_description = DONE,
         .handler = post_hide});
    out.push_back({.method = "POST",
                   .path = "/api/admin/reports/dismiss",
                   .access = api::Access::admin,
                   .description = "Close the reports of a post without hiding it",
                   .fields = {POST_FIELD},
                   .response_description = DONE,
                   .handler = post_dismiss});
}

}  // namespace otento::social
