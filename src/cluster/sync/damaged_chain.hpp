// Folders of chain databases that are damaged. None is destroyed: it lies beside the one that has
// taken its place, for people to look at and for the blocks that are still in it.
#pragma once

#include <common/base/result.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::sync {

/// Writes into a chain's folder that it has to be replaced, so that the next start knows.
[[nodiscard]] Result<void, std::string> mark_damaged(const std::string& chain,
                                                     const std::string& why);
/// What mark_damaged() said of it.
[[nodiscard]] std::optional<std::string> damage_of(const std::string& chain);

/// Moves a chain's folder out of the way, beside its place. Those of before whose content is
/// elsewhere again make room for it.
/// @return  Where it is now.
[[nodiscard]] Result<std::string, std::string> set_aside(const std::string& chain);
/// What lies beside the place of `chain`, the latest first.
[[nodiscard]] std::vector<std::string> chains_set_aside(const std::string& chain);
/// Everything that was in `folder` is elsewhere again.
void mark_superseded(const std::string& folder);

}  // namespace otento::sync
