#include <server/lifecycle/chain_loader.hpp>

#include <cluster/sync/damaged_chain.hpp>
#include <cluster/sync/join_file.hpp>
#include <cluster/sync/log_coverage.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/disk/durable_file.hpp>
#include <ledger/chain/chain_rules.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/genesis_outline.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::lifecycle {

namespace {

/// Implements load_chain(), which opens the chain database at startup and sets a damaged one aside.
struct ChainLoader {
    const config::NodeOptions& options;
    const config::Datadir& datadir;
    disk::Disk& disk;
    health::ChainHealth& health;
    LoadedChain& loaded;
    const std::string log_directory = datadir::raft_log_directory(options);

    [[nodiscard]] Result<void, datadir::StartError> open();
    [[nodiscard]] bool is_damage(chain::ChainError error) const;
    [[nodiscard]] Result<void, datadir::StartError> handle_damage(const std::string& damage);
    [[nodiscard]] Result<void, std::string> update_stored_genesis();
    [[nodiscard]] Result<void, datadir::StartError> check_against_log();
};

/// Opens the chain database, or creates a new one in place of a damaged one.
Result<void, datadir::StartError> ChainLoader::open() {
    TRY_VOID(datadir::with_code(
        datadir::DISK_FAILED,
        sync::adopt_state(datadir.incoming(), datadir.chain(), datadir.former_chain())));
    TRY(loaded.genesis,
        datadir::with_code(datadir::GENESIS_UNUSABLE, datadir::find_genesis(options, datadir)));
    TRY_VOID(datadir::with_code(
        datadir::INVALID_CONFIGURATION,
        datadir::add_permission_config(loaded.genesis.config, options, datadir)));
    chain::ChainOptions wanted = datadir::chain_options(options, datadir, loaded.genesis);
    wanted.on_damage = [&sink = health](const chain::ChainDamage& damage) { sink.report(damage); };

    auto opened = chain::Chain::open(wanted);
    if (!opened && !is_damage(opened.error().error)) {
        return Err(datadir::start_error_of(opened.error(), datadir));
    }
    const std::string damage =
        opened ? sync::read_damage_reason(datadir.chain()).value_or("") : opened.error().detail;
    loaded.chain = opened ? *std::move(opened) : nullptr;
    if (!damage.empty()) {
        TRY_VOID(handle_damage(damage));
    }
    if (!loaded.chain) {
        auto created = chain::Chain::open(wanted);
        if (!created) {
            return Err(datadir::start_error_of(created.error(), datadir));
        }
        loaded.chain = *std::move(created);
    }
    return {};
}

/// Returns true if a failure to open the chain means that its database is damaged, rather than
/// locked or from another chain.
bool ChainLoader::is_damage(chain::ChainError error) const {
    return error == chain::ChainError::corrupt ||
           (error == chain::ChainError::storage && !health.damage().empty());
}

/// Sets a damaged database aside so that a new one can be created. A database that still opens
/// stays in service instead, unless the local Raft log is the only source for a new one.
Result<void, datadir::StartError> ChainLoader::handle_damage(const std::string& damage) {
    const ChainSources sources = find_chain_sources(disk, log_directory, datadir);
    if (loaded.chain && (!sources.members.empty() || !sources.any())) {
        health.report({.block = std::nullopt, .text = damage});
        return {};
    }
    if (!sources.any()) {
        return datadir::start_error(
            datadir::CHAIN_UNRECOVERABLE,
            fmt::format(
                "the chain's database is damaged ({}), and neither the raft log nor another member "
                "can replace it: restore a backup of {}; nothing has been changed there",
                damage, datadir.root));
    }
    loaded.chain.reset();
    health.clear();
    if (sources.replay_until == 0) {
        TRY_VOID(datadir::with_code(datadir::DISK_FAILED,
                                    disk::write_durably(datadir.fetch_wanted(), {})));
    }
    if (const auto marked = sync::mark_damaged(datadir.chain(), damage); !marked) {
        logger::warn("start", "{}", marked.error());
    }
    TRY(const std::string folder,
        datadir::with_code(datadir::DISK_FAILED, sync::quarantine_chain(datadir.chain())));
    logger::warn("start", "the damaged database was moved to {}; rebuilding the chain from {}",
                 folder, sources.replay_until != 0 ? "the raft log" : "another member");
    return {};
}

/// Copies the file of --genesis into the data directory if it is new or its rules have changed. The
/// archiver, `otento export` and `otento recover` use that copy.
Result<void, std::string> ChainLoader::update_stored_genesis() {
    if (options.genesis.empty()) {
        return {};
    }
    const chain::GenesisDocument& genesis = loaded.genesis;
    if (auto stored = config::load_genesis_outline(datadir.genesis(), true)) {
        TRY_VOID(datadir::add_permission_config(stored->config, options, datadir));
        if (chain::rules_digest(stored->config) == loaded.rules) {
            return {};
        }
        const std::string problem = datadir::genesis_change_problem(stored->config, *loaded.chain);
        // Chains with different IDs can have the same genesis block, so only this check separates
        // them. A node whose rules fit the ledger's records has missed no fork.
        const auto& records = loaded.chain->config().rule_changes;
        const bool stored_is_confirmed =
            !records.empty() && chain::conflict_with_records(stored->config, records).empty();
        if (!problem.empty() &&
            (stored_is_confirmed || stored->config.chain_id != genesis.config.chain_id)) {
            return Err(fmt::format("cannot use --genesis {}: {}", options.genesis, problem));
        }
        if (!problem.empty()) {
            logger::warn(
                "start",
                "--genesis changes rules that were already in force for existing blocks: {}",
                problem);
        }
    }
    TRY(const auto complete, genesis.load());
    types::Genesis updated = *complete;
    // An import detects these rules, and the operator's file need not state them.
    updated.config.classic = genesis.config.classic;
    updated.config.code_size_max = genesis.config.code_size_max;
    updated.config.code_size_steps = genesis.config.code_size_steps;
    return datadir::keep_genesis(datadir, updated);
}

/// Checks that the Raft log continues the chain. If the chain is empty and the log is complete, the
/// log is replayed. Otherwise, if there is a gap, the state is fetched from another member.
Result<void, datadir::StartError> ChainLoader::check_against_log() {
    const raft::Index applied = loaded.chain->applied_index();
    const bool empty = applied == 0 && loaded.chain->head_number() == 0;
    std::error_code ignored;
    const bool fetches = std::filesystem::exists(datadir.fetch_wanted(), ignored);
    if (fetches || (!empty && !sync::is_behind_log(disk, log_directory, applied))) {
        return {};
    }
    const auto log = sync::inspect_log(disk, log_directory);
    if (!log || (log->first_index == 1 && !log->has_blocks)) {
        return {};  // The cluster has not committed a block yet.
    }
    if (empty && log->rebuilds_chain) {
        loaded.replay_until = log->last_index;
        return {};
    }
    if (log->others.empty()) {
        return datadir::start_error(
            datadir::CHAIN_UNRECOVERABLE,
            fmt::format("the chain in {} ends at log entry {}, the raft log does not continue from "
                        "there, and there is no other member: restore a backup of {}",
                        datadir.chain(), applied, datadir.root));
    }
    logger::warn("start",
                 "the chain ends at log entry {}, and the raft log does not continue from there: "
                 "fetching the state from another member",
                 applied);
    return datadir::with_code(datadir::DISK_FAILED,
                              disk::write_durably(datadir.fetch_wanted(), {}));
}

}  // namespace

