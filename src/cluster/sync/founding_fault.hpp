// Deliberate faults of the founding, to prove that its simulation would notice them: as
// raft/mutation.hpp has them.
#pragma once

#include <cstdint>

namespace otento::sync {

enum class FoundingFault : uint8_t {
    none,
    majority_is_enough,       ///< Founds without the answer of everybody.
    promise_is_forgotten,     ///< Goes on with its own round after a promise to another.
    ledger_is_hidden,         ///< Takes part in a founding though it has founders.
    late_answer_is_believed,  ///< Takes founders that it asked for before it promised something
                              ///< else.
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
