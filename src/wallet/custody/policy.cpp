#include <wallet/custody/policy.hpp>

#include <wallet/coin/abi.hpp>

#include <algorithm>

namespace otento::custody {
namespace {

/// Where a contract function has the amount that counts toward the daily limits.
enum class Amount { none, second_argument, second_array, mint_allowance };
/// The keys that may call a contract function.
enum class Callers { all_but_treasury, treasury, treasury_and_payroll };

/// A contract function that the signer may sign calls to.
struct Function {
    Bytes selector;
    Callers callers;
    Amount amount;

    [[nodiscard]] bool allows(std::string_view owner) const {
        if (callers == Callers::all_but_treasury) {
            return owner != TREASURY_ID;
        }
        return owner == TREASURY_ID ||
               (owner == PAYROLL_KEY_ID && callers == Callers::treasury_and_payroll);
    }
};

const Function* function_of(BytesView data) {
    using coin::selector_of;
    using enum Amount;
    using enum Callers;
    static const Function FUNCTIONS[] = {
        {selector_of("transferWithRef(address,uint256,bytes32)"), all_but_treasury,
         second_argument},
        {selector_of("giveBonus(address,uint256,bytes32,bytes32)"), all_but_treasury,
         second_argument},
        {selector_of("mint(address,uint256,bytes32)"), treasury_and_payroll, second_argument},
        {selector_of("setMintAllowance(address,uint256)"), treasury, mint_allowance},
        {selector_of("burn(address,uint256,bytes32)"), treasury, second_argument},
        {selector_of("grantAllowances(address[],uint256[])"), treasury, second_array},
        {selector_of("beginPeriod()"), treasury, none},
        {selector_of("pause()"), treasury, none},
        {selector_of("unpause()"), treasury, none},
    };
    const auto found = std::ranges::find_if(FUNCTIONS, [&](const Function& one) {
        return data.size() >= 4 && std::ranges::equal(data.first(4), one.selector);
    });
    return found == std::end(FUNCTIONS) ? nullptr : found;
}

/// Returns the sum of the ABI array that starts `offset` bytes into `arguments`. Returns nothing
/// if the array is malformed or the sum overflows.
std::optional<uint256> sum_of_array(BytesView arguments, const uint256& offset) {
    if (offset > uint256(arguments.size())) {
        return std::nullopt;
    }
    const BytesView array = arguments.subspan(offset.limbs[0]);
    const auto length = coin::word_at(array, 0);
    if (!length || *length > uint256(array.size())) {
        return std::nullopt;
    }
    uint256 sum;
    for (size_t i = 1; i <= length->limbs[0]; ++i) {
        const auto value = coin::word_at(array, i);
        if (!value || sum + *value < sum) {
            return std::nullopt;
        }
        sum = sum + *value;
    }
    return sum;
}

}  // namespace

Result<AuthorizedCall, Message> authorize_call(const SignRequest& request) {
    const Function* const function = function_of(request.data);
    if (function == nullptr || !function->allows(request.owner)) {
        return Err(msg::signing_forbidden());
    }
    if (function->amount == Amount::none) {
        return AuthorizedCall{};
    }
    const BytesView arguments = BytesView(request.data).subspan(4);
    auto amount = coin::word_at(arguments, 1);
    if (amount && function->amount == Amount::second_array) {
        amount = sum_of_array(arguments, *amount);
    }
    if (!amount) {
        return Err(std::string(
            "the signer rejected the contract call because its amount argument is missing"));
    }
    AuthorizedCall out{.amount = *amount};
    if (function->amount == Amount::mint_allowance) {
        out.minter = coin::word_at(arguments, 0).value_or(uint256{}).to_address();
    }
    return out;
}

}  // namespace otento::custody
