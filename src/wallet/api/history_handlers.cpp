// Handlers for a user's payment history and the public feed of bonuses.
#include <wallet/api/routes.hpp>

#include <common/base/utc_time.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/money/csv.hpp>
#include <wallet/payments/company.hpp>
#include <wallet/payments/events.hpp>
#include <wallet/payments/images.hpp>
#include <wallet/payments/merged_history.hpp>

#include <fmt/format.h>

#include <algorithm>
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

/// A type of entry, with its names in the API and in a Japanese export.
struct EntryTypeName {
    payments::EntryType type;
    Wording name;
};
constexpr EntryTypeName ENTRY_TYPE_NAMES[] = {{payments::EntryType::bonus, {"bonus", "感謝"}},
                                              {payments::EntryType::transfer, {"transfer", "送金"}},
                                              {payments::EntryType::mint, {"mint", "付与"}},
                                              {payments::EntryType::burn, {"burn", "回収"}}};

const EntryTypeName* find_entry_type(std::string_view name) {
    const auto found = std::ranges::find(ENTRY_TYPE_NAMES, name,
                                         [](const EntryTypeName& one) { return one.name.en; });
    return found == std::end(ENTRY_TYPE_NAMES) ? nullptr : found;
}

/// Returns `fields`, followed by the fields that filter one user's history.
std::vector<Field> with_history_filters(std::vector<Field> fields) {
    fields.insert(fields.end(), HISTORY_FIELDS.begin(), HISTORY_FIELDS.end());
    fields.push_back({"kind", "Selects one type of entry: bonus, transfer, mint or burn", false});
    fields.push_back({"person", "Selects the entries with this user as the other party", false});
    return fields;
}

/// Returns the user whose ID is in a field or, for a merged duplicate, the account that was kept.
Outcome<payments::User> history_user(const Request& request, std::string_view field) {
    TRY(auto user, payments::find_user(request.database, request.value(field)));
    if (user && !user->merged_into.empty()) {
        TRY(user, payments::find_user(request.database, std::string(user->merged_into)));
    }
    if (!user) {
        return fail(USER_NOT_FOUND, msg::user_not_found());
    }
    return *std::move(user);
}

Outcome<payments::HistoryFilter> read_history_filter(const Request& request) {
    payments::HistoryFilter out{.before = request.value("before")};
    if (const std::string kind = request.value("kind"); !kind.empty()) {
        const EntryTypeName* const found = find_entry_type(kind);
        if (found == nullptr) {
            return fail(INVALID_REQUEST, "the field 'kind' must be bonus, transfer, mint or burn");
        }
        out.type = found->type;
    }
    if (!request.value("person").empty()) {
        TRY(const payments::User person, history_user(request, "person"));
        TRY(const auto duplicates, payments::merged_accounts(request.database, person.id));
        out.counterparts.push_back(person.address);
        for (const payments::User& duplicate : duplicates) {
            out.counterparts.push_back(duplicate.address);
        }
    }
    for (const auto& [name, time] :
         {std::pair("from", &out.from_ms), std::pair("to", &out.to_ms)}) {
        const std::string text = request.value(name);
        const char* const end = text.data() + text.size();
        if (!text.empty() && std::from_chars(text.data(), end, *time).ptr != end) {
            return fail(INVALID_REQUEST, fmt::format("the field '{}' must be a time in Unix milliseconds", name));
        }
    }
    return out;
}

/// Removes the ledger addresses of other users, unless the caller may see them.
void hide_colleague_addresses(const Request& request, std::vector<payments::Entry>& entries) {
    if (request.caller().role != payments::Role::user ||
        request.context.settings.access.shows_addresses()) {
        return;
    }
    for (payments::Entry& entry : entries) {
        for (payments::Party* party : {&entry.from, &entry.to}) {
            if (!party->id.empty() && party->id != request.caller().id) {
                party->address.clear();
            }
        }
    }
}

