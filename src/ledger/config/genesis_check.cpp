// Rejects genesis configurations that Otento cannot run.
#include <ledger/config/genesis.hpp>
#include <ledger/config/genesis_forks.hpp>

#include <fmt/core.h>

namespace otento::config {

Result<void, Error> validate_genesis(const types::Genesis& genesis, bool public_rules) {
    const auto& config = genesis.config;
    const bool classic = config.rule_set == types::RuleSet::classic;
    if (config.rule_set == types::RuleSet::ethereum) {
        if (public_rules) {
            return {};
        }
        return Err(
            Error{"config: this genesis file is for a public Ethereum client; add \"isQuorum\": "
                  "true to config for a GoQuorum chain, or \"otento\": {} for a new chain"});
    }
    if (config.chain_id == 0 && !classic) {
        return Err(Error{"config.chainId: must be above 0 for a new chain"});
    }
    if (config.chain_id == 1 && classic) {
        return Err(Error{"config.chainId: Cannot have chain id or network id as 1."});
    }
    const ForkField* before = nullptr;
    for (const auto& fork : fork_fields()) {
        const auto at = config.forks.*fork.field;
        // GoQuorum based on geth 1.8.18 has Constantinople without Petersburg, so Petersburg is
        // optional. GoQuorum did not check the fork order up to 21.1, so old files may lack
        // Homestead and schedule EIP-155 at any block.
        const bool any_order = classic && (fork.field == &types::ForkSchedule::homestead_block ||
                                           fork.field == &types::ForkSchedule::eip155_block);
        const bool optional = fork.field == &types::ForkSchedule::petersburg_block;
        if (any_order) {
            continue;
        }
        if (classic && at && (fork.by_time || fork.name == "london" || fork.name == "paris")) {
            return Err(
                Error{fmt::format("config.{}: GoQuorum chains support no fork after Berlin; for a "
                                  "new chain, add \"otento\": {{}} to config",
                                  fork.key)});
        }
        if (at && before != nullptr) {
            const auto earlier = config.forks.*before->field;
            if (!earlier || (before->by_time == fork.by_time && *earlier > *at)) {
                return Err(
                    Error{fmt::format("config.{}: forks must be scheduled in order, but the "
                                      "preceding fork ({}) is {}",
                                      fork.key, before->key, earlier ? "later" : "not scheduled")});
            }
        }
        if (at || !optional) {
            before = &fork;
        }
    }
    return {};
}

}  // namespace otento::config
