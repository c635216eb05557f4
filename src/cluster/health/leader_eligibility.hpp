// Decides whether this node is healthy enough to be the leader. The orderer's thread updates it ten
// times a second, and an ineligible leader transfers its leadership (raft/transfer.cpp).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace otento::health {

/// The reasons for which a node can be ineligible to lead, as the `reason` label of the metric
/// otento_leader_ineligible shows them.
constexpr std::array<std::string_view, 5> INELIGIBILITY_REASONS = {"log", "disk", "state", "clock",
                                                                   "rules"};

/// Measurements of a node's health at one moment. The default values describe a healthy node.
struct HealthSignals {
    bool log_full = false;  ///< The disk has no space for Raft log entries.
    /// How long a majority of the members has been syncing entries faster than this node.
    uint64_t outpaced_ms = 0;
    std::string state;  ///< Why the node cannot apply blocks; empty if it can.
    /// How long committed entries have waited without any being applied.
    uint64_t unapplied_ms = 0;
    /// How far the local clock is ahead of the agreed time (negative: behind); 0 if it is within
    /// tolerance.
    int64_t clock_ms = 0;
    /// True if a majority of the voters has chain rules that differ from this node's.
    bool rules_differ = false;
};

/// Tracks whether this node may be the leader. Not thread-safe. The caller supplies the time.
class LeaderEligibility {
  public:
    static constexpr uint64_t OUTPACED_MS = 300;
    static constexpr uint64_t UNAPPLIED_MS = 3'000;
    /// How long a node must be healthy before it may lead again. This keeps brief faults from
    /// moving leadership back and forth.
    static constexpr uint64_t RECOVERY_MS = 5'000;

    /// Evaluates the health signals, and returns true if eligible() has changed.
    [[nodiscard]] bool update(const HealthSignals& signals, uint64_t now_ms);

    [[nodiscard]] bool eligible() const noexcept { return reason_.empty(); }
    /// Returns why the node may not lead, as one of INELIGIBILITY_REASONS, or an empty string if it
    /// may.
    [[nodiscard]] std::string_view reason() const noexcept { return reason_; }
    /// Returns a sentence for operators that says why the node may not lead, or an empty string.
    [[nodiscard]] const std::string& text() const noexcept { return text_; }

  private:
    std::string_view reason_;
    std::string text_;
    uint64_t last_ms_ = 0;  // The monotonic time of the last unhealthy reading.
};

}  // namespace otento::health
