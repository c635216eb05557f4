#include <wallet/payments/reconciliation.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>

#include <algorithm>
#include <charconv>
#include <map>

namespace otento::payments {
namespace {

constexpr size_t BALANCES_PER_BATCH = 500;

constexpr std::string_view SELECT_MOVEMENTS = R"(
    SELECT sender, receiver, amount FROM entries WHERE kind <> 'bonus' AND block <= $1)";

/// Returns the number of the last block whose contract events are in the wallet's database.
Outcome<uint64_t> last_block(sql::Database& database) {
    TRY(const std::string next, read_metadata(database, NEXT_EVENT_BLOCK_KEY));
    uint64_t out = 0;
    std::from_chars(next.data(), next.data() + next.size(), out);
    return out == 0 ? Outcome<uint64_t>(
                          Err(Error(CHAIN_UNAVAILABLE,
                                    "cannot reconcile balances: the wallet has not yet read the "
                                    "coin contract's events from the chain; retry shortly")))
                    : out - 1;
}

}  // namespace

bool Reconciliation::matches() const noexcept {
    return supply == computed && std::ranges::all_of(accounts, [](const Account& account) {
               return account.computed == account.on_chain;
           });
}

Outcome<Reconciliation> reconcile(sql::Database& database, coin::NodeClient& node,
                                  const Coin& coin) {
    TRY(const uint64_t block, last_block(database));
    TRY(const auto rows, database.run(SELECT_MOVEMENTS, {static_cast<int64_t>(block)}));
    std::map<std::string, uint256> balances;
    for (const sql::Row& row : rows) {
        const uint256 amount = uint256::parse(row.text(2)).value_or(uint256{});
        balances[row.text(0)] = balances[row.text(0)] - amount;
        balances[row.text(1)] = balances[row.text(1)] + amount;
    }
    // The zero address is the source of mints and the target of burns, not an account.
    balances.erase(to_hex0x(Address{}));
    Reconciliation out;
    std::vector<Bytes> calls;
    for (const auto& [address, balance] : balances) {
        TRY(const auto owners,
            database.run("SELECT name FROM people WHERE address = $1", {address}));
        out.accounts.push_back({.owner = owners.empty() ? "" : owners[0].text(0),
                                .address = fixed_from_hex<20>(address).value_or(Address{}),
                                .computed = balance});
        out.computed = out.computed + balance;
        calls.push_back(coin::balance_of(out.accounts.back().address));
    }
    for (size_t begin = 0; begin < calls.size(); begin += BALANCES_PER_BATCH) {
        const size_t end = std::min(calls.size(), begin + BALANCES_PER_BATCH);
        const auto results = node.call(coin.contract,
                                       {calls.begin() + static_cast<ptrdiff_t>(begin),
                                        calls.begin() + static_cast<ptrdiff_t>(end)},
                                       block);
        if (!results) {
            return Err(Error(CHAIN_UNAVAILABLE, results.error()));
        }
        for (size_t i = begin; i < end; ++i) {
            out.accounts[i].on_chain = (*results)[i - begin];
        }
    }
    const auto supply = node.call(coin.contract, {coin::total_supply()}, block);
    if (!supply) {
        return Err(Error(CHAIN_UNAVAILABLE, supply.error()));
    }
    out.supply = supply->front();
    return out;
}

}  // namespace otento::payments
