#include <wallet/custody/policy.hpp>

#include <wallet/coin/abi.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::custody {
namespace {

constexpr uint64_t DAY_NS = 24 * 3'600 * NS_PER_SECOND;

struct Function {
    std::string_view signature;
    bool by_office;
    bool moves;  ///< Its second argument is an amount that counts.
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

Result<void, std::string> Policy::admit(const Order& order) {
    const Function* const function = function_of(order.data);
    const bool is_office = order.owner == OFFICE;
    if (function == nullptr || function->by_office != is_office) {
        return Err(std::string("the signer does not sign this for them"));
    }
    if (!function->moves) {
        return {};
    }
    const auto amount = coin::word_at(BytesView(order.data).subspan(4), 1);
    if (!amount) {
        return Err(std::string("the signer misses an amount"));
    }
    if (const uint64_t today = clock_.unix_ns() / DAY_NS; today != day_) {
        day_ = today;
        spent_.clear();
        all_ = {};
    }
    const auto above = [&](const uint256& before, const uint256& limit) {
        return !limit.is_zero() && (*amount > limit || before > limit - *amount);
    };
    uint256& mine = spent_[order.owner];
    const auto refusal = [&](std::string_view who, const uint256& limit) {
        return Err(fmt::format("{} may pay {} a day: that would be more. Tomorrow it goes on", who,
                               money::format_amount(limit, options_.places)));
    };
    if (!is_office && above(mine, options_.each_day)) {
        return refusal("one person", options_.each_day);
    }
    if (above(all_, options_.all_day)) {
        return refusal("all together", options_.all_day);
    }
    mine = mine + *amount;
    all_ = all_ + *amount;
    return {};
}

}  // namespace otento::custody
