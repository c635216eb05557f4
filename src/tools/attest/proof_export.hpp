// Builds a proof file from a node's evidence and an attested checkpoint.
#pragma once

#include <tools/attest/node_client.hpp>

#include <functional>

namespace otento::attest {

/// What a proof should show: a transaction, or else a balance.
struct ProofSubject {
    std::optional<Hash> transaction = {};
    Address account = {};
    std::optional<Address> token = {};  ///< The contract, if the account's tokens are meant.
    uint64_t mapping_slot = 0;
    /// The block after which the balance is wanted; empty selects the last attested block.
    std::optional<uint64_t> block = {};
};

/// Returns the newest signed checkpoint, or nothing if none has been published.
using CheckpointReader = std::function<ToolResult<std::optional<std::string>>()>;

/// Returns the content of the proof file. It checks the evidence and the inclusion proof, but no
/// signature.
/// @param wait  Called while the block is not attested yet. Pauses, or returns false to give up.
[[nodiscard]] ToolResult<std::string> export_proof(NodeClient& node, const ProofSubject& subject,
                                                   const CheckpointReader& read_checkpoint,
                                                   const std::function<bool()>& wait);

}  // namespace otento::attest
