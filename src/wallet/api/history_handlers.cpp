// History, the feed of bonuses, and the proof of every balance.
#include <wallet/api/routes.hpp>

#include <common/base/utc_time.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/money/csv.hpp>
#include <wallet/payments/history.hpp>
#include <wallet/payments/reconciliation.hpp>
#include <wallet/payments/rejections.hpp>

#include <charconv>

namespace otento::api {
namespace {

constexpr int64_t PAGE = 50;
constexpr int64_t EXPORTED_MAX = 100'000;
constexpr int64_t INCIDENTS_MAX = 500;

const std::vector<Field> PERIOD{
    {"before", "The cursor of an entry: only older ones", false},
    {"from", "Milliseconds of Unix time", false},
    {"to", "Milliseconds of Unix time", false},
};

payments::Outcome<payments::Period> period_of(const Request& request) {
    payments::Period out{.before = request.value("before")};
    for (const auto& [name, time] :
         {std::pair("from", &out.from_ms), std::pair("to", &out.to_ms)}) {
        const std::string text = request.value(name);
        const char* const end = text.data() + text.size();
        if (!text.empty() && std::from_chars(text.data(), end, *time).ptr != end) {
            return Err(payments::Error(payments::Error::Kind::wrong,
                                       std::string(name) + " must be milliseconds of Unix time"));
        }
    }
    return out;
}

std::string entries_text(const std::vector<payments::Entry>& entries, unsigned decimals) {
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Entry& entry : entries) {
        out.begin_object();
        out.key("cursor").string(entry.cursor);
        out.key("kind").string(entry.kind);
        out.key("from").string(entry.sender);
        out.key("to").string(entry.receiver);
        out.key("outgoing").boolean(entry.outgoing);
        out.key("amount").string(money::format_amount(entry.amount, decimals));
        out.key("category").string(entry.category);
        out.key("message").string(entry.report_rejection);
        out.key("atMs").number(entry.at_ms);
        out.end_object();
    }
    return out.end_array().take();
}

HandlerResult get_feed(Request& request) {
    TRY(const payments::Period period, period_of(request));
    TRY(const auto entries, payments::read_feed(request.database, period, PAGE));
    return json(entries_text(entries, request.context.coin.decimals));
}

HandlerResult get_history(Request& request) {
    TRY(const payments::Period period, period_of(request));
    TRY(const auto entries,
        payments::read_history(request.database, request.caller(), period, PAGE));
    return json(entries_text(entries, request.context.coin.decimals));
}

HandlerResult get_history_table(Request& request) {
    TRY(const payments::Period period, period_of(request));
    TRY(const auto entries,
        payments::read_history(request.database, request.caller(), period, EXPORTED_MAX));
    money::Table table{{"time", "kind", "from", "to", "received", "sent", "category", "message"}};
    for (const payments::Entry& entry : entries) {
        const std::string amount =
            money::format_amount(entry.amount, request.context.coin.decimals);
        table.push_back({utc_time_text(entry.at_ms / 1000), entry.kind, entry.sender,
                         entry.receiver, entry.outgoing ? "" : amount, entry.outgoing ? amount : "",
                         entry.category, entry.report_rejection});
    }
    net::HttpResponse out = json(money::write_csv(table));
    out.content_type = "text/csv; charset=utf-8";
    out.headers.emplace_back("Content-Disposition", "attachment; filename=\"history.csv\"");
    return out;
}

HandlerResult get_audit(Request& request) {
    TRY(const payments::Reconciliation audit,
        request.context.with_node([&](coin::NodeClient& node) {
            return payments::audit(request.database, node, request.context.coin);
        }));
    const auto amount = [&](const uint256& value) {
        return money::format_amount(value, request.context.coin.decimals);
    };
    jsonrpc::Writer out;
    out.begin_object();
    out.key("agrees").boolean(audit.agrees());
    out.key("supply").string(amount(audit.supply));
    out.key("counted").string(amount(audit.counted));
    out.key("accounts").begin_array();
    for (const payments::Account& account : audit.accounts) {
        out.begin_object();
        out.key("owner").string(account.owner);
        out.key("address").data(account.address);
        out.key("counted").string(amount(account.counted));
        out.key("ledger").string(amount(account.node));
        out.end_object();
    }
    return json(out.end_array().end_object().take());
}

HandlerResult get_refusals(Request& request) {
    TRY(const auto incidents, payments::list_rejections(request.database, INCIDENTS_MAX));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Rejection& incident : incidents) {
        out.begin_object();
        out.key("what").string(incident.what);
        out.key("by").string(incident.user);
        out.key("count").number(incident.count);
        out.key("atMs").number(incident.last_ms);
        out.end_object();
    }
    return json(out.end_array().take());
}

}  // namespace

void add_history_routes(std::vector<Route>& out) {
    constexpr std::string_view ENTRIES = "up to 50 entries, the newest first";
    out.push_back(
        {"GET", "/api/feed", Access::user, "Bonuses that were given", PERIOD, ENTRIES, get_feed});
    out.push_back({"GET", "/api/history", Access::user, "What came to you and went from you",
                   PERIOD, ENTRIES, get_history});
    out.push_back({"GET", "/api/history.csv", Access::user, "The same for a spreadsheet", PERIOD,
                   "a table in UTF-8", get_history_table, "text/csv"});
    out.push_back({"GET",
                   "/api/audit",
                   Access::auditor,
                   "Every balance, counted from the contract's events",
                   {},
                   "supply, the sum of all accounts, each account, and whether all agree with the "
                   "ledger",
                   get_audit});
    out.push_back({"GET",
                   "/api/audit/refusals",
                   Access::auditor,
                   "What was tried and refused, by the hour",
                   {},
                   "what, by whom if that is known, how often at least, and when last",
                   get_refusals});
}

}  // namespace otento::api
