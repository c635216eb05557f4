#include <wallet/custody/policy.hpp>

#include <wallet/coin/abi.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::custody {
namespace {

constexpr uint64_t DAY_NS = 24 * 3'600 * NS_PER_SECOND;

/// A contract function that the signer may sign calls to.
struct Function {
    std::string_view signature;
    bool treasury_only;
    /// True if the contract function's second argument is an amount of coins that counts toward the
    /// daily limits.
    bool counts_toward_limit;
};
constexpr Function FUNCTIONS[] = {
    {"transferWithRef(address,uint256,bytes32)", false, true},
    {"giveBonus(address,uint256,bytes32,bytes32)", false, true},
    {"mint(address,uint256,bytes32)", true, true},
    {"burn(address,uint256,bytes32)", true, false},
    {"grantAllowances(address[],uint256[])", true, false},
    {"beginPeriod()", true, false},
    {"pause()", true, false},
    {"unpause()", true, false},
};

const Function* function_of(BytesView data) {
    const auto found = std::ranges::find_if(FUNCTIONS, [&](const Function& one) {
        return data.size() >= 4 &&
               std::ranges::equal(data.first(4), coin::selector_of(one.signature));
    });
    return found == std::end(FUNCTIONS) ? nullptr : found;
}

}  // namespace

Result<void, std::string> Policy::authorize(const SignRequest& request) {
    const Function* const function = function_of(request.data);
    const bool is_treasury = request.owner == TREASURY_ID;
    if (function == nullptr || function->treasury_only != is_treasury) {
        return Err(std::string(
            "the signing policy does not allow this account to call this contract function"));
    }
    if (!function->counts_toward_limit) {
        return {};
    }
    const auto amount = coin::word_at(BytesView(request.data).subspan(4), 1);
    if (!amount) {
        return Err(std::string(
            "the signer rejected the contract call because its amount argument is missing"));
    }
    if (const uint64_t today = clock_.unix_ns() / DAY_NS; today != day_) {
        day_ = today;
        user_totals_.clear();
        total_ = {};
    }
    const auto exceeds = [&](const uint256& before, const uint256& limit) {
        return !limit.is_zero() && (*amount > limit || before > limit - *amount);
    };
    uint256& user_total = user_totals_[request.owner];
    const auto rejection = [&](std::string_view scope, const uint256& limit) {
        return Err(fmt::format(
            "the {} daily limit of {} would be exceeded; the limit resets at midnight UTC", scope,
            money::format_amount(limit, options_.decimals)));
    };
    if (!is_treasury && exceeds(user_total, options_.user_daily_limit)) {
        return rejection("per-user", options_.user_daily_limit);
    }
    if (exceeds(total_, options_.total_daily_limit)) {
        return rejection("company-wide", options_.total_daily_limit);
    }
    user_total = user_total + *amount;
    total_ = total_ + *amount;
    return {};
}

}  // namespace otento::custody
