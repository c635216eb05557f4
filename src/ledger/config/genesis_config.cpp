#include <ledger/config/genesis_config.hpp>

#include <common/base/ascii.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/genesis_forks.hpp>
#include <ledger/config/genesis_unapplied.hpp>
#include <ledger/config/permission_rules.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <tuple>

namespace otento::config {
namespace {

using types::ForkSchedule;
using types::RuleSet;

constexpr uint64_t KIB = 1024;
constexpr uint64_t DEFAULT_CODE_SIZE = 24 * KIB;
constexpr std::string_view CODE_SIZE_BOUNDS = "Genesis max code size must be between 24 and 128";
constexpr std::string_view TX_SIZE_BOUNDS =
    "Genesis transaction size limit must be between 32 and 128";

/// Keys of `config` that other clients use and that Otento accepts without a warning.
constexpr std::string_view IGNORED_KEYS[] = {
    "eip150Hash", "arrowGlacierBlock",      "grayGlacierBlock", "terminalTotalDifficultyPassed",
    "ethash",     "depositContractAddress",
};

std::string lowered(std::string_view text) {
    std::string out(text);
    std::ranges::transform(out, out.begin(), [](char c) { return otento::lower(c); });
    return out;
}

/// Returns true for `bpo1Time` and its successors, the forks that change only blob limits
/// (EIP-7892).
bool is_blob_fork_time(std::string_view key) {
    const std::string name = lowered(key);
    return name.size() == 8 && name.starts_with("bpo") && name[3] >= '1' && name[3] <= '9' &&
           name.ends_with("time");
}

/// Returns true if `fork` comes after Berlin, the last fork that any GoQuorum version supports.
bool is_after_berlin(const ForkField& fork) noexcept {
    return fork.by_time || fork.name == "london" || fork.name == "paris";
}

bool is(const JsonInput& member, std::string_view key) noexcept {
    return equal_ignoring_case(member.key(), key);
}

/// Parses a block number or time. Rejects an empty string, which would otherwise mean 0 and
/// activate a fork at genesis.
Result<uint64_t, Error> activation_of(const JsonInput& field) {
    if (field.is_string() && field.text().empty()) {
        return Err(field.error("expected a number, got \"\""));
    }
    return number64_of(field);
}

Result<uint64_t, Error> kib_of(const JsonInput& field, std::string_view bounds, uint64_t low) {
    TRY(const auto kib, number64_of(field));
    if (kib == 0) {
        // GoQuorum treats 0 as unset and uses these defaults.
        return low == 32 ? 64 * KIB : low * KIB;
    }
    if (kib < low || kib > 128) {
        return Err(field.error(bounds));
    }
    return kib * KIB;
}

}  // namespace

Result<void, Error> GenesisConfigReader::read(const JsonInput& config) {
    TRY_VOID(config.want(JsonKind::object));
    for (const JsonInput field : config) {
        if (!field.is_null()) {
            TRY_VOID(read_field(field));
        }
    }
    return {};
}

Result<void, Error> GenesisConfigReader::read_field(const JsonInput& field) {
    if (is(field, "chainId")) {
        have_chain_id_ = true;
        TRY(config_.chain_id, activation_of(field));
        return {};
    }
    if (is(field, "otento")) {
        config_.rule_set = RuleSet::otento;
        have_otento_ = true;
        return read_otento(field);
    }
    TRY(const bool scheduled, read_schedule(field));
    if (scheduled) {
        return {};
    }
    read_ethereum_field(field);
    TRY(const bool known, read_quorum_field(field));
    if (!known && !is_unapplied_key(field.key()) &&
        std::ranges::none_of(IGNORED_KEYS, [&](std::string_view key) { return is(field, key); })) {
        notices_.add(field, "unknown key, ignored");
    }
    return {};
}

/// Reads `field` of the genesis `config` if it schedules a fork. Returns false for any other key.
Result<bool, Error> GenesisConfigReader::read_schedule(const JsonInput& field) {
    for (const ForkField& fork : fork_fields()) {
        if (is(field, fork.key)) {
            TRY(config_.forks.*fork.field, activation_of(field));
            if (fork.by_time) {
                times_[std::string(fork.name)] = *(config_.forks.*fork.field);
            }
            return true;
        }
    }
    if (is_blob_fork_time(field.key())) {
        const std::string_view key = field.key();
        TRY(times_[lowered(key.substr(0, key.size() - 4))], activation_of(field));
    } else if (is(field, "terminalTotalDifficulty")) {
        TRY(const auto total, number_of(field));
        have_total_difficulty_ = true;
        merged_at_genesis_ = total.is_zero();
    } else if (is(field, "blobSchedule")) {
        TRY_VOID(read_blob_schedule(field));
    } else if (is(field, "daoForkBlock")) {
        TRY(dao_fork_, activation_of(field));
    } else if (is(field, "daoForkSupport")) {
        TRY(dao_fork_supported_, boolean_of(field));
    } else if (is(field, "ewasmBlock")) {
        return Err(field.error("not supported"));
    } else {
        return false;
    }
    return true;
}

/// Reads `field` of the genesis `config` if it is a key that private chains ignore (IGNORED_KEYS)
/// but that affects a public Ethereum chain.
void GenesisConfigReader::read_ethereum_field(const JsonInput& field) {
    types::EthereumOptions& ethereum = config_.ethereum;
    if (std::ranges::any_of(BOMB_FORK_KEYS, [&](std::string_view key) { return is(field, key); })) {
        const auto at = number64_of(field);
        if (at && *at != 0) {
            ethereum.bomb_fork_blocks.push_back(*at);
        }
    } else if (is(field, "depositContractAddress")) {
        const auto address = address_of(field);
        ethereum.deposit_contract = address ? std::optional(*address) : std::nullopt;
    }
}

/// Reads `field` if it is one of GoQuorum's own keys. Returns false for any other key.
Result<bool, Error> GenesisConfigReader::read_quorum_field(const JsonInput& field) {
    if (is(field, "isQuorum")) {
        TRY(const bool is_quorum, boolean_of(field));
        have_is_quorum_ = true;
        if (!is_quorum) {
            return Err(
                field.error("isQuorum cannot be false: use true for a GoQuorum Raft chain, or use "
                            "config.otento for a new chain"));
        }
    } else if (is(field, "txnSizeLimit")) {
        TRY(config_.tx_size_max, kib_of(field, TX_SIZE_BOUNDS, 32));
        have_tx_size_ = true;
    } else if (is(field, "maxCodeSize")) {
        TRY(config_.code_size_max, kib_of(field, CODE_SIZE_BOUNDS, 24));
    } else if (is(field, "maxCodeSizeChangeBlock")) {
        TRY(code_size_change_, activation_of(field));
    } else if (is(field, "maxCodeSizeConfig")) {
        TRY_VOID(read_code_sizes(field));
    } else if (is(field, "enableGasPriceBlock")) {
        TRY(config_.classic.gas_price_block, activation_of(field));
    } else if (is(field, "qip714Block")) {
        TRY(config_.classic.permission_block, activation_of(field));
    } else if (is(field, "transitions")) {
        TRY_VOID(read_transitions(field));
    } else {
        return false;
    }
    return true;
}

/// Reads maxCodeSizeConfig (GoQuorum 2.6 and later), an ascending list of {block, size} that
/// overrides maxCodeSize.
Result<void, Error> GenesisConfigReader::read_code_sizes(const JsonInput& list) {
    TRY_VOID(list.want(JsonKind::array));
    for (const JsonInput entry : list) {
        TRY_VOID(entry.want(JsonKind::object));
        types::CodeSizeStep step{.bytes_max = DEFAULT_CODE_SIZE};
        for (const JsonInput member : entry) {
            if (is(member, "block")) {
                TRY(step.block, activation_of(member));
            } else if (is(member, "size")) {
                TRY(step.bytes_max, kib_of(member, CODE_SIZE_BOUNDS, 24));
            }
        }
        if (!code_sizes_.empty() && step.block <= code_sizes_.back().block) {
            return Err(entry.error(
                "the contract size limits must be listed in ascending order of block number"));
        }
        code_sizes_.push_back(step);
    }
    return {};
}

/// Reads `transitions` (GoQuorum 22.4 and later), a list of rule changes by block number.
/// genesis_unapplied.cpp reports the keys that are not read here.
Result<void, Error> GenesisConfigReader::read_transitions(const JsonInput& list) {
    TRY_VOID(list.want(JsonKind::array));
    for (const JsonInput entry : list) {
        TRY_VOID(entry.want(JsonKind::object));
        uint64_t block = 0;
        std::optional<uint64_t> code_size;
        std::optional<uint64_t> tx_size;
        bool gas_price = false;
        for (const JsonInput member : entry) {
            if (member.is_null()) {
                continue;
            }
            if (is(member, "block")) {
                TRY(block, activation_of(member));
            } else if (is(member, "contractsizelimit")) {
                TRY(code_size, kib_of(member, CODE_SIZE_BOUNDS, 24));
            } else if (is(member, "gasPriceEnabled")) {
                TRY(gas_price, boolean_of(member));
            } else if (is(member, "transactionSizeLimit") && member.text() != "0") {
                TRY(tx_size, kib_of(member, TX_SIZE_BOUNDS, 32));
            }
        }
        if (tx_size) {
            tx_sizes_[block] = *tx_size;
        }
        if (code_size) {
            transition_sizes_.push_back({.block = block, .bytes_max = *code_size});
        }
        if (gas_price && !config_.classic.gas_price_block) {
            config_.classic.gas_price_block = block;
        }
    }
    return {};
}

/// Reads blobSchedule (EIP-7840), the blob limits by fork name. The `<name>Time` key gives each
/// fork's activation time.
Result<void, Error> GenesisConfigReader::read_blob_schedule(const JsonInput& schedule) {
    TRY_VOID(schedule.want(JsonKind::object));
    for (const JsonInput entry : schedule) {
        TRY_VOID(entry.want(JsonKind::object));
        types::BlobParams params;
        for (const JsonInput member : entry) {
            if (is(member, "target")) {
                TRY(params.target, number64_of(member));
            } else if (is(member, "max")) {
                TRY(params.max, number64_of(member));
            } else if (is(member, "baseFeeUpdateFraction")) {
                TRY(params.update_fraction, number64_of(member));
            }
        }
        if (params.update_fraction == 0) {
            return Err(entry.error("missing required field 'baseFeeUpdateFraction'"));
        }
        blobs_[lowered(entry.key())] = params;
    }
    return {};
}

Result<void, Error> GenesisConfigReader::read_otento(const JsonInput& otento) {
    TRY_VOID(otento.want(JsonKind::object));
    types::ClassicOptions& classic = config_.classic;
    bool sets_gas_policy = false;
    for (const JsonInput field : otento) {
        sets_gas_policy = sets_gas_policy || is(field, "freeGas") || is(field, "feeMarket");
        if (is(field, "feeMarket")) {
            TRY(config_.fee_market, boolean_of(field));
        } else if (is(field, "freeGas")) {
            TRY(config_.free_gas, boolean_of(field));
        } else if (is(field, "transactionGasLimit")) {
            TRY(config_.tx_gas_max, activation_of(field));
            if (config_.tx_gas_max < types::TX_GAS_MIN) {
                return Err(
                    field.error("the transaction gas limit must be at least 21000, the gas of a "
                                "plain transfer"));
            }
        } else if (is(field, "permissions")) {
            TRY(auto rules, read_permissions(field));
            config_.permissions = std::make_shared<const types::PermissionRules>(std::move(rules));
        } else if (is(field, "switchBlock")) {
            TRY(classic.switch_block, activation_of(field));
            have_classic_ = true;
            if (classic.switch_block == 0) {
                return Err(
                    field.error("the block at which a migrated GoQuorum chain switches to Otento's "
                                "rules must be above 0; omit this key for a new chain"));
            }
        } else if (is(field, "quorumUpgradeBlock")) {
            have_classic_ = true;
            classic.upgrade_known = true;
            if (!field.is_null()) {
                TRY(classic.upgrade_block, activation_of(field));
            }
        } else if (is(field, "fork")) {
            TRY_VOID(field.want(JsonKind::string));
            newest_fork_ = field.text();
            ForkSchedule probe;
            if (!activate_all(probe, newest_fork_)) {
                return Err(field.error(fmt::format("unknown fork \"{}\"", newest_fork_)));
            }
        } else {
            return Err(field.error("unknown key"));
        }
    }
    if (config_.free_gas && config_.fee_market) {
        return Err(otento.error("freeGas and feeMarket cannot both be true: remove one of them"));
    }
    if (config_.permissions && have_classic_) {
        return Err(otento.error(
            "config.otento.permissions is allowed only for a new chain; a chain migrated from "
            "GoQuorum lists its contracts in permission-config.json"));
    }
    const bool has_own_blocks = !have_classic_ || classic.switch_block.has_value();
    if (has_own_blocks && !sets_gas_policy) {
        notices_.add(otento,
                     "no gas policy is set, so accounts on this chain pay for gas; set "
                     "\"freeGas\": true to make gas free");
    }
    return {};
}

/// Determines the rule set. A public Ethereum chain is recognised by the London fork or the merge,
/// which no GoQuorum chain has.
RuleSet GenesisConfigReader::rule_set() const {
    if (have_otento_) {
        return have_classic_ ? RuleSet::classic : RuleSet::otento;
    }
    const bool ethereum = have_total_difficulty_ || config_.forks.london_block.has_value();
    return ethereum && !have_is_quorum_ ? RuleSet::ethereum : RuleSet::classic;
}

/// Returns the blob limits of the forks that have an activation time, earliest first.
std::vector<types::BlobParams> GenesisConfigReader::blob_schedule() const {
    std::vector<types::BlobParams> out;
    for (auto [name, params] : blobs_) {
        if (const auto time = times_.find(name); time != times_.end()) {
            params.time = time->second;
            out.push_back(params);
        }
    }
    std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) {
        return std::tie(a.time, a.max) < std::tie(b.time, b.max);
    });
    return out;
}

