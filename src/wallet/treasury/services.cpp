#include <wallet/treasury/services.hpp>

#include <common/base/hex.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/admin_operations.hpp>

#include <algorithm>

namespace otento::treasury {
namespace {

// One statement reads all three, because the indexer confirms a payment and lowers the balance at
// once.
constexpr std::string_view SELECT_AVAILABLE = R"(
    SELECT 'balance' AS kind, amount FROM balances WHERE address = $2
    UNION ALL SELECT kind, amount FROM payments
    WHERE state = 'sending' AND signer = $1 AND kind = 'transfer'
    UNION ALL SELECT kind, amount FROM payments
    WHERE state = 'sending' AND signer = 'office' AND kind = 'burn' AND receiver = $1)";

}  // namespace

AdminContext Services::as_wallet() const {
    static const User WALLET{.id = payments::TREASURY_ID, .role = payments::Role::admin};
    return {.database = database, .signer = signer, .coin = coin, .admin = WALLET};
}

std::string with_symbol(const payments::Coin& coin, const uint256& amount) {
    return money::format_amount(amount, coin.decimals) + " " + coin.symbol;
}

std::vector<std::string> split_words(std::string_view text) {
    std::vector<std::string> out;
    while (!text.empty()) {
        out.emplace_back(text.substr(0, text.find(' ')));
        text.remove_prefix(std::min(text.size(), out.back().size() + 1));
    }
    return out;
}

Outcome<uint256> read_available(sql::Database& database, const User& user) {
    TRY(const auto rows, database.run(SELECT_AVAILABLE, {user.id, to_hex0x(user.address)}));
    uint256 balance;
    uint256 pending;
    for (const sql::Row& row : rows) {
        uint256& sum = row.text("kind") == "balance" ? balance : pending;
        sum = sum + row.amount("amount");
    }
    return balance - std::min(balance, pending);
}

}  // namespace otento::treasury
