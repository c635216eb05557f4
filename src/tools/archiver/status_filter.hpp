// Limits how often `otento archive` reports its status.
#pragma once

#include <tools/archiver/archiver.hpp>

#include <optional>
#include <string>

namespace otento::archiver {

/// Whether an archiver status should be written to the log, and whether to the JSON output.
struct StatusOutputs {
    bool json = false;
    bool log = false;
};

/// Decides which statuses are reported. A change of state is reported at once. Progress appears in
/// JSON after every write, and in the log every 2 s while copying and every 60 s otherwise. Nothing
/// is reported while the chain is idle.
class StatusFilter {
  public:
    /// Returns whether the archiver's status should be logged or printed as JSON now. Call it after
    /// every step of the archiver, with the monotonic time.
    [[nodiscard]] StatusOutputs update(const Status& status, uint64_t now_ns);

  private:
    std::optional<State> state_;
    std::optional<ErrorCode> code_;
    std::optional<uint64_t> number_;
    bool was_ahead_ = false;
    std::string logged_text_;
    uint64_t logged_ns_ = 0;
};

}  // namespace otento::archiver
