// The module's routes, and the helpers that their handlers share.
#pragma once

#include <wallet/api/routes.hpp>
#include <wallet/shop/paging.hpp>

namespace otento::shop {

// Each of these functions appends the routes of one *_handlers.cpp file to the route table.
void add_reward_routes(std::vector<api::Route>& out);
void add_redemption_routes(std::vector<api::Route>& out);
void add_request_routes(std::vector<api::Route>& out);

[[nodiscard]] Services services_for(const api::Context& context, sql::Database& database);
[[nodiscard]] Services services_for(const api::Request& request);

/// Returns `fields` followed by the fields that read_page_query() reads.
[[nodiscard]] std::vector<api::Field> with_paging(std::vector<api::Field> fields = {});
[[nodiscard]] Outcome<PageQuery> read_page_query(const api::Request& request);

/// Returns the response for a page. `write(out, item)` writes one item.
template <typename Item, typename Write>
[[nodiscard]] net::HttpResponse page_response(const Page<Item>& page, const Write& write) {
    jsonrpc::Writer out;
    out.begin_object().key("items").begin_array();
    for (const Item& item : page.items) {
        write(out, item);
    }
    return api::json(out.end_array().key("next").string(page.next).end_object().take());
}

/// Fails with CHAIN_UNAVAILABLE while the ledger may have payments that the database does not know.
[[nodiscard]] Outcome<void> check_index_recovered(const api::Context& context);

/// Returns the caller's request to spend coins, with the balance that a node reports.
[[nodiscard]] Spending spending_with_chain_balance(const api::Request& request);

/// Calls `spend` with the caller's request to spend coins. It uses the balance in the index, and
/// asks a node only if the index is behind or that balance is too low.
template <typename Spend>
[[nodiscard]] auto spend_coins(const api::Request& request, const Spend& spend) {
    if (!request.context.outbox.status().behind) {
        auto out = spend(Spending{.user = request.caller(),
                                  .idempotency_key = request.header("idempotency-key")});
        if (out || out.error().code != INSUFFICIENT_FUNDS) {
            return out;
        }
    }
    return spend(spending_with_chain_balance(request));
}

/// Delays the HTTP response until `current` returns a status other than 202, or until
/// api::PAYMENT_WAIT_MS has passed.
[[nodiscard]] api::HandlerResult respond_when_finished(
    const api::Request& request,
    std::function<Outcome<net::HttpResponse>(sql::Database& database)> current);

}  // namespace otento::shop
