// Initializes a data directory from a genesis file, for `otento init`.
#pragma once

#include <common/base/result.hpp>
#include <ledger/config/options.hpp>

#include <string>

namespace otento::datadir {

/// Validates a genesis file, creates block 0 and stores a copy of the file in the data directory.
/// Returns the genesis hash in hexadecimal. Fails if the file changes a rule that already applies
/// to existing blocks.
/// @param public_rules  Also accept a genesis file with the rules of public Ethereum.
[[nodiscard]] Result<std::string, std::string> init_datadir(const config::NodeOptions& options,
                                                            const std::string& genesis_file,
                                                            bool public_rules);

}  // namespace otento::datadir
