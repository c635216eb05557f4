// Keeps a running member's chain complete: fetches missing and damaged blocks, and replaces a
// damaged database (docs/internals/adr/0010-backfill-old-blocks.md).
#pragma once

#include <cluster/health/chain_health.hpp>
#include <cluster/sync/block_fetch.hpp>
#include <cluster/sync/history_fetch.hpp>
#include <cluster/sync/state_renewal.hpp>
#include <server/lifecycle/chain_loader.hpp>
#include <server/lifecycle/peer_settings.hpp>
#include <server/lifecycle/run_state.hpp>
#include <server/rpc/backend.hpp>
#include <server/runtime/ledger_host.hpp>
#include <server/runtime/orderer_host.hpp>
#include <server/runtime/task_threads.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace otento::lifecycle {

/// Repairs the chain database of a running member. The main thread starts and stops it. Repairs run
/// on the maintenance thread, and any thread may call the const functions.
class ChainRepair {
  public:
    /// The components needed to repair the chain database. All must outlive the ChainRepair.
    struct Parts {
        chain::Chain& chain;
        health::ChainHealth& health;
        const config::Datadir& datadir;
        const PeerSettings& settings;
        runtime::OrdererHost& orderer;
        runtime::LedgerHost& ledger;
        std::shared_ptr<const txpool::PoolIndex> pool;
        runtime::TaskThreads& maintenance;
        RunState& run_state;
        /// Returns from where a lost chain could be rebuilt now: the local Raft log, other members,
        /// or both.
        std::function<ChainSources()> find_sources;
    };

    /// @param replay_until  The Raft entry up to which a lost chain is being rebuilt, or 0.
    ChainRepair(Parts parts, raft::Index replay_until)
        : parts_(std::move(parts)), replay_until_(replay_until) {}

    /// Starts fetching the blocks and the history that the chain lacks, and starts handling damage.
    [[nodiscard]] Result<void, std::string> start();
    /// Stops the threads that fetch blocks and state. The caller must first remove the handlers
    /// from ChainHealth and stop the maintenance thread, because both use them.
    void stop();

    /// Returns what damage in the database means for /readyz, or nothing if there is no damage. A
    /// node whose database cannot be replaced stays ready, and serves what it can.
    [[nodiscard]] std::optional<rpc::Readiness> damage_notice() const;
    /// Returns the error for RPC reads while the chain is being rebuilt from the Raft log, or an
    /// empty string if it is not.
    [[nodiscard]] std::string replay_notice() const;
    /// Returns why the missing history does not arrive, or an empty string.
    [[nodiscard]] std::string history_notice() const;

  private:
    void verify_database();
    void replace_database(const std::string& damage);
    void fetch_state(const std::vector<p2p::Endpoint>& members);

    const Parts parts_;
    const raft::Index replay_until_;
    Published<std::string> history_problem_;
    std::unique_ptr<sync::HistoryFetcher> history_fetcher_;
    std::unique_ptr<sync::BlockFetcher> block_fetcher_;
    /// Fetches a replacement for a damaged database; null unless that is in progress.
    Guarded<std::shared_ptr<sync::StateRenewal>> renewal_;
    /// The message that tells the operator what to do because the damaged chain database cannot be
    /// replaced; null unless that is the case.
    Published<std::string> advice_;
};

}  // namespace otento::lifecycle
