// Builds the periodic log line about new blocks. An idle node logs nothing.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace otento::runtime {

class HeadReport {
  public:
    static constexpr uint64_t INTERVAL_MS = 5'000;

    /// Returns a log line about the blocks since the last line, or nothing. The first block after
    /// an idle period is reported immediately, and later ones once per INTERVAL_MS.
    /// @param transactions  The number of transactions applied since the node started.
    [[nodiscard]] std::optional<std::string> update(uint64_t head, uint64_t transactions,
                                                    uint64_t now_ms);

  private:
    /// The head block number in the last progress log line, or the head at startup before the first
    /// line.
    std::optional<uint64_t> head_;
    uint64_t transactions_ = 0;
    uint64_t reported_ms_ = 0;
};

}  // namespace otento::runtime