/// Reads the caller's history. Only administrators get the messages of hidden posts.
Outcome<std::vector<payments::Entry>> read_own_history(
    const Request& request, const payments::HistoryFilter& filter, int64_t limit) {
    TRY(auto entries,
        payments::read_merged_history(request.database, request.caller(), filter, limit));
    const bool is_admin = request.caller().role == payments::Role::admin;
    for (payments::Entry& entry : entries) {
        if (entry.hidden && !is_admin) {
            entry.note.clear();
            entry.category = entry.category == payments::REACTION_CATEGORY ? entry.category : "";
        }
    }
    hide_colleague_addresses(request, entries);
    return entries;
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
        out.key("fromPicture").string(payments::image_url(entry.from.picture));
        out.key("toPicture").string(payments::image_url(entry.to.picture));
        out.key("post").string(entry.post);
        out.key("hidden").boolean(entry.hidden);
        out.key("reversed").boolean(entry.reversed);
        out.end_object();
    }
    return out.end_array().take();
}

HandlerResult get_feed(Request& request) {
    TRY(const payments::HistoryFilter filter, read_history_filter(request));
    TRY(auto entries, payments::read_feed(request.database, filter, HISTORY_PAGE_SIZE));
    hide_colleague_addresses(request, entries);
    return json(entries_json(entries, request.context.coin.decimals));
}

HandlerResult get_history(Request& request) {
    TRY(const payments::HistoryFilter filter, read_history_filter(request));
    TRY(const auto entries, read_own_history(request, filter, HISTORY_PAGE_SIZE));
    return json(entries_json(entries, request.context.coin.decimals));
}

