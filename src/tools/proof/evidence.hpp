// The evidence in a proof file's `extra` line, and the facts that follow from it. The format is
// described in docs/reference/attestation-formats.md.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/base/uint256.hpp>
#include <ledger/types/block.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace otento::proof {

/// Size limit of the evidence in bytes.
inline constexpr size_t EVIDENCE_BYTES_MAX = size_t{24} << 20;

/// An ERC-20 Transfer event. Any contract can emit one, so it has meaning only with `token`.
struct TokenTransfer {
    Address token;
    Address from;
    Address to;
    uint256 amount;
};

/// A transaction that a block contains, with its receipt.
struct TransactionFacts {
    uint64_t index = 0;
    Hash hash;
    std::optional<Address> from = {};  ///< Empty if the signature is invalid.
    std::optional<Address> to = {};    ///< Empty if the transaction creates a contract.
    uint256 value = {};
    /// Whether the transaction succeeded. Empty for receipts before Byzantium, which lack a status.
    std::optional<bool> success = {};
    /// Whether this is a GoQuorum private transaction, whose public receipt omits its outcome.
    bool is_private = false;
    std::vector<TokenTransfer> transfers = {};
};

/// The entry for `holder` in the Solidity mapping at a storage slot of a contract.
struct TokenFacts {
    Address holder;
    uint64_t mapping_slot = 0;
    uint256 balance = {};
};

/// An account in the state after a block. An absent account has a zero balance and nonce.
struct AccountFacts {
    Address address;
    uint256 balance = {};
    uint64_t nonce = 0;
    std::optional<TokenFacts> token = {};
};

/// What the evidence proves if the chain contains a block with the hash `block_hash`.
struct Facts {
    uint64_t block_number = 0;
    Hash block_hash;
    uint64_t block_time_s = 0;  ///< Unix time in seconds.
    std::variant<TransactionFacts, AccountFacts> subject = {};
};

/// Parses the JSON evidence, hashes its header and walks its trie proofs from that header's roots.
/// The error names the part that is malformed or does not match.
[[nodiscard]] Result<Facts, std::string> derive_facts(std::string_view evidence);

/// Returns the storage slot of `holder`'s entry in the Solidity mapping at `mapping_slot`.
[[nodiscard]] Hash mapping_entry_slot(const Address& holder, uint64_t mapping_slot);

}  // namespace otento::proof
