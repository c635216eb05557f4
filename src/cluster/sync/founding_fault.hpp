// Deliberate faults in the bootstrap protocol. A test enables each one to prove that the simulation
// detects it, in the same way as raft/mutation.hpp.
#pragma once

#include <cstdint>

namespace otento::sync {

enum class FoundingFault : uint8_t {
    none,
    majority_is_enough,    ///< Bootstraps although some nodes have not responded.
    promise_is_forgotten,  ///< Continues its own round after promising to support a later one.
    ledger_is_hidden,      ///< Supports a new bootstrap although it already belongs to a cluster.
    /// Accepts initial members from a response to a round that a later promise has aborted.
    late_answer_is_believed,
};

#ifdef OTENTO_MUTATIONS
inline FoundingFault selected_fault = FoundingFault::none;
[[nodiscard]] inline bool broken(FoundingFault fault) noexcept {
    return selected_fault == fault;
}
#else
[[nodiscard]] constexpr bool broken(FoundingFault /*fault*/) noexcept {
    return false;
}
#endif

}  // namespace otento::sync
