#include <wallet/api/approval_handlers.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

using payments::Error;
using payments::Kind;

constexpr const char* LIMIT = "limit";  // Also the kind of a proposal to change it.

payments::Outcome<uint256> read_limit(sql::Database& database) {
    TRY(const std::string text, payments::read_metadata(database, LIMIT));
    return text.empty() ? uint256(UINT64_MAX, UINT64_MAX, UINT64_MAX, UINT64_MAX)
                        : uint256::parse(text).value_or(uint256{});
}

payments::Outcome<uint256> amount_of(const Request& request) {
    const auto amount = money::parse_amount(request.value("amount"), request.context.coin.decimals);
    if (!amount) {
        return Err(Error(Error::Kind::wrong, amount.error()));
    }
    return *amount;
}

/// The same for a request that is sent again with its Idempotency-Key.
std::string proposal_id(const Request& request, std::string_view kind, const uint256& amount) {
    const std::string idempotency_key = request.header("idempotency-key");
    if (idempotency_key.empty()) {
        return payments::new_id();
    }
    const Hash hash = crypto::keccak256(
        bytes_of(fmt::format("{}\n{}\n{}\n{}\n{}", request.caller().id, idempotency_key, kind,
                             amount.to_decimal(), request.value("person"))));
    return to_hex(BytesView(hash).first(16));
}

/// Agreed with twice, or by two at once, it happens once: the proposal names the wish.
payments::PaymentRequest wish_of(const std::string& id, Kind kind, std::string user,
                                 const uint256& amount) {
    return {.kind = kind,
            .users = {std::move(user)},
            .amount = amount,
            .idempotency_key = "proposal " + id,
            .shared_by_admins = true};
}

HandlerResult write_proposal(Request& request, const std::string& id, std::string_view kind,
                             const uint256& amount) {
    TRY_VOID(request.database.run(
        "INSERT INTO proposals(id, person, kind, receiver, amount, at_ms) VALUES ($1, $2, $3, $4, "
        "$5, $6) ON CONFLICT DO NOTHING",
        {id, request.caller().id, std::string(kind), request.value("person"), amount.to_decimal(),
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

HandlerResult set_limit(Request& request) {
    TRY(const uint256 wanted, amount_of(request));
    TRY(const std::string before, payments::read_metadata(request.database, LIMIT));
    if (!before.empty() && wanted > uint256::parse(before).value_or(uint256{})) {
        // Or one alone could lift it.
        return write_proposal(request, proposal_id(request, LIMIT, wanted), LIMIT, wanted);
    }
    TRY_VOID(payments::write_metadata(request.database, LIMIT, wanted.to_decimal()));
    return json(R"({"state":"done"})");
}

HandlerResult list_proposals(Request& request) {
    TRY(const auto rows,
        request.database.run(
            "SELECT q.id, p.name, q.kind, r.name, q.amount, q.at_ms, q.person FROM "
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
            uint256::parse(row.text(4)).value_or(uint256{}), request.context.coin.decimals));
        out.key("atMs").number(static_cast<uint64_t>(row.number(5)));
        out.key("mine").boolean(row.text(6) == request.caller().id);
        out.end_object();
    }
    return json(out.end_array().take());
}

HandlerResult agree(Request& request) {
    const std::string id = request.value("id");
    TRY(const auto rows,
        request.database.run("SELECT person, kind, receiver, amount FROM proposals "
                                 "WHERE id = $1",
                                 {id}));
    if (rows.empty()) {
        return Err(Error(Error::Kind::absent, "there is no such proposal any more"));
    }
    if (rows[0].text(0) == request.caller().id) {
        return Err(Error(Error::Kind::forbidden, "this is yours: somebody else has to agree"));
    }
    const uint256 amount = uint256::parse(rows[0].text(3)).value_or(uint256{});
    const std::string kind = rows[0].text(1);
    if (kind == LIMIT) {
        TRY_VOID(payments::write_metadata(request.database, LIMIT, amount.to_decimal()));
        TRY_VOID(request.database.run("DELETE FROM proposals WHERE id = $1", {id}));
        return json(R"({"state":"done"})");
    }
    TRY(auto result,
        order_wish(request, wish_of(id, kind == to_string(Kind::mint) ? Kind::mint : Kind::burn,
                                    rows[0].text(2), amount)));
    TRY_VOID(request.database.run("DELETE FROM proposals WHERE id = $1", {id}));
    return result;
}

HandlerResult withdraw(Request& request) {
    TRY_VOID(
        request.database.run("DELETE FROM proposals WHERE id = $1", {request.value("id")}));
    return json("{}");
}

}  // namespace

payments::Outcome<bool> needs_two(const Request& request, Kind kind) {
    if (kind != Kind::mint && kind != Kind::burn) {
        return false;
    }
    TRY(const uint256 amount, amount_of(request));
    TRY(const bool alone, may_alone(request.database, amount));
    return !alone;
}

HandlerResult propose(Request& request, Kind kind) {
    TRY(const uint256 amount, amount_of(request));
    const std::string id = proposal_id(request, to_string(kind), amount);
    const payments::PaymentRequest wish = wish_of(id, kind, request.value("person"), amount);
    TRY(const auto agreed,
        payments::find_by_idempotency_key(request.database, request.caller(), wish));
    return agreed ? order_wish(request, wish)
                  : write_proposal(request, id, to_string(kind), amount);
}

payments::Outcome<bool> may_alone(sql::Database& database, const uint256& amount) {
    TRY(const uint256 limit, read_limit(database));
    return amount <= limit;
}

void add_approval_routes(std::vector<Route>& out) {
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
