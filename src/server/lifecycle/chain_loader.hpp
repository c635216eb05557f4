// Opens a node's chain at startup, and arranges a replacement if its database is damaged or too old
// for the Raft log (docs/internals/adr/0010-backfill-old-blocks.md).
#pragma once

#include <cluster/health/chain_health.hpp>
#include <cluster/p2p/network.hpp>
#include <cluster/raft/raft.hpp>
#include <common/disk/disk.hpp>
#include <server/datadir/datadir.hpp>
#include <server/datadir/start_error.hpp>

#include <memory>
#include <string>
#include <vector>

namespace otento::lifecycle {

/// The sources from which a lost chain can be rebuilt.
struct ChainSources {
    /// The index of the last entry in the local Raft log, if replaying that log can rebuild the
    /// chain; otherwise 0.
    raft::Index replay_until = 0;
    std::vector<p2p::Endpoint> members{};  ///< Other members, from which the state can be fetched.

    /// Returns true if the local Raft log or another member can supply the lost chain.
    [[nodiscard]] bool any() const noexcept { return replay_until != 0 || !members.empty(); }
};

/// Returns the sources for rebuilding the chain, according to the Raft log or, if there is no log
/// yet, to the member list that the node received when it joined.
[[nodiscard]] ChainSources find_chain_sources(disk::Disk& disk, const std::string& log_directory,
                                              const config::Datadir& datadir);

/// A node's open chain, with the genesis and rules under which it was opened.
struct LoadedChain {
    chain::GenesisDocument genesis;
    std::unique_ptr<chain::Chain> chain;
    Hash rules;  ///< The digest of the chain's consensus rules, which members compare.
    /// The Raft entry up to which the chain is being rebuilt after its database was lost; 0 if it
    /// was not lost.
    raft::Index replay_until = 0;
};

/// Opens the chain in `datadir` into `out`. A damaged database is set aside if the Raft log or
/// another member can replace it. `out.chain` may be open after an error; the caller closes it.
/// @param health  Receives reports of damage, now and later. It must outlive the chain.
[[nodiscard]] Result<void, datadir::StartError> load_chain(const config::NodeOptions& options,
                                                           const config::Datadir& datadir,
                                                           disk::Disk& disk,
                                                           health::ChainHealth& health,
                                                           LoadedChain& out);

}  // namespace otento::lifecycle
