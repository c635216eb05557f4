// Formats verified checkpoints and proofs, as lines of text for people and as JSON.
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <tools/proof/proof_file.hpp>

namespace otento::proof {

/// Returns lines that name the checkpoint and its cosigners, and what the policy cannot show.
[[nodiscard]] std::string describe_attestation(const Attestation& attestation);
/// Writes the checkpoint and its cosigners as a JSON object.
void write_attestation(jsonrpc::Writer& out, const Attestation& attestation);

/// Returns lines that state everything that the proof shows.
[[nodiscard]] std::string describe_proof(const VerifiedProof& proof);
/// Returns the same facts as a JSON object. Amounts are decimal strings.
[[nodiscard]] std::string proof_json(const VerifiedProof& proof);

}  // namespace otento::proof
