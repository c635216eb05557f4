#include <wallet/api/approval_handlers.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

using payments::Kind;
using payments::Refusal;

constexpr const char* LIMIT = "limit";  // Also the kind of a proposal to change it.

payments::Outcome<uint256> read_limit(sql::Database& database) {
    TRY(const std::string text, payments::read_mark(database, LIMIT));
    return text.empty() ? uint256(UINT64_MAX, UINT64_MAX, UINT64_MAX, UINT64_MAX)
                        : uint256::parse(text).value_or(uint256{});
}

payments::Outcome<uint256> amount_of(const Call& call) {
    const auto amount = money::parse_amount(call.value("amount"), call.desk.coin.places);
    if (!amount) {
        return Err(Refusal(Refusal::Kind::wrong, amount.error()));
    }
    return *amount;
}

/// The same for a request that is sent again with its Idempotency-Key.
std::string proposal_id(const Call& call, std::string_view kind, const uint256& amount) {
    const std::string once = call.header("idempotency-key");
    if (once.empty()) {
        return payments::new_id();
    }
    const Hash hash =
        crypto::keccak256(bytes_of(fmt::format("{}\n{}\n{}\n{}\n{}", call.who().id, once, kind,
                                               amount.to_decimal(), call.value("person"))));
    return to_hex(BytesView(hash).first(16));
}

/// Agreed with twice, or by two at once, it happens once: the proposal names the wish.
payments::Wish wish_of(const std::string& id, Kind kind, std::string person,
                       const uint256& amount) {
    return {.kind = kind,
            .people = {std::move(person)},
            .amount = amount,
            .once = "proposal " + id,
            .once_for_all = true};
}

Given write_proposal(Call& call, const std::string& id, std::string_view kind,
                     const uint256& amount) {
    TRY_VOID(call.database.run(
        "INSERT INTO proposals(id, person, kind, receiver, amount, at_ms) VALUES ($1, $2, $3, $4, "
        "$5, $6) ON CONFLICT DO NOTHING",
        {id, call.who().id, std::string(kind), call.value("person"), amount.to_decimal(),
         static_cast<int64_t>(payments::now_ms())}));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(id);
    out.key("state").string("proposed");
    out.key("failure").string("it is above the limit: another administrator has to agree");
    net::HttpResponse response = json(out.end_object().take());
    response.status = 202;
    return response;
}

Given set_limit(Call& call) {
    TRY(const uint256 wanted, amount_of(call));
    TRY(const std::string before, payments::read_mark(call.database, LIMIT));
    if (!before.empty() && wanted > uint256::parse(before).value_or(uint256{})) {
        // Or one alone could lift it.
        return write_proposal(call, proposal_id(call, LIMIT, wanted), LIMIT, wanted);
    }
    TRY_VOID(payments::write_mark(call.database, LIMIT, wanted.to_decimal()));
    return json(R"({"state":"done"})");
}

Given list_proposals(Call& call) {
    TRY(const auto rows,
        call.database.run("SELECT q.id, p.name, q.kind, r.name, q.amount, q.at_ms, q.person FROM "
                          "proposals q LEFT JOIN people p ON p.id = q.person LEFT JOIN people r "
                          "ON r.id = q.receiver ORDER BY q.at_ms"));
    jsonrpc::Writer out;
    out.begin_array();
    for (const sql::Row& row : rows) {
        out.begin_object();
        out.key("id").string(row.text(0));
        out.key("by").string(row.text(1));
        out.key("kind").string(row.text(2));
        out.key("to").string(row.text(3));
        out.key("amount").string(money::format_amount(
            uint256::parse(row.text(4)).value_or(uint256{}), call.desk.coin.places));
        out.key("atMs").number(static_cast<uint64_t>(row.number(5)));
        out.key("mine").boolean(row.text(6) == call.who().id);
        out.end_object();
    }
    return json(out.end_array().take());
}

Given agree(Call& call) {
    const std::string id = call.value("id");
    TRY(const auto rows, call.database.run("SELECT person, kind, receiver, amount FROM proposals "
                                           "WHERE id = $1",
                                           {id}));
    if (rows.empty()) {
        return Err(Refusal(Refusal::Kind::absent, "there is no such proposal any more"));
    }
    if (rows[0].text(0) == call.who().id) {
        return Err(Refusal(Refusal::Kind::forbidden, "this is yours: somebody else has to agree"));
    }
    const uint256 amount = uint256::parse(rows[0].text(3)).value_or(uint256{});
    const std::string kind = rows[0].text(1);
    if (kind == LIMIT) {
        TRY_VOID(payments::write_mark(call.database, LIMIT, amount.to_decimal()));
        TRY_VOID(call.database.run("DELETE FROM proposals WHERE id = $1", {id}));
        return json(R"({"state":"done"})");
    }
    TRY(auto given,
        order_wish(call, wish_of(id, kind == to_string(Kind::mint) ? Kind::mint : Kind::burn,
                                 rows[0].text(2), amount)));
    TRY_VOID(call.database.run("DELETE FROM proposals WHERE id = $1", {id}));
    return given;
}

Given withdraw(Call& call) {
    TRY_VOID(call.database.run("DELETE FROM proposals WHERE id = $1", {call.value("id")}));
    return json("{}");
}

}  // namespace

payments::Outcome<bool> needs_two(const Call& call, Kind kind) {
    if (kind != Kind::mint && kind != Kind::burn) {
        return false;
    }
    TRY(const uint256 amount, amount_of(call));
    TRY(const bool alone, may_alone(call.database, amount));
    return !alone;
}

Given propose(Call& call, Kind kind) {
    TRY(const uint256 amount, amount_of(call));
    const std::string id = proposal_id(call, to_string(kind), amount);
    const payments::Wish wish = wish_of(id, kind, call.value("person"), amount);
    TRY(const auto agreed, payments::find_wish(call.database, call.who(), wish));
    return agreed ? order_wish(call, wish) : write_proposal(call, id, to_string(kind), amount);
}

payments::Outcome<bool> may_alone(sql::Database& database, const uint256& amount) {
    TRY(const uint256 limit, read_limit(database));
    return amount <= limit;
}

void add_proposal_calls(std::vector<Route>& out) {
    const std::vector<Field> one{{"id", "Of the proposal"}};
    out.push_back({"POST",
                   "/api/admin/limit",
                   Access::admin,
                   "Say up to which amount one administrator alone makes coins and takes them away",
                   {{"amount", "As people write amounts"}},
                   "whether another one has to agree",
                   set_limit});
    out.push_back({"GET",
                   "/api/admin/proposals",
                   Access::admin,
                   "What waits for a second person",
                   {},
                   "who proposed what",
                   list_proposals});
    out.push_back({"POST", "/api/admin/agree", Access::admin, "Agree with somebody else's proposal",
                   one, "what became of it, as a payment", agree});
    out.push_back({"POST", "/api/admin/withdraw", Access::admin, "Let a proposal go", one,
                   "nothing", withdraw});
}

}  // namespace otento::api
