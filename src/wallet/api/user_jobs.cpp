#include <wallet/api/user_jobs.hpp>

#include <wallet/api/access.hpp>
#include <wallet/api/chat_commands.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/payments/merges.hpp>

namespace otento::api {
namespace {

Outcome<bool> sweep_merged_coins(Context& context, sql::Database& database) {
    const auto balance_of = [&](const Address& address) -> Outcome<uint256> {
        const auto words = context.with_node([&](coin::NodeClient& node) {
            return node.call(context.coin.contract, {coin::balance_of(address), coin::paused()});
        });
        if (!words) {
            return fail(CHAIN_UNAVAILABLE, words.error());
        }
        return (*words)[1].is_zero() ? (*words)[0] : uint256{};
    };
    return payments::sweep_merged_accounts(database, context.signer(), context.coin, balance_of);
}

Outcome<bool> end_old_roles(Context& context, sql::Database& database) {
    TRY_VOID(payments::end_unconfirmed_roles(database, context.settings.access.login,
                                             payments::now_ms()));
    return false;
}

/// Repeats the check at the start, which a separate signer may have missed or may fail later.
Outcome<bool> check_signer(Context& context, sql::Database& database) {
    TRY_VOID(payments::check_master_key(database, context.signer()));
    return false;
}

}  // namespace

void add_user_jobs(std::vector<Job>& out) {
    out.push_back({.name = "merged accounts", .run = sweep_merged_coins});
    out.push_back({.name = "unconfirmed roles", .run = end_old_roles});
    out.push_back({.name = "master key", .interval_ms = 60'000, .run = check_signer});
    out.push_back({.name = "chat replies", .run = post_chat_replies});
    out.push_back({.name = "rejection log", .run = flush_rejections});
}

}  // namespace otento::api
