// Reads flags from a TOML settings file, for any program that has a flag table.
#pragma once

#include <common/cli/flag.hpp>
#include <ledger/config/error.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::config {

/// The flag table and command to which a settings file applies, and the list that receives
/// warnings.
struct SettingsReader {
    std::span<const cli::Flag> flags;
    const cli::Command& command;
    std::vector<std::string>& notices;
    /// If true, the settings file may also set flags of subcommands other than the running one.
    bool shared = false;
};

/// Applies TOML settings to the reader's flags. Each key is a flag's name: `networkid = 10`,
/// `[http] port = 8545`.
[[nodiscard]] Result<void, Error> apply_settings(const SettingsReader& reader,
                                                 std::string_view toml);
/// Reads the TOML file at `path` and applies it to the reader's flags. An error includes the file
/// name.
[[nodiscard]] Result<void, Error> apply_settings_file(const SettingsReader& reader,
                                                      const std::string& path);

}  // namespace otento::config
