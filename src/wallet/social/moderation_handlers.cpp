// Handlers with which users report posts, and administrators hide them.
#include <wallet/social/handlers.hpp>
#include <wallet/social/moderation.hpp>

namespace otento::social {
namespace {

struct Objection : PostName {
    std::string reason = optional("reason", "The reason in up to 280 characters");
};

Outcome<api::Progress> post_report(Request& request, const Objection& in) {
    TRY_VOID(catch_up(request));
    TRY_VOID(report_post(request.database, request.caller(), in.post, in.reason));
    request.context.wake_jobs();
    return done();
}

struct Hiding : Objection {
    bool hidden =
        flag("hidden", "true (the default) hides the post, and false shows it").value_or(true);
};

Outcome<api::Progress> post_hiding(Request& request, const Hiding& in) {
    TRY_VOID(catch_up(request));
    TRY_VOID(set_visibility(request.database, request.caller(), {in.post, in.hidden, in.reason}));
    request.context.wake_jobs();
    return done();
}

Outcome<api::Progress> post_dismissal(Request& request, const PostName& in) {
    TRY_VOID(dismiss_reports(request.database, request.caller(), in.post));
    return done();
}

struct ReportFields : PageFields {
    bool open = choice("state", "The default is open", "open|closed") != "closed";
};

Outcome<Page<ModeratedPost>> get_reports(Request& request, const ReportFields& in) {
    TRY_VOID(catch_up(request));
    return list_moderated_posts(request.database, request.caller(), in.open, in.page);
}

}  // namespace

static void describe(Output& out, const Report& report) {
    out.type("Report")
        .field("by", report.reporter)
        .field("reason", report.reason)
        .field("atMs", report.at_ms);
}

static void describe(Output& out, const ModeratedPost& item) {
    out.type("ReportedPost")
        .field("post", item.post)
        .field("reports", item.reports, "The first 50");
    out.field("reportCount", item.report_count)
        .field("outcome", api::OneOf{item.outcome, "|hidden|dismissed"});
    out.field("reason", item.reason, "Why the post is hidden");
}

void add_moderation_routes(api::Routes& routes) {
    routes.post("/api/posts/report", Access::user, "reportPost", post_report,
                "Report a post to the administrators", {.scope = "bonus"});
    routes.get("/api/admin/reports", Access::admin, "reports", get_reports,
               "List the posts that were reported or hidden");
    routes.post(
        "/api/admin/posts/hide", Access::admin, "hidePost", post_hiding,
        "Hide a post, which needs a reason, or show it again; its coins stay with the recipients");
    routes.post("/api/admin/reports/dismiss", Access::admin, "dismissReports", post_dismissal,
                "Close the reports of a post without hiding it");
}

}  // namespace otento::social
