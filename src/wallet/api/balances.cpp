#include <wallet/api/balances.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/payments/recovery.hpp>

namespace otento::api {

Outcome<Balances> read_balances(Context& context, sql::Database& database, const Address& address) {
    const payments::IndexStatus index = context.outbox.status();
    Message problem = index.problem;
    if (!index.hanging) {
        const auto [words, responding] = context.with_node([&](coin::NodeClient& node) {
            auto results = node.call(
                context.coin.contract,
                {coin::balance_of(address), coin::bonus_allowance(address), coin::paused()});
            return std::pair(std::move(results), node.responding());
        });
        if (words) {
            return Balances{
                .balance = (*words)[0], .allowance = (*words)[1], .paused = !(*words)[2].is_zero()};
        }
        problem = words.error();
        if (responding) {
            return fail(CHAIN_UNAVAILABLE, problem);
        }
    }
    TRY(const auto indexed, payments::read_indexed_balance(database, context.coin, address));
    if (!indexed) {
        return fail(CHAIN_UNAVAILABLE, problem);
    }
    return Balances{.balance = *indexed, .from_ledger = false};
}

Outcome<bool> check_balances(Context& context, sql::Database& database) {
    constexpr size_t MISMATCHES_MAX = 100;
    if (context.outbox.status().behind) {
        return false;
    }
    const std::string after =
        context.balance_check.with([](const BalanceCheck& check) { return check.after; });
    TRY(const payments::Reconciliation report, context.with_node([&](coin::NodeClient& node) {
        return payments::reconcile(database, node, context.coin, {.after = after});
    }));
    context.balance_check.with([&](BalanceCheck& check) {
        check.after = report.next;
        std::erase_if(check.mismatches, [&](const payments::Account& account) {
            const std::string address = to_hex0x(account.address);
            return address > after && (report.next.empty() || address <= report.next);
        });
        for (const payments::Account& account : report.accounts) {
            if (account.computed != account.on_chain && check.mismatches.size() < MISMATCHES_MAX) {
                check.mismatches.push_back(account);
            }
        }
    });
    return false;
}

Outcome<bool> recover_accounts(Context& context, sql::Database& database) {
    if (!context.outbox.status().behind) {
        TRY_VOID(payments::recover_lost_accounts(database, context.signer(), context.coin));
    }
    return false;
}

}  // namespace otento::api
