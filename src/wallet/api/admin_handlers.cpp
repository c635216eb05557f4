// What administrators do: people, coins, allowances.
#include <wallet/api/approval_handlers.hpp>

#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using payments::Refusal;

constexpr int64_t LISTED_MAX = 1'000;
Given list_people(Call& call) {
    TRY(const auto people,
        payments::search_people(call.database, call.value("find"), true, LISTED_MAX));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Person& person : people) {
        write_person(out, person);
    }
    return json(out.end_array().take());
}

Given change_person(Call& call) {
    payments::Change change;
    if (const std::string role = call.value("role"); !role.empty()) {
        change.role = payments::role_from(role);
        if (!change.role) {
            return Err(Refusal(Refusal::Kind::wrong, "a role is user, auditor or admin"));
        }
    }
    if (const std::string active = call.value("active"); !active.empty()) {
        change.active = active == "true";
    }
    TRY(const payments::Person person,
        payments::change_person(call.database, call.value("person"), change));
    TRY_VOID(note_deed(call, fmt::format("{}: role {}, active {}", person.id,
                                         to_string(person.role), person.active)));
    jsonrpc::Writer out;
    write_person(out, person);
    return json(out.take());
}

Given list_deeds(Call& call) {
    TRY(const auto rows, call.database.run("SELECT p.name, d.deed, d.at_ms FROM deeds d LEFT JOIN "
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
Given official(Call& call) {
    TRY_VOID(note_deed(call, fmt::format("{} {} {}", to_string(KIND), call.value("person"),
                                         call.value("amount"))));
    TRY(const bool two, needs_two(call, KIND));
    if (two) {
        return propose(call, KIND);
    }
    std::vector<std::string> people = call.list;
    if (call.values.contains("person")) {
        people = {call.value("person")};
    }
    return order(call, KIND, std::move(people));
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
Given grant(Call& call) {
    const auto amount = money::parse_amount(call.value("amount"), call.desk.coin.places);
    const std::string once = call.header("idempotency-key");
    if (!amount || once.empty()) {
        return Err(Refusal(Refusal::Kind::wrong,
                           amount ? "this needs an Idempotency-Key" : std::string(amount.error())));
    }
    std::vector<std::string> people = call.list;
    if (!call.values.contains("people")) {
        TRY(people, everybody(call.database));
    }
    if (people.empty()) {
        return Err(Refusal(Refusal::Kind::wrong, "say who"));
    }
    TRY_VOID(
        note_deed(call, fmt::format("grant {} to {} people", call.value("amount"), people.size())));
    std::vector<payments::Wish> wishes;
    for (auto at = people.begin(); at != people.end();) {
        const auto end = at + std::min<ptrdiff_t>(people.end() - at, payments::GRANTED_AT_ONCE_MAX);
        wishes.push_back({.kind = payments::Kind::grant,
                          .people = {at, end},
                          .amount = *amount,
                          .once = fmt::format("{} {}", once, *at)});
        at = end;
    }
    return order_all(call, wishes);
}

}  // namespace

payments::Outcome<void> note_deed(const Call& call, const std::string& deed) {
    TRY_VOID(call.database.run(
        "INSERT INTO deeds(id, person, deed, at_ms) VALUES ($1, $2, $3, $4)",
        {payments::new_id(), call.who().id, deed, static_cast<int64_t>(payments::now_ms())}));
    return {};
}

void add_admin_calls(std::vector<Route>& out) {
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
                   change_person});
    out.push_back({"GET",
                   "/api/audit/deeds",
                   Access::auditor,
                   "What administrators did",
                   {},
                   "who, what and when, the newest first",
                   list_deeds});
    add_proposal_calls(out);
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
