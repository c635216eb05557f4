// Reads the data directory of the member that a recovery starts from, and queries the other
// members.
#pragma once

#include <cluster/ordering/new_epoch.hpp>
#include <cluster/storage/disk.hpp>
#include <cluster/sync/dialer.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/config/options.hpp>
#include <tools/recover/archive_check.hpp>
#include <tools/recover/member_check.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::recover {

/// The stopped member on whose data directory `otento recover` runs.
struct Survivor {
    std::unique_ptr<chain::Chain> chain;  ///< Keeps the data directory locked while it is open.
    SurvivorChain blocks;                 ///< The chain after the entire Raft log has been applied.
    sync::Dialer dialer;                  ///< Connects to other members with this node's key.
    ordering::LogFacts log;
    std::string log_directory;
    uint64_t chain_id = 0;
};

/// Opens the chain and reads the Raft log of a stopped member. Fails if the data directory is in
/// use, has no Raft log, or has another node key than the log.
[[nodiscard]] ToolResult<Survivor> open_survivor(const config::NodeOptions& options,
                                                 storage::Disk& disk);

/// Returns the status of every member in the survivor's newest Raft configuration. Contacts the
/// other members one after another, and blocks until each has responded or timed out.
[[nodiscard]] std::vector<MemberStatus> query_members(const Survivor& survivor);

/// Returns the hash of the block in a log entry if the node would apply it on top of `parent`.
/// Nodes skip blocks with another parent, and blocks that were sealed in another term.
[[nodiscard]] std::optional<Hash> next_block_hash(const raft::Entry& entry, const Hash& parent);

}  // namespace otento::recover
