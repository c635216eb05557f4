// Decides whether `otento recover` would discard blocks that an archive has.
#pragma once

#include <common/sources/source_check.hpp>
#include <tools/archive/object_store.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::recover {

/// The surviving node's chain, which the cluster would continue after `otento recover`.
struct SurvivorChain {
    sources::LedgerIdentity ledger;
    /// Newest block number, including blocks in the Raft log that the node has not applied yet.
    uint64_t head = 0;
    uint64_t generation = 0;
    /// Callback that returns the hash of the surviving node's block with a given number, or nothing
    /// if the node cannot read that block. The number must not exceed `head`.
    std::function<std::optional<Hash>(uint64_t number)> hash_of = {};
};

/// The reason why `otento recover` must not use this node, found by comparing the node with the
/// archive.
enum class RecoverObjection {
    none,
    /// The archive is absent, damaged or cannot be compared with this node's chain.
    unreadable,
    other_chain,       ///< The archive belongs to another ledger.
    later_generation,  ///< The chain has already been restored or recovered without this node.
    /// The archive has blocks that the surviving node lacks or that differ from the node's own.
    blocks_lost,
};

struct RecoverCheck {
    RecoverObjection objection = RecoverObjection::none;
    std::string text = {};  ///< Describes the result to the user, without a remedy.
    /// The cluster generation that the archive records, a number that every restore or recovery
    /// increases; 0 if it is unknown.
    uint64_t generation = 0;
};

/// Checks that a recovery from the surviving node would lose no archived block, and that the chain
/// has not already been restored or recovered without that node.
[[nodiscard]] RecoverCheck check_recovery(archive::ObjectStore& store,
                                          const SurvivorChain& survivor);

/// Returns the error, including the remedy, with which `otento recover` stops after comparing this
/// node with the archive. Returns nothing if the comparison found no problem.
/// @param location  The archive's location, for the message.
[[nodiscard]] std::optional<ToolError> archive_rejection(const RecoverCheck& check,
                                                         const std::string& location);

}  // namespace otento::recover
