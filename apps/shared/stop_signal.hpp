// Commands that run for long and end in order when they are asked to.
#pragma once

#include <cstdint>

namespace otento::apps {

/// From now on SIGINT and SIGTERM set stop_wanted() and end what waits.
void listen_to_stop_signals();
[[nodiscard]] bool stop_wanted() noexcept;
/// False: a signal has ended it.
bool pause_ms(uint32_t ms);

}  // namespace otento::apps
