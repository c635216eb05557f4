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
        out.key("type").string(entry.type);
        out.key("id").string(entry.payment_id);
        out.key("transaction").string(entry.transaction);
        out.key("fromId").string(entry.from.id);
        out.key("fromAddress").string(entry.from.address);
        out.key("toId").string(entry.to.id);
        out.key("toAddress").string(entry.to.address);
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

/// How an entry changes the caller's balance.
struct Movement {
    uint256 received{};
    uint256 sent{};
};

/// A bonus creates its coins, so it comes from the giver's allowance and not from their balance.
Movement movement_of(const payments::Entry& entry) {
    const bool incoming = !entry.outgoing || entry.from.address == entry.to.address;
    return {.received = incoming ? entry.amount : uint256{},
            .sent = entry.outgoing && entry.kind != "bonus" ? entry.amount : uint256{}};
}

/// Adds up the entries that `filter` selects.
payments::Outcome<Movement> sum_of_entries(const Request& request, payments::HistoryFilter filter) {
    Movement out;
    for (;;) {
        TRY(const auto entries, payments::read_merged_history(request.database, request.caller(),
                                                              filter, EXPORTED_MAX));
        if (entries.empty()) {
            return out;
        }
        for (const payments::Entry& entry : entries) {
            const Movement movement = movement_of(entry);
            out = {.received = out.received + movement.received, .sent = out.sent + movement.sent};
        }
        filter.before = entries.back().cursor;
    }
}

HandlerResult get_history_csv(Request& request) {
    TRY(payments::HistoryFilter filter, read_history_filter(request));
    TRY(const auto entries,
        payments::read_merged_history(request.database, request.caller(), filter, EXPORTED_MAX));
    const auto cell = [&](const uint256& amount) {
        return amount.is_zero() ? std::string()
                                : money::format_amount(amount, request.context.coin.decimals);
    };
    // Spreadsheets refer to columns by position, so new columns must go at the end.
    money::Table table{{"time", "kind", "from", "to", "received", "sent", "category", "message",
                        "type", "allowance_used", "id", "transaction", "from_address",
                        "to_address"}};
    for (const payments::Entry& entry : entries) {
        const Movement movement = movement_of(entry);
        table.push_back(
            {utc_time_text(entry.at_ms / 1000), entry.kind, entry.sender, entry.receiver,
             cell(movement.received), cell(movement.sent), entry.category, entry.note, entry.type,
             cell(entry.outgoing && entry.kind == "bonus" ? entry.amount : uint256{}),
             entry.payment_id, entry.transaction, entry.from.address, entry.to.address});
    }
    if (std::ssize(entries) == EXPORTED_MAX) {
        filter.before = entries.back().cursor;
        TRY(const Movement earlier, sum_of_entries(request, filter));
        table.push_back({"", "earlier", "", "", cell(earlier.received), cell(earlier.sent), "",
                         "The sum of all earlier entries"});
        table.back().resize(table.front().size());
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
                       "Your payment history as a UTF-8 CSV file with up to 100,000 entries. The "
                       "column 'received' minus the column 'sent' sums to your balance.",
                   .handler = get_history_csv,
                   .content_type = "text/csv"});
}

}  // namespace otento::api
