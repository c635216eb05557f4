// Deliberate faults in the autopilot. A test enables each one to prove that the simulation detects
// it, in the same way as raft/mutation.hpp.
#pragma once

#include <cstdint>

namespace otento::autopilot {

enum class Fault : uint8_t {
    none,
    /// Removes a failed voter although the remaining voters have no quorum.
    quorum_is_not_counted,
    unreachable_counts_as_failed,  ///< Removes any unreachable member although no timeout is
                                   ///< configured.
    spare_is_not_awaited,          ///< Goes below the minimum number of voters without a spare.
    sync_is_not_awaited,           ///< Promotes a learner that lacks blocks.
    live_voter_is_removed_first,  ///< Removes a reachable voter before its replacement is promoted.
    /// Removes a member that was reported as failed but is reachable again.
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
