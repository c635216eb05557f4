#include <server/node/component_options.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/base/random.hpp>
#include <common/cli/version.hpp>
#include <server/datadir/datadir.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::node {

txpool::PoolLimits pool_limits(const config::NodeOptions& options,
                               const types::ChainConfig& rules) {
    const config::PoolOptions& wanted = options.pool;
    txpool::PoolLimits out;
    out.count = wanted.global_slots + wanted.global_queue;
    out.executable_per_account = std::max<size_t>(out.executable_per_account, wanted.account_slots);
    out.queued_per_account = wanted.account_queue;
    out.queued = wanted.global_queue;
    out.lifetime_ms = wanted.lifetime_s * 1000;
    out.price_bump_percent = wanted.price_bump_percent;
    // The pool keeps what any member has accepted under any of the limits. Transaction admission
    // applies the limit of the next block.
    out.tx_bytes = rules.tx_size_max;
    for (const types::TxSizeStep& step : rules.tx_size_steps) {
        out.tx_bytes = std::max<size_t>(out.tx_bytes, step.bytes_max);
    }
    return out;
}

consensus::RelayOptions relay_options(const config::NodeOptions& options, uint64_t raft_id,
                                      const txpool::PoolLimits& limits) {
    consensus::RelayOptions out;
    out.raft_id = raft_id;
    out.first_number = random_seed() >> 1;  // Halved, so that counting up cannot overflow.
    out.wait_for_copy = options.acknowledge_copies != 0;
    out.tx_bytes_max = limits.tx_bytes;
    out.copies_lifetime_ms = limits.lifetime_ms;
    return out;
}

Result<consensus::LedgerOptions, std::string> ledger_options(const config::NodeOptions& options,
                                                             const sync::MemberIdentity& identity,
                                                             const Hash& node_key) {
    consensus::LedgerOptions out;
    out.raft_id = identity.raft_id;
    out.founders = identity.member_keys;
    out.node_secret_key = node_key;
    out.block_time_ms = options.block_time_ms;
    out.emit_checkpoints = options.emit_checkpoints;
    out.gas_limit_floor = options.gas_limit_floor.value_or(0);
    out.gas_limit_ceiling = options.gas_limit_ceiling.value_or(0);
    for (const std::string& text : options.skipped_blocks) {
        const auto hash = fixed_from_hex<32>(text);
        if (!hash) {
            return Err(fmt::format("--skipblock: \"{}\" is not a block hash (0x and 64 hex digits)",
                                   printable(text)));
        }
        out.skipped_blocks.push_back(*hash);
    }
    return out;
}

Result<ordering::ReplicaOptions, std::string> replica_options(const config::NodeOptions& options,
                                                              const sync::MemberIdentity& identity,
                                                              const crypto::PublicKey& public_key,
                                                              const chain::Chain& chain) {
    ordering::ReplicaOptions out;
    out.raft.id = identity.raft_id;
    out.raft.seed = random_seed();
    out.raft.election_timeout_min_ms = options.election_timeout_min_ms;
    out.raft.election_timeout_max_ms = options.election_timeout_max_ms;
    out.raft.heartbeat_ms = options.heartbeat_ms;
    out.raft.gone = options.members_failed;
    if (const auto valid = raft::validate(out.raft); !valid) {
        return Err(fmt::format(
            "{}; check the values of --raftelectionmin, --raftelectionmax and --raftheartbeat",
            valid.error()));
    }
    out.identity = {
        .raft_id = identity.raft_id, .node_key = public_key, .cluster = chain.genesis_hash()};
    out.log.directory = datadir::raft_log_directory(options);
    out.log.salt_seed = random_seed();
    out.applied_index = chain.applied_index();
    out.bootstrap = identity.bootstrap;
    out.fetched = identity.fetched;
    out.moved = identity.moved;
    return out;
}

runtime::RaftHostOptions raft_host_options(const config::NodeOptions& options, uint64_t raft_id,
                                           const crypto::PublicKey& public_key) {
    runtime::RaftHostOptions out;
    out.membership.peer_timeout_ms = options.election_timeout_max_ms + 2 * options.heartbeat_ms;
    out.membership.first_ticket = random_seed() >> 1;  // Halved, so that it cannot overflow.
    if (options.forget_after_ms != 0) {
        out.membership.initial_autopilot = {.forget_after_ms = options.forget_after_ms};
    }
    out.log_entries_kept = options.log_entries_kept;
    // Without --advertise the node does not know its public address: its ports may be mapped.
    if (!options.advertise_host.empty()) {
        out.own = {.raft_id = raft_id,
                   .node_key = public_key,
                   .host = options.advertise_host,
                   .p2p_port = options.p2p_port,
                   .raft_port = options.raft_port};
    }
    return out;
}

std::string client_version(const config::NodeOptions& options) {
    return std::string(cli::version()) + (options.identity.empty() ? "" : "/" + options.identity) +
           "/linux-x86_64/c++23";
}

datadir::StartError start_error_of(const ordering::StartError& error) {
    switch (error.code) {
        case ordering::StartError::disk:
            return {error.disk_code == disk::DiskError::locked ? datadir::DATADIR_IN_USE
                                                               : datadir::DISK_FAILED,
                    error.text};
        case ordering::StartError::other_identity:
            return {datadir::MEMBER_IDENTITY_INVALID, error.text};
        case ordering::StartError::damaged:
        case ordering::StartError::log_lost:
            return {datadir::RAFT_LOG_DAMAGED, error.text};
        case ordering::StartError::state_behind_log:
            return {datadir::CHAIN_UNRECOVERABLE, error.text};
        case ordering::StartError::bad_configuration:
            break;
    }
    return {datadir::INVALID_CONFIGURATION, error.text};
}

}  // namespace otento::node
