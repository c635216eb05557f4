// A TOML file instead of flags, for any program with a table of them.
#pragma once

#include <common/cli/flag.hpp>
#include <ledger/config/error.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::config {

/// Who reads a file of settings.
struct SettingsReader {
    std::span<const cli::Flag> flags;
    const cli::Command& command;
    std::vector<std::string>& notices;
    bool shared = false;  ///< What other subcommands are told may stand there, too.
};

/// A key is a flag's name: `networkid = 10`, `[http] port = 8545`.
[[nodiscard]] Result<void, Error> apply_settings(const SettingsReader& reader,
                                                 std::string_view toml);
/// The error names the file.
[[nodiscard]] Result<void, Error> apply_settings_file(const SettingsReader& reader,
                                                      const std::string& path);

}  // namespace otento::config
