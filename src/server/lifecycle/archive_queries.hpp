// What a node reads from its archive (--archive). The program supplies the functions.
#pragma once

#include <common/base/result.hpp>
#include <common/sources/source_check.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace otento::lifecycle {

/// Returns the number of the newest archived block, or nothing if the archive is empty. May block.
using ArchiveHead = std::function<Result<std::optional<uint64_t>, std::string>()>;

/// The latest generation of the cluster that the archive has recorded. `otento recover` and
/// `otento restore` each start a new generation.
struct ArchivedGeneration {
    uint64_t generation = 0;
    /// The node keys, in hex, of the members with which the cluster was last recovered or restored.
    std::vector<std::string> members{};
    std::string location{};  ///< The value of --archive.
    /// The ledger that the archive holds, and its newest block. Both are empty for an empty
    /// archive.
    std::optional<sources::LedgerIdentity> ledger{};
    std::optional<uint64_t> head{};

    /// Returns why the archive is not that of the ledger `own`, or an empty string. A node must not
    /// act on anything else in this object otherwise.
    [[nodiscard]] std::string foreign_problem(const sources::LedgerIdentity& own) const;
};

/// Reads the latest generation from the archive. May block, and may outlive the node.
using ReadArchivedGeneration = std::function<Result<ArchivedGeneration, std::string>()>;

/// Returns why a node with an empty chain must not bootstrap a new cluster, or an empty string if
/// it may. It must not if the archive already has blocks or cannot be read. May block.
/// @param head     Null if the node has no archive.
/// @param archive  The value of --archive, for the message.
[[nodiscard]] std::string bootstrap_objection(const ArchiveHead& head, const std::string& archive);

}  // namespace otento::lifecycle
