// The output of `otento genesis`: a genesis file for a new chain.
#pragma once

#include <common/base/result.hpp>
#include <ledger/config/tool_options.hpp>

#include <optional>
#include <string>

namespace otento::commands {

/// A generated genesis file.
struct NewGenesis {
    std::string json;
    /// Set if the chain has so few administrators that one lost key would block its administration.
    std::optional<std::string> warning;
};

/// Why the flags of `otento genesis` are invalid.
struct GenesisFlagError {
    std::string text;
    /// True if a required flag is missing, so that the usage line should be printed with the error.
    bool show_usage = false;
};

/// Builds a genesis file from --fund, --admin, --organisation and the chain ID. Without --admin,
/// the first funded account administers the organisation.
[[nodiscard]] Result<NewGenesis, GenesisFlagError> new_genesis(const config::ToolOptions& flags);

}  // namespace otento::commands
