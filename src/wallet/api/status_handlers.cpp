// Whether the wallet works, for people who wonder and for whoever watches it.
#include <common/cli/version.hpp>
#include <wallet/api/routes.hpp>

namespace otento::api {
namespace {

HandlerResult get_status(Request& request) {
    const auto head = request.context.with_node([](coin::NodeClient& node) { return node.head(); });
    TRY(const auto rows,
        request.database.run(
            "SELECT count(*), min(created_ms) FROM payments WHERE state = 'sending'"));
    const int64_t waiting = rows[0].number(0);
    jsonrpc::Writer out;
    out.begin_object();
    out.key("ledger").boolean(head.has_value());
    out.key("problem").string(head ? std::string() : head.error());
    out.key("block").number(head.value_or(0));
    out.key("waiting").number(static_cast<uint64_t>(waiting));
    out.key("waitingMs")
        .number(waiting == 0 ? 0 : payments::now_ms() - static_cast<uint64_t>(rows[0].number(1)));
    out.key("version").string(cli::version());
    return json(out.end_object().take());
}

}  // namespace

void add_status_routes(std::vector<Route>& out) {
    out.push_back({"GET",
                   "/api/status",
                   Access::user,
                   "Whether the ledger answers, and how many payments are on their way",
                   {},
                   "ledger, problem, block, waiting, since how many milliseconds the first one "
                   "waits, and version",
                   get_status});
}

}  // namespace otento::api
