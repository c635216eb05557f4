// The handler that reports the wallet's health to users and monitoring.
#include <common/cli/version.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/payments/payroll_queue.hpp>

namespace otento::api {
namespace {

HandlerResult get_status(Request& request) {
    const auto head = request.context.with_node([](coin::NodeClient& node) { return node.head(); });
    TRY(const uint64_t queued, payments::count_queued_lines(request.database));
    TRY(const payments::Backlog backlog, payments::read_backlog(request.database));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("ledger").boolean(head.has_value());
    out.key("problem").string(head ? std::string() : head.error());
    out.key("block").number(head.value_or(0));
    out.key("waiting").number(backlog.count + queued);
    out.key("waitingMs").number(backlog.oldest_age_ms);
    out.key("version").string(cli::version());
    return json(out.end_object().take());
}

}  // namespace

void add_status_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/status",
         .access = Access::user,
         .description = "Get the node connection status and the payment backlog",
         .response_description =
             "Whether a blockchain node responds (field 'ledger'), the error if none does (field "
             "'problem'), the latest block, the number of pending payments (field 'waiting'), the "
             "age of the oldest pending payment (field 'waitingMs'), and the wallet's version.",
         .handler = get_status});
}

}  // namespace otento::api
