// Translates a node's flags into the options of its components.
#pragma once

#include <cluster/consensus/ledger.hpp>
#include <cluster/consensus/relay.hpp>
#include <cluster/ordering/replica.hpp>
#include <cluster/sync/member_identity.hpp>
#include <ledger/config/options.hpp>
#include <server/datadir/start_error.hpp>
#include <server/lifecycle/peer_settings.hpp>
#include <server/runtime/raft_host.hpp>

#include <memory>
#include <string>

namespace otento::node {

/// Returns the transaction pool's limits, from the --txpool flags and the chain's size limit.
[[nodiscard]] txpool::PoolLimits pool_limits(const config::NodeOptions& options,
                                             const types::ChainConfig& rules);

/// Returns the options of the relay, which copies accepted transactions to other members.
[[nodiscard]] consensus::RelayOptions relay_options(const config::NodeOptions& options,
                                                    uint64_t raft_id,
                                                    const txpool::PoolLimits& limits);

/// Returns the options for building and applying blocks. Fails if --skipblock is not a hash.
[[nodiscard]] Result<consensus::LedgerOptions, std::string> ledger_options(
    const config::NodeOptions& options, const sync::MemberIdentity& identity, const Hash& node_key);

/// Returns the options for opening the Raft log. Fails if the Raft timing flags are inconsistent.
[[nodiscard]] Result<ordering::ReplicaOptions, std::string> replica_options(
    const config::NodeOptions& options, const sync::MemberIdentity& identity,
    const crypto::PublicKey& public_key, const chain::Chain& chain);

/// Returns the options of the Raft thread: membership timeouts, log retention and own address.
[[nodiscard]] runtime::RaftHostOptions raft_host_options(const config::NodeOptions& options,
                                                         uint64_t raft_id,
                                                         const crypto::PublicKey& public_key);

/// Returns the version string that web3_clientVersion reports.
[[nodiscard]] std::string client_version(const config::NodeOptions& options);

/// Converts a failure to open the Raft log into an error with the matching start error code.
[[nodiscard]] datadir::StartError start_error_of(const ordering::StartError& error);

}  // namespace otento::node
