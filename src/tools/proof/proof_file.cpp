#include <tools/proof/proof_file.hpp>

#include <common/tlog/proof.hpp>
#include <tools/proof/error_codes.hpp>

#include <fmt/core.h>

namespace otento::proof {

ToolResult<VerifiedProof> verify_proof_file(const tlog::Policy& policy, std::string_view text,
                                            uint64_t now_s) {
    const auto file = tlog::parse_proof(text);
    if (!file) {
        return tool_failure(PROOF_INVALID, "the proof file is malformed: " + file.error().message);
    }
    TRY(Attestation attestation, accept_checkpoint(policy, file->note, now_s));
    if (!file->extra) {
        return tool_failure(PROOF_INVALID, "the proof file has no evidence in an 'extra' line");
    }
    auto facts = derive_facts(as_text(*file->extra));
    if (!facts) {
        return tool_failure(PROOF_INVALID, "the proof's evidence is invalid: " + facts.error());
    }
    if (facts->block_number != file->index) {
        return tool_failure(PROOF_INVALID,
                            fmt::format("the proof is for block {}, but its evidence is from "
                                        "block {}",
                                        file->index, facts->block_number));
    }
    if (!tlog::verify_inclusion(tlog::leaf_hash(facts->block_hash), file->index, file->path,
                                attestation.checkpoint.tree)) {
        return tool_failure(
            PROOF_INVALID,
            fmt::format("the proof's block {} is not in the attested history", file->index));
    }
    return VerifiedProof{.attestation = std::move(attestation), .facts = *std::move(facts)};
}

}  // namespace otento::proof
