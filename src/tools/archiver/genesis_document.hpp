// Parses genesis documents and determines which chain they define.
#pragma once

#include <common/base/result.hpp>
#include <tools/archive/manifest.hpp>

#include <string>

namespace otento::archiver {

struct GenesisDocument {
    /// The genesis document in the canonical form that `otento init` stores, which is identical on
    /// every cluster member.
    std::string text;
    archive::ChainIdentity identity;
    /// The genesis document without its initial accounts. The archive stores it in rules.json to
    /// record the chain configuration.
    std::string rules;
};

/// Parses a genesis document and computes the identity of its chain.
/// @param name  Names the document in error messages.
[[nodiscard]] Result<GenesisDocument, std::string> read_genesis_document(std::string_view text,
                                                                         const std::string& name);

/// Returns the genesis document `text` with the chain configuration of `rules`, which is a
/// GenesisDocument::rules.
[[nodiscard]] Result<GenesisDocument, std::string> with_rules(std::string_view text,
                                                              std::string_view rules);

}  // namespace otento::archiver
