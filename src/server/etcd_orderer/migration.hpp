// Moves a cluster's block ordering from Raft to etcd, and back.
#pragma once

#include <cluster/etcd/ledger_log.hpp>
#include <cluster/ordering/new_epoch.hpp>
#include <cluster/sync/member_identity.hpp>
#include <common/disk/disk.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/config/options.hpp>

#include <string>

namespace otento::etcd_orderer {

/// Migrates a Raft cluster to etcd. Blocks until all members have been started with --order, and
/// the member with the most up-to-date Raft log has copied it into etcd. Then renames the local
/// Raft log's directory.
/// @param own  The position and membership of this node's Raft log.
[[nodiscard]] Result<void, std::string> migrate_to_etcd(const config::NodeOptions& options,
                                                        disk::Disk& disk, const chain::Chain& chain,
                                                        const ordering::LogFacts& own,
                                                        etcd::LedgerLog& log);

/// Stores the latest term and member list of the log in etcd in the data directory, from which
/// return_to_raft() later reads them.
[[nodiscard]] Result<void, std::string> save_members(const config::Datadir& datadir,
                                                     ordering::Term term,
                                                     const raft::Configuration& members);

/// Updates `identity` so that Raft continues a chain that etcd has ordered, starting where the
/// local state ends. Does nothing if etcd never ordered the chain. The first election then needs
/// all members, and the one with the longest chain wins it.
[[nodiscard]] Result<void, std::string> return_to_raft(const config::NodeOptions& options,
                                                       const config::Datadir& datadir,
                                                       chain::Chain& chain,
                                                       const crypto::PublicKey& public_key,
                                                       sync::MemberIdentity& identity);

}  // namespace otento::etcd_orderer
