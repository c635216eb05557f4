// The command line of `otento-wallet`, for the program and for its manual.
#pragma once

#include <apps/wallet/wallet_commands.hpp>

#include <common/cli/parser.hpp>

#include <vector>

namespace otento::apps {

[[nodiscard]] const cli::Program& wallet_program();
/// @param options    Get what flags and files of settings say; outlive them.
/// @param arguments  What they are read into.
[[nodiscard]] std::vector<cli::Flag> wallet_flags(WalletOptions& options,
                                                  cli::Arguments& arguments);

}  // namespace otento::apps
