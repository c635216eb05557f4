// Which ledger a genesis document begins.
#pragma once

#include <common/base/result.hpp>
#include <tools/archive/manifest.hpp>

#include <string>

namespace otento::archiver {

struct GenesisDocument {
    std::string text;  ///< As `otento init` keeps it: the same from every member.
    archive::ChainIdentity identity;
    std::string rules;  ///< The same document without its accounts, for rules.json.
};

/// Parses a document and makes its genesis block. The error is a sentence.
/// @param name  For messages.
[[nodiscard]] Result<GenesisDocument, std::string> read_genesis_document(std::string_view text,
                                                                         const std::string& name);

/// Returns the genesis document `text` with the chain configuration of `rules`, which is a
/// GenesisDocument::rules.
[[nodiscard]] Result<GenesisDocument, std::string> with_rules(std::string_view text,
                                                              std::string_view rules);

}  // namespace otento::archiver
