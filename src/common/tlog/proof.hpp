// Proof files, which show offline that a log contains an entry (c2sp.org/tlog-proof@v1, revision
// 0065ea5b of the C2SP repository).
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/tlog/error.hpp>
#include <common/tlog/policy.hpp>
#include <common/tlog/tree.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::tlog {

/// Maximum size of a proof file, in bytes.
inline constexpr size_t PROOF_BYTES_MAX = size_t{16} << 20;

struct Proof {
    std::optional<Bytes> extra;  ///< Application data. No signature covers it.
    uint64_t index = 0;
    Path path;
    std::string note;  ///< The signed checkpoint.

    friend bool operator==(const Proof&, const Proof&) = default;
};

[[nodiscard]] std::string format_proof(const Proof& proof);
/// Parses a proof file, and checks that it ends in a signed note. It verifies nothing.
[[nodiscard]] Result<Proof, Error> parse_proof(std::string_view text);

/// Verifies that the proof's checkpoint satisfies `policy`, and that its tree has `entry` at the
/// proof's index. In Otento's logs, `entry` is a block hash and the index is the block's number.
[[nodiscard]] Result<VerifiedCheckpoint, Error> verify_proof(const Policy& policy,
                                                             const Proof& proof, BytesView entry);

}  // namespace otento::tlog
