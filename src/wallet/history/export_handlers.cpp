// The handler that exports a user's history as CSV.
#include <wallet/history/handlers.hpp>

#include <common/base/utc_time.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/store/events.hpp>
#include <wallet/users/company.hpp>

namespace otento::history {
namespace {

constexpr int64_t EXPORTED_MAX = 100'000;

/// How an entry changes the caller's balance.
struct Movement {
    uint256 received{};
    uint256 sent{};
};

/// A bonus creates its coins, so it comes from the giver's allowance and not from their balance.
Movement movement_of(const Entry& entry) {
    const bool incoming = !entry.outgoing || entry.from.address == entry.to.address;
    return {.received = incoming ? entry.amount : uint256{},
            .sent = entry.outgoing && entry.kind != "bonus" ? entry.amount : uint256{}};
}

/// Adds up the entries that `filter` selects.
Outcome<Movement> sum_of_entries(const Request& request, HistoryFilter filter) {
    Movement out;
    for (;;) {
        TRY(const auto entries,
            read_merged_history(request.database, request.caller(), filter, EXPORTED_MAX));
        if (entries.empty()) {
            return out;
        }
        for (const Entry& entry : entries) {
            const Movement movement = movement_of(entry);
            out = {.received = out.received + movement.received, .sent = out.sent + movement.sent};
        }
        filter.before = entries.back().cursor;
    }
}

/// Formats an amount for an export, in which zero is an empty cell.
std::string history_cell(const uint256& amount, unsigned decimals) {
    return amount.is_zero() ? std::string() : money::format_amount(amount, decimals);
}

uint256 allowance_used_by(const Entry& entry) {
    return entry.outgoing && entry.kind == "bonus" ? entry.amount : uint256{};
}

/// Returns a row for programs. Spreadsheets refer to columns by position, so new ones go last.
std::vector<std::string> history_row(const Entry& entry, unsigned decimals) {
    const Movement movement = movement_of(entry);
    return {utc_time_text(entry.at_ms / 1000),
            entry.kind,
            money::text_cell(entry.sender),
            money::text_cell(entry.receiver),
            history_cell(movement.received, decimals),
            history_cell(movement.sent, decimals),
            money::text_cell(entry.category),
            money::text_cell(entry.note),
            entry.type,
            history_cell(allowance_used_by(entry), decimals),
            entry.payment_id,
            entry.transaction,
            entry.from.address,
            entry.to.address};
}
constexpr std::string_view HISTORY_HEADINGS =
    "time,kind,from,to,received,sent,category,message,type,allowance_used,id,transaction,"
    "from_address,to_address";
enum HistoryColumn { TIME, KIND, FROM, TO, RECEIVED, SENT, CATEGORY, MESSAGE, TYPE };

/// Replaces the codes in a row with words. The column `type` then tells the entry's state.
void translate_row(std::vector<std::string>& row, const Entry& entry, const users::Company& company,
                   Language language) {
    const bool is_reaction = entry.kind == "bonus" && entry.category == store::REACTION_CATEGORY;
    const std::string treasury = msg::treasury_name().in(language);
    row[KIND] = label("entry", is_reaction ? "reaction" : entry.type).in(language);
    row[FROM] = entry.type == "mint" ? treasury : row[FROM];
    row[TO] = entry.type == "burn" ? treasury : row[TO];
    row[CATEGORY] =
        is_reaction ? "" : money::text_cell(company.value_name(entry.category, language));
    row[TYPE] = label("entry", entry.reversed ? "reversed"
                               : entry.hidden ? "hidden"
                                              : "")
                    .in(language);
}

Outcome<net::HttpResponse> get_history_csv(Request& request, const HistorySearch& in) {
    TRY(HistoryFilter filter, in.filter(request.database));
    TRY(const auto entries, read_own_history(request, filter, EXPORTED_MAX));
    TRY(const auto company, users::read_company(request.database));
    const unsigned decimals = request.context.coin.decimals;
    const Language language = request.language();
    const bool translates = language != Language{};
    const cctz::time_zone zone = company.zone();
    const std::string time_format = msg::export_time_format().in(language);
    money::Table table{
        money::headings(translates ? msg::history_headings({.zone = company.time_zone}).in(language)
                                   : HISTORY_HEADINGS)};
    for (const Entry& entry : entries) {
        std::vector<std::string>& row = table.emplace_back(history_row(entry, decimals));
        if (translates) {
            row[TIME] = users::format_time(time_format, entry.at_ms, zone);
            translate_row(row, entry, company, language);
        }
    }
    if (std::ssize(entries) == EXPORTED_MAX) {
        filter.before = entries.back().cursor;
        TRY(const Movement earlier, sum_of_entries(request, filter));
        std::vector<std::string>& row = table.emplace_back(table.front().size());
        row[KIND] = label("entry", "earlier").in(language);
        row[RECEIVED] = history_cell(earlier.received, decimals);
        row[SENT] = history_cell(earlier.sent, decimals);
        row[MESSAGE] = msg::sum_of_earlier_entries().in(language);
    }
    return api::csv_download(table, "history.csv");
}

}  // namespace

void add_export_routes(api::Routes& routes) {
    routes.get("/api/history.csv", Access::user, "exportHistory", get_history_csv,
               "Export up to 100,000 entries of your history",
               {.details = "The column 'received' minus the column 'sent' sums to your balance. In "
                           "another language than English, times are in the company's time zone.",
                .content_type = "text/csv"});
}

}  // namespace otento::history
