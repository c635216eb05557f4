// Deliberate faults in the autopilot. A test enables each one to prove that the simulation detects
// it, in the same way as raft/mutation.hpp.
#pragma once

#include <cstdint>

namespace otento::autopilot {

enum class Fault : uint8_t {
    none,
    /// Deliberate fault for tests: the autopilot removes a failed voter although the remaining
    /// voters have no quorum.
    quorum_is_not_counted,
    /// Deliberate fault for tests: the autopilot removes any unreachable member although no timeout
    /// is configured.
    unreachable_counts_as_failed,
    /// Deliberate fault for tests: the autopilot goes below the minimum number of voters although
    /// no learner is ready as a replacement.
    spare_is_not_awaited,
    /// Deliberate fault for tests: the autopilot promotes a learner that lacks blocks.
    sync_is_not_awaited,
    /// Deliberate fault for tests: the autopilot removes a reachable voter before its replacement
    /// is promoted.
    live_voter_is_removed_first,
    /// Deliberate fault for tests: the autopilot removes a member that was reported as failed but
    /// is reachable again.
    return_is_not_noticed,
};

#ifdef OTENTO_MUTATIONS
inline Fault selected_fault = Fault::none;
[[nodiscard]] inline bool broken(Fault fault) noexcept {
    return selected_fault == fault;
}
#else
[[nodiscard]] constexpr bool broken(Fault /*fault*/) noexcept {
    return false;
}
#endif

}  // namespace otento::autopilot
