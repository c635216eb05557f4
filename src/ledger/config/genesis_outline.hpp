// The parts of a genesis file that a node needs at every start. It omits the accounts, which can be
// very large and are already in the state once the chain is initialised.
#pragma once

#include <ledger/config/error.hpp>
#include <ledger/types/genesis.hpp>

#include <string>
#include <string_view>

namespace otento::config {

struct GenesisOutline {
    types::ChainConfig config;
    Hash digest;  ///< Fingerprint of the genesis file's text; see digest_document().
};

/// Reads and validates the chain configuration in a genesis file. The accounts are skipped and not
/// checked.
[[nodiscard]] Result<GenesisOutline, Error> load_genesis_outline(const std::string& path,
                                                                 bool public_rules = false);

/// Returns a fingerprint of a genesis file's text, used to detect that the file has changed. It is
/// specific to Otento and is not the genesis block hash.
[[nodiscard]] Hash digest_document(std::string_view text);

}  // namespace otento::config
