// Handlers for a user's payments and history, and for the public feed of bonuses.
#include <wallet/history/handlers.hpp>

#include <common/base/hex.hpp>
#include <wallet/api/access.hpp>
#include <wallet/store/events.hpp>
#include <wallet/users/images.hpp>

namespace otento::history {
namespace {

using users::User;

constexpr int64_t HISTORY_PAGE_SIZE = 50;

/// Removes the ledger addresses of other users, unless the caller may see them.
void hide_colleague_addresses(const Request& request, std::vector<Entry>& entries) {
    if (request.caller().role != users::Role::user ||
        request.context.settings.access.shows_addresses()) {
        return;
    }
    for (Entry& entry : entries) {
        for (Party* party : {&entry.from, &entry.to}) {
            if (!party->id.empty() && party->id != request.caller().id) {
                party->address.clear();
            }
        }
    }
}

Outcome<std::vector<Entry>> get_feed(Request& request, const TimeRange& in) {
    TRY(auto entries, read_feed(request.database, in.range, HISTORY_PAGE_SIZE));
    hide_colleague_addresses(request, entries);
    return entries;
}

Outcome<std::vector<Entry>> get_history(Request& request, const HistorySearch& in) {
    TRY(const auto filter, in.filter(request.database));
    return read_own_history(request, filter, HISTORY_PAGE_SIZE);
}

struct UserHistorySearch : HistorySearch {
    std::string user = required("user", "The user's ID");
};

Outcome<std::vector<Entry>> get_user_history(Request& request, const UserHistorySearch& in) {
    TRY(const User user, users::find_owner(request.database, in.user));
    TRY(const auto filter, in.filter(request.database));
    TRY(auto entries, read_merged_history(request.database, user, filter, HISTORY_PAGE_SIZE));
    for (Entry& entry : entries) {
        entry.note = entry.kind == "bonus" ? entry.note : "";
    }
    return entries;
}

struct PaymentId : api::Input {
    std::string id = required("id", "The payment's ID");
};

Outcome<payments::Payment> get_payment(Request& request, const PaymentId& in) {
    const User& caller = request.caller();
    TRY(auto payment, payments::find_payment(request.database, in.id));
    const bool is_party = payment && (payment->user == caller.id || payment->receiver == caller.id);
    if (payment && !is_party) {
        api::report_rejection(request.context, request.database,
                              users::RejectionReason::foreign_payment, caller.id);
        request.context.wake_jobs();
    }
    if (!is_party) {
        return fail(PAYMENT_NOT_FOUND, msg::payment_not_found());
    }
    if (payment->kind == payments::Kind::bonus && caller.role != users::Role::admin) {
        TRY(const bool hidden,
            social::is_message_hidden(request.database, to_hex0x(payment->transaction)));
        payment->note = hidden ? "" : payment->note;
    }
    return *std::move(payment);
}

}  // namespace

static void describe(api::Output& out, const Entry& entry) {
    out.type("Entry").field("cursor", entry.cursor);
    out.field("kind", api::OneOf{entry.kind, "transfer|bonus"}, "Mints and burns are transfers");
    out.field("type", api::OneOf{entry.type, "transfer|bonus|mint|burn"});
    out.field("id", entry.payment_id).field("transaction", entry.transaction);
    out.field("fromId", entry.from.id).field("fromAddress", entry.from.address);
    out.field("toId", entry.to.id).field("toAddress", entry.to.address);
    out.field("from", entry.sender).field("to", entry.receiver).field("outgoing", entry.outgoing);
    out.field("amount", entry.amount).field("category", entry.category);
    out.field("message", entry.note).field("atMs", entry.at_ms);
    out.field("fromPicture", users::image_url(entry.from.picture));
    out.field("toPicture", users::image_url(entry.to.picture));
    out.field("post", entry.post).field("hidden", entry.hidden).field("reversed", entry.reversed);
}

Outcome<HistoryFilter> HistorySearch::filter(sql::Database& database) const {
    using enum payments::EntryType;
    HistoryFilter out = range;
    if (!kind.empty()) {
        out.type = kind == "bonus"  ? bonus
                   : kind == "mint" ? mint
                   : kind == "burn" ? burn
                                    : transfer;
    }
    if (!person.empty()) {
        TRY(const User other, users::find_owner(database, person));
        TRY(const auto duplicates, users::merged_accounts(database, other.id));
        out.counterparts.push_back(other.address);
        for (const User& duplicate : duplicates) {
            out.counterparts.push_back(duplicate.address);
        }
    }
    return out;
}

Outcome<std::vector<Entry>> read_own_history(const Request& request, const HistoryFilter& filter,
                                             int64_t limit) {
    TRY(auto entries, read_merged_history(request.database, request.caller(), filter, limit));
    const bool is_admin = request.caller().role == users::Role::admin;
    for (Entry& entry : entries) {
        if (entry.hidden && !is_admin) {
            entry.note.clear();
            entry.category = entry.category == store::REACTION_CATEGORY ? entry.category : "";
        }
    }
    hide_colleague_addresses(request, entries);
    return entries;
}

void add_history_routes(api::Routes& routes) {
    routes.get("/api/feed", Access::user, "feed", get_feed,
               "List the latest 50 bonuses, without reactions and hidden posts");
    routes.get("/api/history", Access::user, "history", get_history,
               "List the latest 50 payments that you sent or received");
    routes.get("/api/admin/history", Access::admin, "userHistory", get_user_history,
               "List a user's latest 50 payments, of which only bonuses have their messages");
    routes.get("/api/payment", Access::user, "payment", get_payment,
               "Get a payment that you sent or received");
}

}  // namespace otento::history
