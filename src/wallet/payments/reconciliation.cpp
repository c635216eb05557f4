#include <wallet/payments/reconciliation.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>

#include <algorithm>

namespace otento::payments {
namespace {

/// One statement reads everything, so that all rows describe the same block.
constexpr std::string_view SELECT_AUDIT = R"(
    SELECT 'next' AS part, '' AS address, value, '' AS owner FROM marks WHERE name = $1
    UNION ALL SELECT 'total', address, amount, '' FROM balances WHERE address = $2
    UNION ALL SELECT * FROM (
        SELECT 'page', address, amount, (SELECT name FROM people u WHERE u.address = b.address)
        FROM balances b WHERE address > $3 ORDER BY address LIMIT $4) page
    UNION ALL SELECT * FROM (
        SELECT 'ownerless', address, amount, '' FROM balances b
        WHERE ownerless = 1 AND NOT EXISTS (
            SELECT 1 FROM people u WHERE u.address = b.address AND u.issuer <> 'recovered')
        ORDER BY address LIMIT 100) ownerless)";

}  // namespace

bool Reconciliation::matches() const noexcept {
    return supply == computed && ownerless.empty() &&
           std::ranges::all_of(accounts, [](const Account& account) {
               return account.computed == account.on_chain;
           });
}

Outcome<Reconciliation> reconcile(sql::Database& database, coin::NodeClient& node, const Coin& coin,
                                  const AuditPage& page) {
    // The zero address is the source of mints and the target of burns, not an account.
    const std::string zero = to_hex0x(Address{});
    TRY(const auto rows, database.run(SELECT_AUDIT, {std::string(store::BALANCES_BLOCK_KEY), zero,
                                                     std::max(page.after, zero), page.limit + 1}));
    Reconciliation out;
    uint64_t next_block = 0;
    for (const sql::Row& row : rows) {
        const std::string part = row.text("part");
        const uint256 number = row.amount("value");
        if (part == "next") {
            next_block = number.limbs[0];
        } else if (part == "total") {
            out.computed = uint256{} - number;
        } else {
            (part == "page" ? out.accounts : out.ownerless)
                .push_back({.owner = row.text("owner"),
                            .address = row.address("address"),
                            .computed = number});
        }
    }
    if (next_block == 0) {
        return fail(CHAIN_UNAVAILABLE, msg::index_not_ready());
    }
    out.block = next_block - 1;
    std::ranges::sort(out.accounts, {}, &Account::address);
    if (std::ssize(out.accounts) > page.limit) {
        out.accounts.pop_back();
        out.next = to_hex0x(out.accounts.back().address);
    }
    std::vector<Bytes> calls{coin::total_supply()};
    for (const std::vector<Account>* list : {&out.accounts, &out.ownerless}) {
        for (const Account& account : *list) {
            calls.push_back(coin::balance_of(account.address));
        }
    }
    const bool latest = page.at_latest_block || out.block < coin.first_block;
    TRY(const auto results,
        with_code(CHAIN_UNAVAILABLE, node.call(coin.contract, calls,
                                               latest ? std::nullopt : std::optional(out.block))));
    auto result = results.begin();
    out.supply = *result++;
    for (std::vector<Account>* list : {&out.accounts, &out.ownerless}) {
        for (Account& account : *list) {
            account.on_chain = *result++;
        }
    }
    return out;
}

}  // namespace otento::payments
