// The log's line on new blocks: a node that works is seen to work, and an idle one is silent.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace otento::runtime {

class HeadReport {
  public:
    static constexpr uint64_t INTERVAL_MS = 5'000;

    /// What to say just now, if anything: the first block after a pause at once, those that follow
    /// together.
    /// @param transactions  Applied since the start.
    [[nodiscard]] std::optional<std::string> update(uint64_t head, uint64_t transactions,
                                                    uint64_t now_ms);

  private:
    std::optional<uint64_t> head_;  ///< Told, or there from the start.
    uint64_t transactions_ = 0;
    uint64_t reported_ms_ = 0;
};

}  // namespace otento::runtime
