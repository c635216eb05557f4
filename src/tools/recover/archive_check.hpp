// Decides whether `otento recover` would discard blocks that an archive has.
#pragma once

#include <tools/archive/object_store.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::recover {

/// The chain that a recovered cluster would continue.
struct SurvivorChain {
    Hash genesis;
    /// Newest block number, including blocks in the Raft log that the node has not applied yet.
    uint64_t head = 0;
    uint64_t generation = 0;
    /// Returns the hash of a block up to `head`, or nothing if the node cannot read that block.
    std::function<std::optional<Hash>(uint64_t number)> hash_of = {};
};

/// The reason why the archive forbids a recovery from this node.
enum class RecoverObjection {
    none,
    unreadable,        ///< The archive is absent, damaged or cannot be compared.
    other_chain,       ///< The archive has another genesis block.
    later_generation,  ///< The chain has already been restored or recovered without this node.
    blocks_lost,       ///< The archive has blocks that the survivor lacks or has replaced.
};

struct RecoverCheck {
    RecoverObjection objection = RecoverObjection::none;
    std::string text = {};    ///< Describes the result to the user, without a remedy.
    uint64_t generation = 0;  ///< The archive's generation; 0 if it is unknown.
};

/// Compares the archive's generation and newest block with the survivor's.
[[nodiscard]] RecoverCheck check_recovery(archive::ObjectStore& store,
                                          const SurvivorChain& survivor);

/// Returns the error with which `otento recover` rejects the recovery, including the remedy, or
/// nothing if the check has no objection.
/// @param location  The archive's location, for the message.
[[nodiscard]] std::optional<ToolError> archive_rejection(const RecoverCheck& check,
                                                         const std::string& location);

}  // namespace otento::recover
