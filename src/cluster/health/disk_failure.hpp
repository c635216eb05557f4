// Detects a full or failing disk. The node waits until the disk accepts writes again, and then
// restarts.
#pragma once

#include <common/disk/disk.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::health {

/// Size of the temporary file that probe_disk() writes in each folder.
constexpr uint64_t PROBE_BYTES = 8 << 20;

/// Writes and removes a file of PROBE_BYTES in each folder. Returns the first error, or nothing if
/// all writes succeed.
[[nodiscard]] std::optional<disk::DiskError> probe_disk(disk::Disk& disk,
                                                        const std::vector<std::string>& folders);
/// Returns true if a disk error at startup may clear by itself: the disk is full or has an I/O
/// error. At startup, a missing folder or permission is a configuration mistake.
[[nodiscard]] bool is_transient(const std::optional<disk::DiskError>& error) noexcept;

/// Exponential backoff between restarts after disk failures. The first restart, and one after
/// RESET_AFTER_MS without a failure, is immediate.
class RestartBackoff {
  public:
    static constexpr uint64_t RESET_AFTER_MS = 300'000;

    /// Returns how long to wait before the next restart.
    /// @param now_ms  The current monotonic time.
    [[nodiscard]] uint64_t next_ms(uint64_t now_ms);

  private:
    uint64_t restarts_ = 0;
    uint64_t last_ms_ = 0;  // The monotonic time at which the last wait ends.
};

}  // namespace otento::health
