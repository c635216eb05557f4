// Deliberate faults in the bootstrap protocol. A test enables each one to prove that the simulation
// detects it, in the same way as raft/mutation.hpp.
#pragma once

#include <cstdint>

namespace otento::sync {

enum class BootstrapFault : uint8_t {
    none,
    /// Deliberate fault for tests: a node bootstraps the cluster although some nodes have not
    /// responded.
    majority_is_enough,
    /// Deliberate fault for tests: a node continues its own bootstrap round after promising to
    /// support a later one.
    promise_is_forgotten,
    /// Deliberate fault for tests: a node supports bootstrapping a new cluster although it already
    /// belongs to one.
    cluster_is_hidden,
    /// Deliberate fault for tests: a node accepts the initial members from a response to its own
    /// bootstrap round, although it has abandoned that round for a later one.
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
