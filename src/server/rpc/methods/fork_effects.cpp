#include <server/rpc/methods/fork_effects.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using evm::Fork;

constexpr std::pair<Fork, std::string_view> FORK_EFFECTS[] = {
    {Fork::homestead, "DELEGATECALL is added, and signatures with a high s are rejected."},
    {Fork::tangerine_whistle, "Calls and storage reads cost more gas."},
    {Fork::spurious_dragon, "Empty accounts are deleted when a transaction touches them."},
    {Fork::byzantium, "REVERT and STATICCALL are added, and receipts have a status."},
    {Fork::constantinople, "CREATE2, EXTCODEHASH and the shift instructions are added."},
    {Fork::petersburg, "The storage prices of EIP-1283 do not apply."},
    {Fork::istanbul,
     "SLOAD and BALANCE cost more, so a contract that receives only the 2,300 gas of transfer() "
     "can fail."},
    {Fork::berlin,
     "The first access to an account or a slot in a transaction costs more, so fixed gas limits "
     "can be too low, including the 2,300 gas of transfer()."},
    {Fork::london,
     "Blocks have a base fee, so clients start to send EIP-1559 transactions. Gas refunds are "
     "smaller, and new code cannot start with 0xEF."},
    {Fork::paris, "block.difficulty is always 0."},
    {Fork::shanghai, "PUSH0 is added, and creation code is limited to twice the contract size."},
    {Fork::cancun,
     "Transient storage and MCOPY are added. SELFDESTRUCT no longer deletes a contract that an "
     "earlier transaction created."},
    {Fork::prague,
     "An ordinary account can have code (EIP-7702), so msg.sender == tx.origin no longer excludes "
     "contracts. Transactions with much data need more gas."},
    {Fork::osaka, "CLZ and P-256 verification are added, and MODEXP costs more."},
};

void add_switch_effects(const chain::RuleChange& change, std::vector<std::string>& out) {
    out.emplace_back(
        "Otento's rules replace GoQuorum's. GoQuorum cannot import the later blocks, so the chain "
        "cannot move back. Blocks have no difficulty and pay no reward.");
    out.emplace_back(change.seconds
                         ? "Timestamps fall from nanoseconds to seconds. A time lock, vesting plan "
                           "or deadline that stored an earlier time will never end."
                         : "Timestamps stay in nanoseconds, for contracts and for clients.");
    out.emplace_back(change.free_gas
                         ? "Gas stays free. Transactions may offer any price, and are not charged."
                         : "Gas is still charged at the price that a transaction offers.");
}

}  // namespace

std::vector<std::string> effects_of(const chain::RuleChange& change,
                                    const types::ChainConfig& config) {
    std::vector<std::string> out;
    if (change.action == chain::RuleChange::Action::switch_rules) {
        add_switch_effects(change, out);
    }
    for (const auto& [fork, effect] : FORK_EFFECTS) {
        if (fork > change.from && fork <= change.to) {
            out.push_back(fmt::format("{}: {}", to_string(fork), effect));
        }
    }
    if (change.from < Fork::osaka && change.to >= Fork::osaka) {
        out.emplace_back(change.caps_gas && !config.tx_gas_max
                             ? "A transaction with a gas limit above 16,777,216 is rejected."
                             : "The gas limit for one transaction stays as it is.");
    }
    return out;
}

}  // namespace otento::rpc
