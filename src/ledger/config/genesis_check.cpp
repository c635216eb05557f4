// What a genesis document says that no node of ours can run.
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
            Error{"config: a genesis of Ethereum's public clients; a GoQuorum chain needs "
                  "\"isQuorum\": true in config, a new chain \"otento\": {}"});
    }
    if (config.chain_id == 0 && !classic) {
        return Err(Error{"config.chainId: a new chain needs one above 0"});
    }
    if (config.chain_id == 1 && classic) {
        return Err(Error{"config.chainId: Cannot have chain id or network id as 1."});
    }
    const ForkField* before = nullptr;
    for (const auto& fork : fork_fields()) {
        const auto at = config.forks.*fork.field;
        // GoQuorum of 1.8.18 has Constantinople without Petersburg, and Petersburg may be left out
        // before it. Up to 21.1 nobody checked the order: old files have no Homestead, and EIP-155
        // where they like.
        const bool free_place = classic && (fork.field == &types::ForkSchedule::homestead_block ||
                                            fork.field == &types::ForkSchedule::eip155_block);
        const bool optional = fork.field == &types::ForkSchedule::petersburg_block;
        if (free_place) {
            continue;
        }
        if (classic && at && (fork.by_time || fork.name == "london" || fork.name == "paris")) {
            return Err(Error{
                fmt::format("config.{}: the rules of a GoQuorum chain end at Berlin; a new chain "
                            "needs \"otento\": {{}} in config",
                            fork.key)});
        }
        if (at && before != nullptr) {
            const auto earlier = config.forks.*before->field;
            if (!earlier || (before->by_time == fork.by_time && *earlier > *at)) {
                return Err(Error{fmt::format("config.{}: the fork before it ({}) is {}", fork.key,
                                             before->key, earlier ? "later" : "not scheduled")});
            }
        }
        if (at || !optional) {
            before = &fork;
        }
    }
    return {};
}

}  // namespace otento::config
