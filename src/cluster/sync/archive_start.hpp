// Builds a joining node's chain from the newest snapshot of an archive and a member's later blocks
// (docs/internals/adr/0022-snapshots-and-history.md). The result is as untrusted as a downloaded
// state, so the Joiner verifies it in the same way.
#pragma once

#include <cluster/sync/block_fetch.hpp>
#include <cluster/sync/requests.hpp>
#include <ledger/chain/chain.hpp>

#include <chrono>
#include <functional>
#include <string>

namespace otento::sync {

/// An archive from which a new node can take its state.
struct SnapshotArchive {
    std::string location;  ///< For messages.
    /// Restores the newest snapshot and the archived blocks after it into the data directory
    /// `directory`. It calls `tick` about once a second, and stops if that returns false.
    std::function<Result<void, std::string>(const std::string& directory,
                                            const std::function<bool()>& tick)>
        restore;
    /// A restore that writes nothing for this long counts as failed.
    std::chrono::milliseconds stall_timeout = std::chrono::seconds(30);
};

/// Replaces the content of `directory` with a chain database that is restored from `archive`.
/// After an error, the directory may hold an incomplete restore.
[[nodiscard]] Result<void, std::string> restore_snapshot(const SnapshotArchive& archive,
                                                         const std::string& directory,
                                                         const std::function<bool()>& keep_going);

struct CatchUp {
    ChainPosition target;           ///< The position of the member that supplies the blocks.
    consensus::MemberKeys members;  ///< The keys of all members up to that position, or later.
    /// The limit for the blocks between the chain's head and the target, which are held in memory.
    uint64_t bytes_max = uint64_t{32} << 20;
    /// Called between steps. The work stops if it returns false.
    std::function<bool()> keep_going = [] { return true; };
};

/// Executes the blocks of `source` after the head of `chain`, and gives the chain the target's log
/// position. It fails before it changes the chain if the target does not descend from that head.
[[nodiscard]] Result<void, std::string> catch_up(chain::Chain& chain, const BlockSource& source,
                                                 const CatchUp& wanted);

}  // namespace otento::sync
