// What readers can have of the tries: proofs (EIP-1186), and roots of states that exist in a
// simulation only.
#pragma once

#include <ledger/state/state_reader.hpp>

#include <vector>

namespace otento::state {

struct SlotProof {
    Hash key;
    Hash value;
    std::vector<Bytes>
        nodes;  ///< RLP, from the storage root down; empty for an account without slots.
};

/// EIP-1186.
struct AccountProof {
    std::optional<Account> account;
    Hash state_root;           ///< Equals that of the block's header.
    std::vector<Bytes> nodes;  ///< RLP, from the state root down.
    std::vector<SlotProof> slots;
};

/// State roots of simulated blocks, one after the other on top of a kept state. One owner.
class SimulatedRoots {
  public:
    SimulatedRoots() = default;
    SimulatedRoots(const SimulatedRoots&) = delete;
    SimulatedRoots& operator=(const SimulatedRoots&) = delete;
    virtual ~SimulatedRoots() = default;

    /// The root with `diff` on top; what follows does not know of it.
    [[nodiscard]] virtual Result<Hash, ReadFault> peek(const StateDiff& diff) const = 0;
    /// The same, and what follows goes on from there.
    [[nodiscard]] virtual Result<Hash, ReadFault> advance(const StateDiff& diff) = 0;
};

}  // namespace otento::state