HandlerResult get_user_history(Request& request) {
    TRY(const payments::User user, history_user(request, "user"));
    TRY(const payments::HistoryFilter filter, read_history_filter(request));
    TRY(auto entries,
        payments::read_merged_history(request.database, user, filter, HISTORY_PAGE_SIZE));
    for (payments::Entry& entry : entries) {
        if (entry.kind != "bonus") {
            entry.note.clear();
        }
    }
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
Outcome<Movement> sum_of_entries(const Request& request, payments::HistoryFilter filter) {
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

/// Formats an amount for an export, in which zero is an empty cell.
std::string history_cell(const uint256& amount, unsigned decimals) {
    return amount.is_zero() ? std::string() : money::format_amount(amount, decimals);
}

uint256 allowance_used_by(const payments::Entry& entry) {
    return entry.outgoing && entry.kind == "bonus" ? entry.amount : uint256{};
}

/// The columns that are at the same place in both languages.
constexpr size_t RECEIVED_COLUMN = 4;
constexpr size_t SENT_COLUMN = 5;
constexpr size_t MESSAGE_COLUMN = 7;

money::Table english_history(const std::vector<payments::Entry>& entries, unsigned decimals) {
    // Spreadsheets refer to columns by position, so new columns must go at the end.
    money::Table out{{"time", "kind", "from", "to", "received", "sent", "category", "message",
                      "type", "allowance_used", "id", "transaction", "from_address", "to_address"}};
    for (const payments::Entry& entry : entries) {
        const Movement movement = movement_of(entry);
        out.push_back({utc_time_text(entry.at_ms / 1000), entry.kind,
                       money::text_cell(entry.sender), money::text_cell(entry.receiver),
                       history_cell(movement.received, decimals),
                       history_cell(movement.sent, decimals), money::text_cell(entry.category),
                       money::text_cell(entry.note), entry.type,
                       history_cell(allowance_used_by(entry), decimals), entry.payment_id,
                       entry.transaction, entry.from.address, entry.to.address});
    }
    return out;
}

money::Table japanese_history(const std::vector<payments::Entry>& entries, unsigned decimals,
                              const payments::Company& company) {
    const std::string treasury = "会社";
    const cctz::time_zone zone = company.zone();
    money::Table out{{fmt::format("日時（{}）", company.time_zone), "種類", "送り主", "宛先",
                      "受取額", "支払額", "バリュー", "メッセージ", "状態", "贈れるコインの使用額",
                      "ID", "トランザクション", "送り主のアドレス", "宛先のアドレス"}};
    for (const payments::Entry& entry : entries) {
        const Movement movement = movement_of(entry);
        const cctz::time_point<cctz::seconds> time{
            cctz::seconds(static_cast<int64_t>(entry.at_ms / 1000))};
        const bool is_bonus = entry.kind == "bonus";
        const bool is_reaction = is_bonus && entry.category == payments::REACTION_CATEGORY;
        out.push_back(
            {cctz::format("%Y/%m/%d %H:%M:%S", time, zone),
             std::string(is_reaction ? "リアクション" : find_entry_type(entry.type)->name.ja),
             entry.type == "mint" ? treasury : money::text_cell(entry.sender),
             entry.type == "burn" ? treasury : money::text_cell(entry.receiver),
             history_cell(movement.received, decimals), history_cell(movement.sent, decimals),
             is_reaction
                 ? ""
                 : money::text_cell(company.value_name(entry.category, Language::ja)),
             money::text_cell(entry.note),
             entry.reversed ? "取り消し済み"
             : entry.hidden ? "非表示"
                            : "",
             history_cell(allowance_used_by(entry), decimals), entry.payment_id, entry.transaction,
             entry.from.address, entry.to.address});
    }
    return out;
}

HandlerResult get_history_csv(Request& request) {
    TRY(payments::HistoryFilter filter, read_history_filter(request));
    TRY(const auto entries, read_own_history(request, filter, EXPORTED_MAX));
    TRY(const auto company, payments::read_company(request.database, request.context.coin));
    const unsigned decimals = request.context.coin.decimals;
    const bool japanese = request.language() == Language::ja;
    money::Table table = japanese ? japanese_history(entries, decimals, company)
                                  : english_history(entries, decimals);
    if (std::ssize(entries) == EXPORTED_MAX) {
        filter.before = entries.back().cursor;
        TRY(const Movement earlier, sum_of_entries(request, filter));
        std::vector<std::string> row{"", japanese ? "繰越" : "earlier"};
        row.resize(table.front().size());
        row[RECEIVED_COLUMN] = history_cell(earlier.received, decimals);
        row[SENT_COLUMN] = history_cell(earlier.sent, decimals);
        row[MESSAGE_COLUMN] =
            japanese ? "これより前の履歴の合計" : "The sum of all earlier entries";
        table.push_back(std::move(row));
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
                   .response_description =
                       "Up to 50 bonuses, newest first, without reactions and hidden posts.",
                   .handler = get_feed});
    out.push_back(
        {.method = "GET",
         .path = "/api/history",
         .access = Access::user,
         .description = "List the payments that you sent or received",
         .fields = with_history_filters({}),
         .response_description = "Up to 50 payments that you sent or received, newest first.",
         .handler = get_history});
    out.push_back({.method = "GET",
                   .path = "/api/admin/history",
                   .access = Access::admin,
                   .description = "List the payments that a user sent or received",
                   .fields = with_history_filters({{"user", "The user's ID"}}),
                   .response_description =
                       "Up to 50 payments, newest first. Only bonuses have their messages.",
                   .handler = get_user_history});
    out.push_back({.method = "GET",
                   .path = "/api/history.csv",
                   .access = Access::user,
                   .description = "Export your payment history as CSV",
                   .fields = with_history_filters({}),
                   .response_description =
                       "Your payment history as a UTF-8 CSV file with up to 100,000 entries. The "
                       "column 'received' minus the column 'sent' sums to your balance. With "
                       "language=ja, the file is in Japanese and uses the company's time zone.",
                   .handler = get_history_csv,
                   .content_type = "text/csv"});
}

}  // namespace otento::api
