#include <wallet/endpoints/feature.hpp>

#include <wallet/accounts/merges.hpp>
#include <wallet/api/access.hpp>
#include <wallet/api/balances.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/endpoints/handlers.hpp>

namespace otento::endpoints {
namespace {

Outcome<bool> sweep_merged_coins(api::Context& context, sql::Database& database) {
    const auto balance_of = [&](const Address& address) -> Outcome<uint256> {
        TRY(const auto words, context.call_coin({coin::balance_of(address), coin::paused()}));
        return words[1].is_zero() ? words[0] : uint256{};
    };
    return accounts::sweep_merged_accounts(database, context.signer(), context.coin, balance_of);
}

Outcome<bool> end_old_roles(api::Context& context, sql::Database& database) {
    TRY_VOID(
        accounts::end_unconfirmed_roles(database, context.settings.access.login, store::now_ms()));
    return false;
}

/// Repeats the check at the start, which a separate signer may have missed or may fail later.
Outcome<bool> check_signer(api::Context& context, sql::Database& database) {
    TRY_VOID(users::check_master_key(database, context.signer()));
    return false;
}

}  // namespace

api::Feature feature() {
    api::Feature out{
        .jobs = {
            {.name = "balance check",
             .interval_ms = 5'000,
             .run = api::check_balances,
             .is_periodic = true},
            {.name = "account recovery", .run = api::recover_accounts},
            {.name = "merged accounts", .run = sweep_merged_coins},
            {.name = "unconfirmed roles", .run = end_old_roles},
            {.name = "master key", .interval_ms = 60'000, .run = check_signer, .is_periodic = true},
            {.name = "rejection log", .run = api::flush_rejections}}};
    for (const auto add :
         {add_user_routes, add_user_admin_routes, add_payment_routes, add_audit_routes,
          add_balance_audit_routes, add_admin_routes, add_approval_routes, add_token_routes,
          add_status_routes, add_company_routes}) {
        add(out.routes);
    }
    return out;
}

}  // namespace otento::endpoints