/// Merges the code size keys of all GoQuorum versions into one schedule
/// (docs/reference/goquorum-blocks.md#code-size-limit).
void GenesisConfigReader::settle_code_sizes() {
    if (code_sizes_.empty() && code_size_change_.value_or(0) != 0) {
        code_sizes_.push_back({.block = *code_size_change_, .bytes_max = config_.code_size_max});
        config_.code_size_max = DEFAULT_CODE_SIZE;
    } else if (!code_sizes_.empty()) {
        config_.code_size_max = DEFAULT_CODE_SIZE;
    }
    code_sizes_.insert(code_sizes_.end(), transition_sizes_.begin(), transition_sizes_.end());
    // Steps with the same block number keep their order.
    std::multimap<uint64_t, types::CodeSizeStep> by_block;
    for (const types::CodeSizeStep& step : code_sizes_) {
        by_block.emplace(step.block, step);
    }
    for (const auto& [block, step] : by_block) {
        if (block == 0) {
            config_.code_size_max = step.bytes_max;
        } else {
            config_.code_size_steps.push_back(step);
        }
    }
}

/// Infers the block at which the chain was upgraded to GoQuorum 2.6 or later, unless the genesis
/// file states it. The upgrade happened no later than the first fork that older versions lack.
void GenesisConfigReader::settle_upgrade() {
    types::ClassicOptions& classic = config_.classic;
    if (classic.upgrade_known) {
        return;
    }
    const ForkSchedule& forks = config_.forks;
    for (const auto& at : {forks.petersburg_block, forks.istanbul_block, forks.berlin_block}) {
        if (at) {
            classic.upgrade_block = std::min(classic.upgrade_block.value_or(*at), *at);
        }
    }
}

