#include <wallet/shop/handlers.hpp>

#include <wallet/coin/coin.hpp>

namespace otento::shop {

Services services_for(const api::Context& context, sql::Database& database) {
    return {.database = database, .signer = context.signer(), .coin = context.coin};
}

Services services_for(const api::Request& request) {
    return services_for(request.context, request.database);
}

Outcome<PageQuery> page_query(const api::Paging& in) {
    PageQuery out{.limit = in.limit};
    if (!in.after.empty()) {
        TRY(out.after, Position::parse(in.after));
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
    Spending out{.user = request.caller(), .idempotency_key = request.idempotency_key()};
    const auto balances = [&]() -> Outcome<std::vector<uint256>> {
        TRY_VOID(check_index_recovered(context));
        if (const payments::IndexStatus index = context.outbox.status(); index.hanging) {
            return fail(CHAIN_UNAVAILABLE, index.problem);
        }
        return context.call_coin({coin::balance_of(out.user.address)});
    }();
    if (balances) {
        out.balance = balances->front();
    } else {
        out.unavailable = balances.error();
    }
    return out;
}

}  // namespace otento::shop
