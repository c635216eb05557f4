// Why this node had better not lead: one place for all that can be wrong with it while it still
// runs. The raft thread looks here ten times a second and tells the engine, which hands over
// (raft/transfer.cpp).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace otento::health {

/// The words for what may be wrong, as metrics have them.
constexpr std::array<std::string_view, 5> INELIGIBILITY_REASONS = {"log", "disk", "state", "clock",
                                                                   "rules"};

/// What is seen of a node's parts at one moment. A healthy one leaves all as it is here.
struct HealthSignals {
    bool log_full = false;      ///< The raft log takes no entry for want of room.
    uint64_t outpaced_ms = 0;   ///< For how long a majority's disks have been done before ours.
    std::string state;          ///< Why the ledger writes nothing.
    uint64_t unapplied_ms = 0;  ///< For how long it has not got on, though entries wait.
    int64_t clock_ms = 0;       ///< Our clock is ahead of the members' by so much.
    bool rules_differ = false;  ///< A majority of the voters has other chain rules.
};

/// One owner, without a clock of its own.
class LeaderEligibility {
  public:
    static constexpr uint64_t OUTPACED_MS = 300;
    static constexpr uint64_t UNAPPLIED_MS = 3'000;
    /// So long without a symptom and it may lead again: leadership does not follow every hiccup.
    static constexpr uint64_t RECOVERY_MS = 5'000;

    /// @return  True if fit() has changed.
    [[nodiscard]] bool update(const HealthSignals& signals, uint64_t now_ms);

    [[nodiscard]] bool eligible() const noexcept { return reason_.empty(); }
    /// One of INELIGIBILITY_REASONS; empty: nothing speaks against leading.
    [[nodiscard]] std::string_view reason() const noexcept { return reason_; }
    /// The same in words for people.
    [[nodiscard]] const std::string& text() const noexcept { return text_; }

  private:
    std::string_view reason_;
    std::string text_;
    uint64_t last_ms_ = 0;  // When a symptom was seen.
};

}  // namespace otento::health
