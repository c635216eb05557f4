// Marks and quarantines damaged chain databases. A damaged database is kept next to its
// replacement, for inspection and as a source of old blocks.
#pragma once

#include <common/base/result.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::sync {

/// Durably records in the directory `chain` that the database is damaged and why, so that the next
/// start replaces it.
[[nodiscard]] Result<void, std::string> mark_damaged(const std::string& chain,
                                                     const std::string& reason);
/// Returns the reason that mark_damaged() recorded in the directory `chain`, or nothing if it is
/// not marked.
[[nodiscard]] std::optional<std::string> read_damage_reason(const std::string& chain);

/// Renames the directory `chain` to `<chain>.damaged-N`, and deletes earlier quarantined
/// directories that are marked as superseded.
/// @return  The new path.
[[nodiscard]] Result<std::string, std::string> quarantine_chain(const std::string& chain);
/// Returns the paths of the quarantined databases of `chain` (`<chain>.damaged-N`), newest first.
[[nodiscard]] std::vector<std::string> quarantined_chains(const std::string& chain);
/// Records that the live chain has all blocks of the quarantined database in `folder`, so that the
/// next quarantine may delete it.
void mark_superseded(const std::string& folder);

}  // namespace otento::sync
