// Handlers for a user's payment history and the public feed of bonuses.
#include <wallet/api/routes.hpp>

#include <common/base/utc_time.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/money/csv.hpp>
#include <wallet/payments/merged_history.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::api {
namespace {

constexpr int64_t HISTORY_PAGE_SIZE = 50;
constexpr int64_t EXPORTED_MAX = 100'000;

const std::vector<Field> HISTORY_FIELDS{
    {"before",
     "For paging: the field 'cursor' of the last entry on the previous page. Only older entries "
     "are returned",
     false},
    {"from", "The start of the time range in Unix milliseconds, inclusive", false},
    {"to", "The end of the time range in Unix milliseconds, exclusive", false},
};

payments::Outcome<payments::HistoryFilter> read_history_filter(const Request& request) {
    payments::HistoryFilter out{.before = request.value("before")};
    for (const auto& [name, time] :
         {std::pair("from", &out.from_ms), std::pair("to", &out.to_ms)}) {
        const std::string text = request.value(name);
        const char* const end = text.data() + text.size();
        if (!text.empty() && std::from_chars(text.data(), end, *time).ptr != end) {
            return Err(payments::Error(
                payments::INVALID_REQUEST,
                fmt::format("the field '{}' must be a time in Unix milliseconds", name)));
        }
    }
    return out;
}

std::string entries_json(const std::vector<payments::Entry>& entries, unsigned decimals) {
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
        out.key("message").string(entry.note);
        out.key("atMs").number(entry.at_ms);
        out.end_object();
    }
    return out.end_array().take();
}

HandlerResult get_feed(Request& request) {
    TRY(const payments::HistoryFilter filter, read_history_filter(request));
    TRY(const auto entries, payments::read_feed(request.database, filter, HISTORY_PAGE_SIZE));
    return json(entries_json(entries, request.context.coin.decimals));
}

HandlerResult get_history(Request& request) {
    TRY(const payments::HistoryFilter filter, read_history_filter(request));
    TRY(const auto entries, payments::read_merged_history(request.database, request.caller(),
                                                          filter, HISTORY_PAGE_SIZE));
    return json(entries_json(entries, request.context.coin.decimals));
}

HandlerResult get_history_csv(Request& request) {
    TRY(const payments::HistoryFilter filter, read_history_filter(request));
    TRY(const auto entries,
        payments::read_merged_history(request.database, request.caller(), filter, EXPORTED_MAX));
    money::Table table{{"time", "kind", "from", "to", "received", "sent", "category", "message"}};
    for (const payments::Entry& entry : entries) {
        const std::string amount =
            money::format_amount(entry.amount, request.context.coin.decimals);
        table.push_back({utc_time_text(entry.at_ms / 1000), entry.kind, entry.sender,
                         entry.receiver, entry.outgoing ? "" : amount, entry.outgoing ? amount : "",
                         entry.category, entry.note});
    }
    net::HttpResponse out = json(money::write_csv(table));
    out.content_type = "text/csv; charset=utf-8";
    out.headers.emplace_back("Content-Disposition", "attachment; filename=\"history.csv\"");
    return out;
}

}  // namespace

void add_history_routes(std::vector<Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/feed",
                   .access = Access::user,
                   .description = "List the bonuses that users have given",
                   .fields = HISTORY_FIELDS,
                   .response_description = "Up to 50 bonuses, newest first.",
                   .handler = get_feed});
    out.push_back(
        {.method = "GET",
         .path = "/api/history",
         .access = Access::user,
         .description = "List the payments that you sent or received",
         .fields = HISTORY_FIELDS,
         .response_description = "Up to 50 payments that you sent or received, newest first.",
         .handler = get_history});
    out.push_back({.method = "GET",
                   .path = "/api/history.csv",
                   .access = Access::user,
                   .description = "Export your payment history as CSV",
                   .fields = HISTORY_FIELDS,
                   .response_description =
                       "Your payment history as a UTF-8 CSV file with up to 100,000 entries.",
                   .handler = get_history_csv,
                   .content_type = "text/csv"});
}

}  // namespace otento::api
