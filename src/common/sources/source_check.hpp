// The one check that a source of data belongs to a ledger, and whether it is current.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::sources {

/// What is known of a ledger. A field is compared only if both sides know it. Two ledgers can have
/// the same genesis block, because its hash does not cover the chain ID.
struct LedgerIdentity {
    std::optional<Hash> genesis = {};  ///< Hash of block 0.
    uint64_t chain_id = 0;             ///< 0 if it is not known.
    /// The fields of block 0 as `otento init` prints them, for a program that cannot hash a block.
    std::string genesis_fields = {};
};

enum class Verdict {
    current,
    lagging,   ///< The node does not follow the cluster at present, but may catch up.
    diverged,  ///< The node's blocks differ from its peers'.
    excluded,  ///< The node is removed, halted or superseded.
    foreign,   ///< The source belongs to another ledger.
};

struct Source {
    std::string name;  ///< For messages, such as "the archive /srv/archive".
    LedgerIdentity ledger = {};
    /// The readiness code of a node that is not ready. It is empty for every other source.
    std::string unready_code = {};
    std::string unready_reason = {};
};

struct SourceCheck {
    Verdict verdict = Verdict::current;
    std::string problem = {};  ///< Names the source and the cause; empty if the source is current.

    [[nodiscard]] bool is_foreign() const noexcept { return verdict == Verdict::foreign; }
    /// Returns whether waiting for the source is useless.
    [[nodiscard]] bool is_permanent() const noexcept { return verdict > Verdict::lagging; }
};

/// Returns whether `source` belongs to the ledger `own`, and whether it is current.
[[nodiscard]] SourceCheck check_source(const Source& source, const LedgerIdentity& own);

}  // namespace otento::sources
