// A genesis document without its accounts: what every start needs of it. The accounts, which may be
// a thousand times the rest, are in the chain's state once the chain is made.
#pragma once

#include <ledger/config/error.hpp>
#include <ledger/types/genesis.hpp>

#include <string>
#include <string_view>

namespace otento::config {

struct GenesisOutline {
    types::ChainConfig config;
    Hash digest;  ///< See digest_document().
};

/// Reads the document's configuration; its accounts are passed over and not checked.
[[nodiscard]] Result<GenesisOutline, Error> load_genesis_outline(const std::string& path,
                                                                 bool public_rules = false);

/// Tells documents apart. Not a hash of anything that others know.
[[nodiscard]] Hash digest_document(std::string_view text);

}  // namespace otento::config
