#include <wallet/shop/handlers.hpp>

#include <wallet/coin/coin.hpp>

namespace otento::shop {
namespace {

constexpr uint64_t PAGE_SIZE_MAX = 100;

}  // namespace

Services services_for(const api::Context& context, sql::Database& database) {
    return {.database = database, .signer = context.signer(), .coin = context.coin};
}

Services services_for(const api::Request& request) {
    return services_for(request.context, request.database);
}

std::vector<api::Field> with_paging(std::vector<api::Field> fields) {
    fields.push_back({"after", api::USER_CURSOR_FIELD, false});
    fields.push_back({"limit", "The size of the page, from 1 to 100; the default is 20", false});
    return fields;
}

Outcome<PageQuery> read_page_query(const api::Request& request) {
    PageQuery out;
    TRY(const auto limit, request.count("limit", PAGE_SIZE_MAX));
    out.limit = limit.value_or(out.limit);
    if (const std::string after = request.value("after"); !after.empty()) {
        TRY(out.after, Position::parse(after));
    }
    return out;
}

Outcome<void> check_index_recovered(const api::Context& context) {
    if (context.outbox.status().recovering) {
        return fail(CHAIN_UNAVAILABLE, msg::catching_up_retry());
    }
    return {};
}

Spending spending_with_chain_balance(const api::Request& request) {
    api::Context& context = request.context;
    Spending out{.user = request.caller(), .idempotency_key = request.header("idempotency-key")};
    const auto balances = [&]() -> Outcome<std::vector<uint256>> {
        TRY_VOID(check_index_recovered(context));
        if (const payments::IndexStatus index = context.outbox.status(); index.hanging) {
            return fail(CHAIN_UNAVAILABLE, index.problem);
        }
        return with_code(CHAIN_UNAVAILABLE, context.with_node([&](coin::NodeClient& node) {
            return node.call(context.coin.contract, {coin::balance_of(out.user.address)});
        }));
    }();
    if (balances) {
        out.balance = balances->front();
    } else {
        out.unavailable = balances.error();
    }
    return out;
}

api::HandlerResult respond_when_finished(
    const api::Request& request,
    std::function<Outcome<net::HttpResponse>(sql::Database& database)> current) {
    auto poll = [current = std::move(current), respond = request.respond](sql::Database& database,
                                                                          bool timed_out) {
        auto response = current(database);
        if (response && response->status == 202 && !timed_out) {
            return false;
        }
        respond(response ? *std::move(response) : api::error_response(response.error()));
        return true;
    };
    request.context.defer(api::PAYMENT_WAIT_MS, std::move(poll));
    return std::optional<net::HttpResponse>{};
}

}  // namespace otento::shop
