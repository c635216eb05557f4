// What identifies a ledger, and the one check that a source of data belongs to it.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::types {

/// Two ledgers can have the same genesis block, because its hash does not cover the chain ID.
struct LedgerIdentity {
    Hash genesis;                           ///< Hash of block 0.
    std::optional<uint64_t> chain_id = {};  ///< Empty if it is not known.
};

/// Returns why a source belongs to another ledger than `own`, or an empty string if it does not.
/// @param name  Names the source, such as "the archive /srv/archive".
[[nodiscard]] std::string foreign_source_problem(std::string_view name,
                                                 const LedgerIdentity& source,
                                                 const LedgerIdentity& own);

}  // namespace otento::types