/// Drops London and later forks from a GoQuorum chain. GoQuorum's tools write them into Raft
/// genesis files, but no GoQuorum version reads them
/// (docs/reference/goquorum-blocks.md#fork-schedule).
void GenesisConfigReader::drop_later_forks(const JsonInput& config) {
    for (const ForkField& fork : fork_fields()) {
        if (is_after_berlin(fork) && config_.forks.*fork.field) {
            config_.forks.*fork.field = std::nullopt;
            times_.erase(std::string(fork.name));
            notices_.add(config.find(fork.key).value_or(config),
                         "ignored, as in GoQuorum: a GoQuorum chain stays on the Berlin rules");
        }
    }
    merged_at_genesis_ = false;
}

Result<void, Error> GenesisConfigReader::settle_classic(const JsonInput& config) {
    if (config_.rule_set != RuleSet::classic) {
        config_.classic = {};
        return {};
    }
    if (!have_tx_size_) {
        config_.tx_size_max = 64 * KIB;
    }
    if (dao_fork_supported_ && dao_fork_.value_or(0) != 0) {
        return Err(config.find("daoForkBlock")
                       .value_or(config)
                       .error("the DAO fork's transfer of balances is not supported: remove "
                              "daoForkBlock or set daoForkSupport to false"));
    }
    drop_later_forks(config);
    settle_upgrade();
    if (config_.classic.switch_block) {
        const bool known = activate_all(config_.classic.switch_forks,
                                        newest_fork_.empty() ? DEFAULT_FORK : newest_fork_);
        ASSERT(known);
    }
    return {};
}

