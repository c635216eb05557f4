// Which threads come first where a machine has more to do than it can.
#pragma once

#include <cstdint>

namespace otento {

/// For the threads that carry heartbeats, which are short and must be in time: this one runs before
/// all ordinary threads of the machine (SCHED_RR). Takes root, CAP_SYS_NICE or a limit `rtprio`
/// above 0; false without it, and the thread takes its turn like any other.
bool raise_thread_priority() noexcept;

/// For threads that do better with more work at a time: this one keeps its share of the machine,
/// but does not interrupt whoever wakes it (SCHED_BATCH). A free core runs it at once.
void batch_thread_wakeups() noexcept;

/// The same for a thread that should be prompt as a rule: only while a thousand things a second
/// come. Used by that thread alone; a class that the operator has given it is left as it is.
class WakeupModeration {
  public:
    /// @param things  That have come since the last call.
    void note(uint64_t things, uint64_t monotonic_ms) noexcept;

  private:
    uint64_t since_ms_ = 0;
    uint64_t things_ = 0;
    bool batches_ = false;
};

/// For threads that can wait: whoever else uses the machine comes before this one from now on.
void step_back() noexcept;

}  // namespace otento
