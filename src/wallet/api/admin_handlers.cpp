// What administrators do: people, coins, allowances.
#include <wallet/api/approval_handlers.hpp>

#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using payments::Error;

constexpr int64_t LISTED_MAX = 1'000;
HandlerResult list_people(Request& request) {
    TRY(const auto users,
        payments::search_users(request.database, request.value("find"), true, LISTED_MAX));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::User& user : users) {
        write_user(out, user);
    }
    return json(out.end_array().take());
}

HandlerResult update_user(Request& request) {
    payments::UserUpdate change;
    if (const std::string role = request.value("role"); !role.empty()) {
        change.role = payments::role_from(role);
        if (!change.role) {
            return Err(Error(Error::Kind::wrong, "a role is user, auditor or admin"));
        }
    }
    if (const std::string active = request.value("active"); !active.empty()) {
        change.active = active == "true";
    }
    TRY(const payments::User user,
        payments::update_user(request.database, request.value("person"), change));
    TRY_VOID(note_deed(request, fmt::format("{}: role {}, active {}", user.id, to_string(user.role),
                                            user.active)));
    jsonrpc::Writer out;
    write_user(out, user);
    return json(out.take());
}

HandlerResult list_deeds(Request& request) {
    TRY(const auto rows,
        request.database.run("SELECT p.name, d.deed, d.at_ms FROM deeds d LEFT JOIN "
                                 "people p ON p.id = d.person ORDER BY d.at_ms DESC "
                                 "LIMIT 500"));
    jsonrpc::Writer out;
    out.begin_array();
    for (const sql::Row& row : rows) {
        out.begin_object();
        out.key("by").string(row.text(0));
        out.key("deed").string(row.text(1));
        out.key("atMs").number(static_cast<uint64_t>(row.number(2)));
        out.end_object();
    }
    return json(out.end_array().take());
}

template <payments::Kind KIND>
HandlerResult official(Request& request) {
    TRY_VOID(note_deed(request, fmt::format("{} {} {}", to_string(KIND), request.value("person"),
                                            request.value("amount"))));
    TRY(const bool two, needs_two(request, KIND));
    if (two) {
        return propose(request, KIND);
    }
    std::vector<std::string> users = request.list;
    if (request.values.contains("person")) {
        users = {request.value("person")};
    }
    return order(request, KIND, std::move(users));
}

payments::Outcome<std::vector<std::string>> everybody(sql::Database& database) {
    // In an order that whoever comes now does not change.
    TRY(const auto rows,
        database.run("SELECT id FROM people WHERE active = 1 AND id <> 'office' ORDER BY "
                         "created_ms, id"));
    std::vector<std::string> out;
    for (const sql::Row& row : rows) {
        out.push_back(row.text(0));
    }
    return out;
}

/// One transaction holds some of them. Each is named by whom it is for, so that the same request
/// sent again grants nothing twice.
HandlerResult grant(Request& request) {
    const auto amount = money::parse_amount(request.value("amount"), request.context.coin.decimals);
    const std::string idempotency_key = request.header("idempotency-key");
    if (!amount || idempotency_key.empty()) {
        return Err(Error(Error::Kind::wrong,
                         amount ? "this needs an Idempotency-Key" : std::string(amount.error())));
    }
    std::vector<std::string> users = request.list;
    if (!request.values.contains("people")) {
        TRY(users, everybody(request.database));
    }
    if (users.empty()) {
        return Err(Error(Error::Kind::wrong, "say who"));
    }
    TRY_VOID(note_deed(
        request, fmt::format("grant {} to {} people", request.value("amount"), users.size())));
    std::vector<payments::PaymentRequest> wishes;
    for (auto at = users.begin(); at != users.end();) {
        const auto end = at + std::min<ptrdiff_t>(users.end() - at, payments::RECIPIENTS_MAX);
        wishes.push_back({.kind = payments::Kind::grant,
                          .users = {at, end},
                          .amount = *amount,
                          .idempotency_key = fmt::format("{} {}", idempotency_key, *at)});
        at = end;
    }
    return order_all(request, wishes);
}

}  // namespace

payments::Outcome<void> note_deed(const Request& request, const std::string& deed) {
    TRY_VOID(request.database.run(
        "INSERT INTO deeds(id, person, deed, at_ms) VALUES ($1, $2, $3, $4)",
        {payments::new_id(), request.caller().id, deed, static_cast<int64_t>(payments::now_ms())}));
    return {};
}

void add_admin_routes(std::vector<Route>& out) {
    constexpr std::string_view PAYMENT = "what became of it, as a payment";
    const std::vector<Field> coins{{"person", "Id"}, {"amount", "As people write amounts"}};
    out.push_back({"GET",
                   "/api/admin/people",
                   Access::admin,
                   "Everybody, also who is switched off",
                   {{"find", "A part of a name or an email address", false}},
                   "people",
                   list_people});
    out.push_back({"POST",
                   "/api/admin/person",
                   Access::admin,
                   "Give somebody another role, or switch an account off or on",
                   {{"person", "Id"},
                    {"role", "user, auditor or admin", false},
                    {"active", "true or false", false}},
                   "the person",
                   update_user});
    out.push_back({"GET",
                   "/api/audit/deeds",
                   Access::auditor,
                   "What administrators did",
                   {},
                   "who, what and when, the newest first",
                   list_deeds});
    add_approval_routes(out);
    out.push_back({"POST", "/api/admin/mint", Access::admin, "Make coins for somebody", coins,
                   PAYMENT, official<payments::Kind::mint>});
    out.push_back({"POST", "/api/admin/burn", Access::admin, "Take coins away for good", coins,
                   PAYMENT, official<payments::Kind::burn>});
    out.push_back(
        {"POST",
         "/api/admin/allowances",
         Access::admin,
         "Say what people may give away as bonuses in this period",
         {{"people", "Ids; without them everybody", false, true}, {"amount", "For each of them"}},
         PAYMENT,
         grant});
    out.push_back({"POST",
                   "/api/admin/period",
                   Access::admin,
                   "Begin a new period: what was not given away lapses",
                   {},
                   PAYMENT,
                   official<payments::Kind::period>});
    out.push_back({"POST",
                   "/api/admin/pause",
                   Access::admin,
                   "Let nothing move",
                   {},
                   PAYMENT,
                   official<payments::Kind::pause>});
    out.push_back({"POST",
                   "/api/admin/resume",
                   Access::admin,
                   "Let coins move again",
                   {},
                   PAYMENT,
                   official<payments::Kind::resume>});
}

}  // namespace otento::api
