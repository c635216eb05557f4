// Deliberate faults of the autopilot, to prove that its simulation would notice them: as
// raft/mutation.hpp has them.
#pragma once

#include <cstdint>

namespace otento::autopilot {

enum class Fault : uint8_t {
    none,
    quorum_is_not_counted,  ///< Forgets a dead voter though the rest could not decide.
    silence_is_death,       ///< Forgets whoever does not answer, though nobody chose that.
    spare_is_not_awaited,   ///< Goes below the least number of voters without a spare.
    sync_is_not_awaited,    ///< Lets a learner vote that lacks blocks.
    living_one_goes_first,  ///< Takes a living voter out before its successor votes.
    return_is_not_noticed,  ///< Forgets a member that was said to be gone and is back.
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