ChainSources find_chain_sources(disk::Disk& disk, const std::string& log_directory,
                                const config::Datadir& datadir) {
    ChainSources out;
    if (const auto log = sync::inspect_log(disk, log_directory)) {
        out.replay_until = log->rebuilds_chain ? log->last_index : 0;
        out.members = log->others;
    } else if (const auto joined = sync::read_joined(datadir.joined()); joined && *joined) {
        out.members = sync::endpoints_of((*joined)->configuration, (*joined)->raft_id);
    }
    return out;
}

Result<void, datadir::StartError> load_chain(const config::NodeOptions& options,
                                             const config::Datadir& datadir, disk::Disk& disk,
                                             health::ChainHealth& health, LoadedChain& out) {
    ChainLoader loader{options, datadir, disk, health, out};
    TRY_VOID(loader.open());
    out.rules = chain::rules_digest(out.chain->genesis_config());
    TRY_VOID(loader.update_stored_genesis());
    TRY_VOID(loader.check_against_log());
    logger::info("start", "3 storage: {}", datadir.chain());
    logger::info("start", "4 chain: id {}, genesis {}, head {} {}, applied log entry {}",
                 out.genesis.config.chain_id, to_hex0x(out.chain->genesis_hash()),
                 out.chain->head_number(), to_hex0x(out.chain->head()->hash),
                 out.chain->applied_index());
    return {};
}

}  // namespace otento::lifecycle