Result<types::ChainConfig, Error> GenesisConfigReader::finish(const JsonInput& config) {
    if (!have_chain_id_) {
        return Err(
            config.error("chainId is missing: set the chain ID that the network's transactions are "
                         "signed for, or 0 for a GoQuorum chain that never had one"));
    }
    config_.rule_set = rule_set();
    if (config_.rule_set != RuleSet::ethereum) {
        config_.ethereum = {};
    }
    std::ranges::sort(config_.ethereum.bomb_fork_blocks);
    settle_code_sizes();
    TRY_VOID(settle_classic(config));
    for (const auto& [block, bytes_max] : tx_sizes_) {
        config_.tx_size_steps.push_back({.block = block, .bytes_max = bytes_max});
    }
    config_.blob_schedule = blob_schedule();
    if (merged_at_genesis_ && !config_.forks.paris_block) {
        config_.forks.paris_block = 0;
    }
    const bool none = config_.forks == ForkSchedule{};
    const bool classic = config_.rule_set == RuleSet::classic;
    if (!newest_fork_.empty() && !none && !classic) {
        const auto otento = config.find("otento");
        return Err(
            (otento ? otento->find("fork") : std::nullopt)
                .value_or(config)
                .error(
                    "this key cannot be combined with per-fork keys such as osakaTime. Remove it "
                    "and give each fork its own key in config, as DATADIR/geth/genesis.json does"));
    }
    if (have_otento_ && none && !classic) {
        const bool known =
            activate_all(config_.forks, newest_fork_.empty() ? DEFAULT_FORK : newest_fork_);
        ASSERT(known);
    }
    return std::move(config_);
}

}  // namespace otento::config
