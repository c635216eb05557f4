// Parses the list of RPC modules that an operator gives in --http.api and similar flags.
#pragma once

#include <span>
#include <string>
#include <vector>

namespace otento::backend {

struct ModuleChoice {
    std::vector<std::string> served;
    /// A warning if the list has unknown modules or is empty; otherwise an empty string.
    std::string notice;
};

/// Returns the existing modules that a flag names.
/// @param named  The flag's values. Letter case, spaces, quotes and full-width commas are
/// tolerated.
/// @param existing  All modules that the node has, from rpc::all_modules().
[[nodiscard]] ModuleChoice choose_modules(std::span<const std::string> named,
                                          std::span<const std::string> existing);

}  // namespace otento::backend
