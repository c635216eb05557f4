// The module's routes, and the helpers that their handlers share.
#pragma once

#include <wallet/api/responses.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/shop/paging.hpp>

namespace otento::shop {

using api::Access;
using api::Output;
using api::Request;

// Each of these functions adds the routes of one *_handlers.cpp file.
void add_reward_routes(api::Routes& routes);
void add_redemption_routes(api::Routes& routes);
void add_request_routes(api::Routes& routes);

inline constexpr std::string_view REDEMPTION_JOB = "redemptions";
inline constexpr std::string_view RESTORE_JOB = "redemptions after a restore";

[[nodiscard]] Services services_for(const api::Context& context, sql::Database& database);
[[nodiscard]] Services services_for(const api::Request& request);

[[nodiscard]] Outcome<PageQuery> page_query(const api::Paging& in);

/// Fails with CHAIN_UNAVAILABLE while the ledger may have payments that the database does not know.
[[nodiscard]] Outcome<void> check_index_recovered(const api::Context& context);

/// Returns the caller's request to spend coins, with the balance that a node reports.
[[nodiscard]] Spending spending_with_chain_balance(const api::Request& request);

/// Calls `spend` with the caller's request to spend coins. It uses the balance in the index, and
/// asks a node only if the index is behind or that balance is too low.
template <typename Spend>
[[nodiscard]] auto spend_coins(const api::Request& request, const Spend& spend) {
    if (!request.context.outbox.status().behind) {
        auto out =
            spend(Spending{.user = request.caller(), .idempotency_key = request.idempotency_key()});
        if (out || out.error().code != INSUFFICIENT_FUNDS) {
            return out;
        }
    }
    return spend(spending_with_chain_balance(request));
}

}  // namespace otento::shop
