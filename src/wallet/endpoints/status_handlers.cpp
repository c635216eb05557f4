// The handlers that report the wallet's health to users and monitoring.
#include <wallet/endpoints/handlers.hpp>

#include <common/cli/version.hpp>
#include <wallet/payroll/payroll_queue.hpp>

#include <fmt/format.h>

namespace otento::endpoints {
namespace {

struct Status {
    payments::IndexStatus index{};
    Result<uint64_t, Message> head = uint64_t{0};
    payments::Backlog backlog{};
    Message waiting_reason{};
};
void describe(Output& out, const Status& status) {
    const payments::IndexStatus& index = status.index;
    out.type("Status").field("ledger", status.head.has_value(), "True if a node responds");
    out.field("problem", status.head ? index.problem : status.head.error(),
              "Why the wallet cannot read the chain");
    out.field("block", status.head.value_or(0)).field("indexedBlock", index.indexed);
    out.field("behind", index.behind, "True if the history lacks recent blocks");
    out.field("blocksBehind", index.blocks_behind());
    out.field("waiting", status.backlog.count, "The number of pending payments");
    out.field("waitingMs", status.backlog.oldest_age_ms, "The age of the oldest");
    out.field("waitingReason", status.waiting_reason).field("version", cli::version());
}

Outcome<Status> get_status(Request& request) {
    Status out{.index = request.context.outbox.status()};
    out.head = out.index.hanging
                   ? Err(out.index.problem)
                   : request.context.with_node([](coin::NodeClient& node) { return node.head(); });
    TRY(const uint64_t queued, payroll::count_queued_lines(request.database));
    TRY(out.backlog, payments::read_backlog(request.database));
    if (out.backlog.count != 0) {
        TRY(const Message error, payments::read_backlog_error(request.database));
        out.waiting_reason = error.empty() ? api::waiting_reason(out.index) : error;
    }
    out.backlog.count += queued;
    return out;
}

Outcome<net::HttpResponse> get_metrics(Request& request) {
    const api::Context& context = request.context;
    const payments::IndexStatus index = context.outbox.status();
    TRY(const payments::Backlog backlog, payments::read_backlog(request.database));
    std::string text;
    const auto add = [&](std::string_view name, std::string_view help, auto value) {
        text += fmt::format(
            "# HELP otento_wallet_{0} {1}\n# TYPE otento_wallet_{0} {2}\notento_wallet_{0} {3}\n",
            name, help, name.ends_with("_total") ? "counter" : "gauge", value);
    };
    add("pending_payments", "Payments that are not in a block yet.", backlog.count);
    add("oldest_pending_seconds", "Age of the oldest pending payment, or 0 if there is none.",
        static_cast<double>(backlog.oldest_age_ms) / 1000);
    add("ledger_up", "1 if the latest attempt to read the ledger succeeded.",
        index.problem.empty() ? 1 : 0);
    add("index_blocks_behind", "Blocks whose events the wallet has not read yet.",
        index.blocks_behind());
    add("payment_requests", "Payment requests in progress at this instance.",
        context.intake.in_progress());
    add("overload_rejections_total", "Payment requests that this instance rejected as an overload.",
        context.intake.rejected());
    add("open_streams", "Open event streams at this instance.", context.live.size());
    if (context.settings.notifier) {
        TRY(const auto messages, context.settings.notifier->count_deliveries(request.database));
        add("pending_messages", "Email, Slack and webhook messages that wait for delivery.",
            messages.pending);
        add("failed_messages", "Messages of the last 30 days that could not be delivered.",
            messages.failed);
    }
    net::HttpResponse out = api::json(std::move(text));
    out.content_type = "text/plain; version=0.0.4; charset=utf-8";
    return out;
}

}  // namespace

void add_status_routes(api::Routes& routes) {
    routes.get("/api/status", Access::user, "status", get_status,
               "Get the node connection status and the payment backlog", {.reads_ledger = true});
    routes.get("/api/metrics", Access::user, "metrics", get_metrics, "Get metrics for Prometheus",
               {.scope = "metrics", .content_type = "text/plain"});
}

}  // namespace otento::endpoints
