#include <wallet/treasury/services.hpp>

#include <common/base/hex.hpp>
#include <wallet/approvals/admin_operations.hpp>
#include <wallet/money/amount.hpp>

#include <algorithm>

namespace otento::treasury {

AdminContext Services::as_wallet() const {
    static const User WALLET{.id = users::TREASURY_ID, .role = users::Role::admin};
    return {.database = database, .signer = signer, .coin = coin, .admin = WALLET};
}

std::vector<std::string> split_words(std::string_view text) {
    std::vector<std::string> out;
    while (!text.empty()) {
        out.emplace_back(text.substr(0, text.find(' ')));
        text.remove_prefix(std::min(text.size(), out.back().size() + 1));
    }
    return out;
}

}  // namespace otento::treasury
