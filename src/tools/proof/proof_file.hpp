// Verifies a proof file: its checkpoint, the inclusion of its block, and its evidence.
#pragma once

#include <tools/proof/attestation.hpp>
#include <tools/proof/evidence.hpp>

namespace otento::proof {

struct VerifiedProof {
    Attestation attestation;
    Facts facts;
};

/// Verifies the content of a proof file against `policy`. It does not check the checkpoint's age.
[[nodiscard]] ToolResult<VerifiedProof> verify_proof_file(const tlog::Policy& policy,
                                                          std::string_view text, uint64_t now_s);

}  // namespace otento::proof
