// The handlers that report the wallet's health to users and monitoring.
#include <common/cli/version.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/payments/payroll_queue.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

HandlerResult get_status(Request& request) {
    const payments::IndexStatus index = request.context.outbox.status();
    const auto head =
        request.context.with_node([&](coin::NodeClient& node) -> Result<uint64_t, std::string> {
            if (index.hanging) {
                return Err(std::string(index.problem));
            }
            return node.head();
        });
    TRY(const uint64_t queued, payments::count_queued_lines(request.database));
    TRY(const payments::Backlog backlog, payments::read_backlog(request.database));
    std::string reason;
    if (backlog.count != 0) {
        TRY(reason, payments::read_backlog_error(request.database));
        reason = reason.empty() ? waiting_reason(index) : reason;
    }
    jsonrpc::Writer out;
    out.begin_object();
    out.key("ledger").boolean(head.has_value());
    out.key("problem").string(head ? index.problem : head.error());
    out.key("block").number(head.value_or(0));
    out.key("indexedBlock").number(index.indexed);
    out.key("behind").boolean(index.behind);
    out.key("blocksBehind").number(index.blocks_behind());
    out.key("waiting").number(backlog.count + queued);
    out.key("waitingMs").number(backlog.oldest_age_ms);
    out.key("waitingReason").string(reason);
    out.key("version").string(cli::version());
    return json(out.end_object().take());
}

HandlerResult get_metrics(Request& request) {
    const Context& context = request.context;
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
    net::HttpResponse out = json(std::move(text));
    out.content_type = "text/plain; version=0.0.4; charset=utf-8";
    return out;
}

}  // namespace

void add_status_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/status",
         .access = Access::user,
         .description = "Get the node connection status and the payment backlog",
         .response_description =
             "Whether a blockchain node responds (field 'ledger'), the error if the wallet cannot "
             "read the chain (field 'problem'), the latest block, whether the history lacks recent "
             "blocks (fields 'behind', 'blocksBehind' and 'indexedBlock'), the number of pending "
             "payments (field 'waiting'), the age of the oldest (field 'waitingMs'), why they wait "
             "(field 'waitingReason'), and the wallet's version.",
         .handler = get_status});
    out.push_back({.method = "GET",
                   .path = "/api/metrics",
                   .access = Access::user,
                   .description = "Get metrics for Prometheus",
                   .response_description = "The payment backlog, the state of the index and the "
                                           "load of this instance, in the Prometheus text format.",
                   .handler = get_metrics,
                   .content_type = "text/plain",
                   .scope = "metrics"});
}

}  // namespace otento::api
