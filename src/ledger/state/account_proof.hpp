// What the state tries offer to readers: Merkle proofs (EIP-1186), and the roots of simulated
// states.
#pragma once

#include <ledger/state/state_reader.hpp>

#include <vector>

namespace otento::state {

struct SlotProof {
    Hash key;
    Hash value;
    /// RLP-encoded trie nodes from the storage root down; empty if the account has no storage.
    std::vector<Bytes> nodes;
};

/// The Merkle proof of an account and some of its storage slots (EIP-1186).
struct AccountProof {
    std::optional<Account> account;
    /// The root that the proof starts from; equal to the one in the block's header.
    Hash state_root;
    std::vector<Bytes> nodes;  ///< RLP-encoded trie nodes from the state root down.
    std::vector<SlotProof> slots;
};

/// Computes the state roots of a sequence of simulated blocks on top of a stored state. It is not
/// thread-safe.
class SimulatedRoots {
  public:
    SimulatedRoots() = default;
    SimulatedRoots(const SimulatedRoots&) = delete;
    SimulatedRoots& operator=(const SimulatedRoots&) = delete;
    virtual ~SimulatedRoots() = default;

    /// Returns the state root with `diff` applied, without keeping the changes.
    [[nodiscard]] virtual Result<Hash, ReadFault> peek(const StateDiff& diff) const = 0;
    /// Applies `diff` and returns the new state root. Later calls build on the result.
    [[nodiscard]] virtual Result<Hash, ReadFault> advance(const StateDiff& diff) = 0;
};

}  // namespace otento::state
