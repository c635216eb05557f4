// The meaning of each key is that of params/config.go in GoQuorum 24.4. Applying one of these keys
// would change the rules of existing chains, and with them the digest that members compare.
#include <ledger/config/genesis_unapplied.hpp>

#include <common/base/ascii.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <span>

namespace otento::config {
namespace {

struct UnappliedKey {
    std::string_view key;
    std::string_view notice;
};

constexpr std::string_view OTHER_CONSENSUS =
    "ignored: it configures IBFT, QBFT or Clique, and Otento orders blocks with Raft";
constexpr std::string_view NO_PRIVATE_STATE = "ignored: private transactions are not supported";
constexpr std::string_view ONLY_FOR_GOQUORUM = "ignored: it applies only to a chain from GoQuorum";

constexpr UnappliedKey UNAPPLIED_CONFIG_KEYS[] = {
    {"clique", OTHER_CONSENSUS},
    {"istanbul", OTHER_CONSENSUS},
    {"ibft", OTHER_CONSENSUS},
    {"qbft", OTHER_CONSENSUS},
    {"isMPS", NO_PRIVATE_STATE},
    {"privacyEnhancementsBlock", NO_PRIVATE_STATE},
    {"privacyPrecompileBlock", NO_PRIVATE_STATE},
    {"muirGlacierBlock",
     "ignored: it affects only the difficulty of new blocks, which Raft does not use"},
    {"yoloV2Block", "ignored: this is a test fork of geth; use berlinBlock"},
    {"yoloV3Block", "ignored: this is a test fork of geth; use berlinBlock"},
    {"catalystBlock", "ignored: Otento does not use a beacon client"},
    {"contractSizeLimit", "ignored: this is Besu's key; set maxCodeSize, in KiB"},
};

constexpr UnappliedKey UNAPPLIED_TRANSITION_KEYS[] = {
    {"algorithm", OTHER_CONSENSUS},
    {"epochlength", OTHER_CONSENSUS},
    {"blockperiodseconds", OTHER_CONSENSUS},
    {"emptyblockperiodseconds", OTHER_CONSENSUS},
    {"requesttimeoutseconds", OTHER_CONSENSUS},
    {"maxRequestTimeoutSeconds", OTHER_CONSENSUS},
    {"validatorcontractaddress", OTHER_CONSENSUS},
    {"validators", OTHER_CONSENSUS},
    {"validatorselectionmode", OTHER_CONSENSUS},
    {"2FPlus1Enabled", OTHER_CONSENSUS},
    {"blockReward", OTHER_CONSENSUS},
    {"beneficiaryMode", OTHER_CONSENSUS},
    {"miningBeneficiary", OTHER_CONSENSUS},
    {"privacyEnhancementsEnabled", NO_PRIVATE_STATE},
    {"privacyPrecompileEnabled", NO_PRIVATE_STATE},
    {"miner.gaslimit",
     "ignored: set the block gas limit with --miner.gastarget and --miner.gaslimit"},
};

/// The keys of a transition that GenesisConfigReader reads or report_transition() examines.
constexpr std::string_view EXAMINED_TRANSITION_KEYS[] = {"block", "contractsizelimit",
                                                         "transactionSizeLimit", "gasPriceEnabled",
                                                         "enhancedPermissioningEnabled"};

const UnappliedKey* find_unapplied(std::span<const UnappliedKey> table, std::string_view key) {
    const auto found = std::ranges::find_if(
        table, [key](const UnappliedKey& row) { return equal_ignoring_case(row.key, key); });
    return found == table.end() ? nullptr : &*found;
}

/// Returns the member `key` of `object`, unless it is missing or null.
std::optional<JsonInput> given_member(const JsonInput& object, std::string_view key) {
    auto member = object.find(key);
    return member && !member->is_null() ? member : std::nullopt;
}

/// Returns the number in the member `key` of `object`, or nothing if it has none.
std::optional<uint64_t> given_number(const JsonInput& object, std::string_view key) {
    const auto member = given_member(object, key);
    if (!member) {
        return std::nullopt;
    }
    const auto value = number64_of(*member);
    return value ? std::optional(*value) : std::nullopt;
}

bool is_switched_off(const JsonInput& value) {
    return value.is_null() || value.text() == "false";
}

/// Compares a transition's `gasPriceEnabled` with the one block from which Otento allows prices.
void report_gas_price(const JsonInput& enabled, uint64_t block, const JsonInput& config,
                      const types::ChainConfig& rules, GenesisNotices& notices) {
    const bool in_goquorum =
        !is_switched_off(enabled) ||
        block >= given_number(config, "enableGasPriceBlock").value_or(UINT64_MAX);
    const uint64_t first = rules.classic.gas_price_block.value_or(UINT64_MAX);
    if (in_goquorum == (block >= first)) {
        return;
    }
    notices.add(enabled,
                fmt::format("not supported: Otento allows gas prices in all blocks from {} on "
                            "and in no earlier block; remove this key to accept that",
                            first));
}

void report_transition(const JsonInput& entry, const JsonInput& config,
                       const types::ChainConfig& rules, GenesisNotices& notices) {
    for (const JsonInput member : entry) {
        const auto is_member = [&](std::string_view key) {
            return equal_ignoring_case(key, member.key());
        };
        if (!is_switched_off(member) && std::ranges::none_of(EXAMINED_TRANSITION_KEYS, is_member)) {
            const UnappliedKey* row = find_unapplied(UNAPPLIED_TRANSITION_KEYS, member.key());
            notices.add(member, row != nullptr ? row->notice : "unknown key, ignored");
        }
    }
    const uint64_t block = given_number(entry, "block").value_or(0);
    const bool classic = rules.rule_set == types::RuleSet::classic;
    if (const auto enabled = given_member(entry, "enhancedPermissioningEnabled")) {
        notices.add(*enabled, fmt::format("ignored: permission contracts apply from block {} on; "
                                          "set qip714Block to change that",
                                          rules.classic.permission_block.value_or(0)));
    }
    if (const auto enabled = given_member(entry, "gasPriceEnabled"); enabled && classic) {
        report_gas_price(*enabled, block, config, rules, notices);
    } else if (enabled) {
        notices.add(*enabled, ONLY_FOR_GOQUORUM);
    }
    // GoQuorum reads 0 as "unchanged".
    if (block != 0 && given_number(entry, "contractsizelimit") == 0u &&
        rules.code_size_at(block) != rules.code_size_at(block - 1)) {
        notices.add(
            entry,
            "not supported: Otento reads a contractsizelimit of 0 as 24 KiB; remove the key "
            "to keep the earlier limit, or write 24");
    }
}

}  // namespace

bool is_unapplied_key(std::string_view key) {
    return find_unapplied(UNAPPLIED_CONFIG_KEYS, key) != nullptr;
}

void report_unapplied(const JsonInput& config, const types::ChainConfig& rules,
                      GenesisNotices& notices) {
    if (rules.rule_set == types::RuleSet::ethereum) {
        return;
    }
    const bool classic = rules.rule_set == types::RuleSet::classic;
    if (const auto yolo = given_number(config, "yoloV3Block");
        classic && yolo && *yolo < rules.forks.berlin_block.value_or(UINT64_MAX)) {
        notices.add(
            config.find("yoloV3Block").value_or(config),
            "not supported: GoQuorum applies the Berlin rules from this block on; rename the key "
            "to berlinBlock to do the same, or remove it");
    }
    for (const JsonInput member : config) {
        const UnappliedKey* row = find_unapplied(UNAPPLIED_CONFIG_KEYS, member.key());
        if (row != nullptr && !is_switched_off(member)) {
            notices.add(member, row->notice);
        }
    }
    for (const std::string_view key : {"enableGasPriceBlock", "qip714Block"}) {
        if (const auto member = given_member(config, key); member && !classic) {
            notices.add(*member, ONLY_FOR_GOQUORUM);
        }
    }
    if (const auto transitions = given_member(config, "transitions")) {
        for (const JsonInput entry : *transitions) {
            report_transition(entry, config, rules, notices);
        }
    }
}

}  // namespace otento::config
