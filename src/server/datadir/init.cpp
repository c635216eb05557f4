#include <server/datadir/init.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/permission_genesis/administrators.hpp>
#include <ledger/permission_genesis/contracts.hpp>
#include <server/datadir/datadir.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

namespace otento::datadir {
namespace {

/// Warns of what a switch to Otento's rules after block `head` changes for existing applications.
void warn_of_switch(const types::ChainConfig& config, uint64_t head) {
    const uint64_t block = config.classic.switch_block.value_or(0);
    if (config.rule_set != types::RuleSet::classic || block <= std::max<uint64_t>(head, 1)) {
        return;
    }
    logger::warn("init",
                 "from block {} on, contracts see block.timestamp in seconds instead of "
                 "nanoseconds. A time lock, vesting plan or deadline that stored an earlier time "
                 "will never end. The switch cannot be undone. To keep nanoseconds, remove "
                 "switchBlock and use 'otento fork schedule'",
                 block);
    if (config.classic.switch_forks.osaka_time && !config.tx_gas_max) {
        logger::warn("init",
                     "from block {} on, a transaction with a gas limit above 16,777,216 is "
                     "rejected (EIP-7825). If applications set a larger fixed limit, set "
                     "config.otento.transactionGasLimit to the block gas limit",
                     block);
    }
}

/// Returns `detail`, preceded by geth's message for the first rule in which the new genesis file of
/// `options` differs from the stored one.
std::string describe_dropped_fork(chain::ChainOptions options, const Datadir& datadir,
                                  const std::string& detail) {
    const auto stored = config::load_genesis(datadir.genesis());
    if (!stored) {
        return detail;
    }
    const types::ChainConfig wanted = std::exchange(options.document->config, stored->config);
    const auto opened = chain::Chain::open(options);
    const std::string problem =
        opened ? rule_change_problem(stored->config, wanted, (*opened)->head()->block->header) : "";
    return problem.empty() ? detail : fmt::format("{}; {}", problem, detail);
}

}  // namespace

Result<std::string, std::string> init_datadir(const config::NodeOptions& options,
                                              const std::string& genesis_file, bool public_rules) {
    TRY(const Datadir datadir, open_datadir(options));
    std::vector<std::string> notices;
    auto genesis = config::load_genesis(genesis_file, &notices);
    if (!genesis) {
        return Err(genesis.error().message);
    }
    if (const auto valid = config::validate_genesis(*genesis, public_rules); !valid) {
        return Err(fmt::format("{}: {}", genesis_file, valid.error().message));
    }
    for (const std::string& notice : notices) {
        logger::warn("init", "{}", notice);
    }
    TRY_VOID(permission_genesis::write_contracts(*genesis));
    const std::string document = config::print_genesis(*genesis);
    chain::ChainOptions wanted = chain_options(options, datadir, document_of(*genesis, document));
    wanted.state.flat_cache_bytes = wanted.state.trie_cache_bytes = 1 << 20;  // No block runs.
    auto opened = chain::Chain::open(wanted);
    if (!opened && opened.error().error == chain::ChainError::fork_dropped) {
        return Err(describe_dropped_fork(std::move(wanted), datadir, opened.error().detail));
    }
    if (!opened) {
        return Err(start_error_of(opened.error(), datadir).text);
    }
    const auto chain = *std::move(opened);
    std::error_code error;
    if (std::filesystem::exists(datadir.genesis(), error) && chain->head_number() != 0) {
        const auto stored = config::load_genesis(datadir.genesis());
        if (!stored) {
            return Err(stored.error().message);
        }
        const std::string problem = genesis_change_problem(stored->config, *chain);
        if (!problem.empty()) {
            if (stored->config.chain_id != genesis->config.chain_id) {
                return Err(problem);
            }
            return Err(fmt::format(
                "{}. If this node has missed a fork that the other members have, start it once "
                "with --genesis {} instead. Otherwise keep the old rules, or use a new data "
                "directory",
                problem, genesis_file));
        }
    }
    if (chain->head_number() == 0) {  // Later blocks may have added administrators.
        permission_genesis::warn_of_few_administrators(genesis->config);
    }
    if (chain->config().rule_changes.empty()) {
        warn_of_switch(genesis->config, chain->head_number());
    }
    TRY_VOID(keep_document(datadir, document));
    return to_hex0x(chain->genesis_hash());
}

}  // namespace otento::datadir
