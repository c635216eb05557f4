// The evidence that links a transaction or a balance to a block's hash. It is the JSON document in
// the `extra` line of a proof file (README.md).
#pragma once

#include <ledger/attestor/failure.hpp>

#include <optional>
#include <string>

namespace otento::attestor {

/// The largest mapping slot: the largest integer that every JSON parser reads exactly.
inline constexpr uint64_t MAPPING_SLOT_MAX = (uint64_t{1} << 53) - 1;

struct Evidence {
    uint64_t number = 0;
    Hash block_hash;
    std::string json;
};

/// A Solidity `mapping(address => uint256)` that holds a token's balances.
struct TokenBalances {
    Address contract;
    uint64_t mapping_slot = 0;  ///< At most MAPPING_SLOT_MAX.
};

/// Returns the header of the block at `location`, with the trie proofs of that transaction and of
/// its receipt.
[[nodiscard]] Result<Evidence, Failure> transaction_evidence(const chain::ChainView& view,
                                                             chain::TxLocation location);

/// Returns the header of block `number` with the trie proof of the account `holder`, or, if `token`
/// is set, with the proofs of the contract and of the holder's storage slot in it.
[[nodiscard]] Result<Evidence, Failure> balance_evidence(const chain::ChainView& view,
                                                         uint64_t number, const Address& holder,
                                                         const std::optional<TokenBalances>& token);

}  // namespace otento::attestor
