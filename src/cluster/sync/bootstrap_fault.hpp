// Deliberate faults in the bootstrap protocol. A test enables each one to prove that the simulation
// detects it, in the same way as raft/mutation.hpp.
#pragma once

#include <cstdint>

namespace otento::sync {

enum class BootstrapFault : uint8_t {
    none,
    majority_is_enough,    ///< Bootstraps although some nodes have not responded.
    promise_is_forgotten,  ///< Continues its own round after promising to support a later one.
    cluster_is_hidden,     ///< Supports a new bootstrap although it already belongs to a cluster.
    /// Accepts initial members from a response to a round that a later promise has aborted.
    stale_response_is_accepted,
};

#ifdef OTENTO_MUTATIONS
inline BootstrapFault selected_fault = BootstrapFault::none;
[[nodiscard]] inline bool broken(BootstrapFault fault) noexcept {
    return selected_fault == fault;
}
#else
[[nodiscard]] constexpr bool broken(BootstrapFault /*fault*/) noexcept {
    return false;
}
#endif

}  // namespace otento::sync
