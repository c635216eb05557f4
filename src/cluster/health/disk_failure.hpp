// Disks that fail or are full, and what a node does about it: it waits until they take something
// again, and is started anew.
#pragma once

#include <cluster/storage/disk.hpp>
#include <ledger/config/options.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::health {

/// What a file in each of the folders is tried with.
constexpr uint64_t PROBE_BYTES = 8 << 20;

/// Why one of the folders takes no file of PROBE_BYTES just now; empty: they all do.
[[nodiscard]] std::optional<storage::DiskError> probe_disk(storage::Disk& disk,
                                                           const std::vector<std::string>& folders);
/// The same of all folders that a node with these options writes to.
[[nodiscard]] std::optional<storage::DiskError> probe_disk(const config::NodeOptions& options);

/// Whether it may pass by itself where a node has not run yet. A missing permission or folder is a
/// slip then; under a node that runs it is a disk that was taken away or made read-only.
[[nodiscard]] bool is_transient(const std::optional<storage::DiskError>& error) noexcept;

/// How long to wait before a node is started anew after trouble: not at all after a long good run,
/// else longer each time.
class RestartBackoff {
  public:
    static constexpr uint64_t FIRST_MS = 1'000;
    static constexpr uint64_t LONGEST_MS = 30'000;
    static constexpr uint64_t RESET_AFTER_MS = 300'000;

    /// @param now_ms  Monotonic.
    [[nodiscard]] uint64_t next_ms(uint64_t now_ms);

  private:
    bool first_ = true;
    uint64_t pause_ms_ = 0;
    uint64_t last_ms_ = 0;  // When the last pause was to end.
};

}  // namespace otento::health
