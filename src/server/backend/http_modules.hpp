// Which RPC modules the HTTP port serves, from what an operator has written behind --http.api.
#pragma once

#include <span>
#include <string>
#include <vector>

namespace otento::backend {

struct ModuleChoice {
    std::vector<std::string> served;
    std::string notice;  ///< What was asked for and is not served, in one sentence; empty: nothing.
};

/// @param named  As the flag has them: the case of letters, blanks, quotes and the commas of other
///               keyboards do not matter.
/// @param existing  rpc::all_modules().
[[nodiscard]] ModuleChoice choose_modules(std::span<const std::string> named,
                                          std::span<const std::string> existing);

}  // namespace otento::backend
