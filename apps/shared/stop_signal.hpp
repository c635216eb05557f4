// Lets long-running commands stop cleanly on SIGINT or SIGTERM.
#pragma once

#include <cstdint>

namespace otento::apps {

/// Installs handlers so that SIGINT and SIGTERM make stop_wanted() return true and interrupt
/// pause_ms(). Also ignores SIGPIPE.
void listen_to_stop_signals();
/// Returns true once the process has received SIGINT or SIGTERM.
[[nodiscard]] bool stop_wanted() noexcept;
/// Sleeps for `ms` milliseconds. Returns false if a stop signal arrived before or during the sleep.
bool pause_ms(uint32_t ms);

}  // namespace otento::apps
