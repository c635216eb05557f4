// Limits how often `otento archive` reports its status.
#pragma once

#include <tools/archiver/archiver.hpp>

#include <optional>
#include <string>

namespace otento::archiver {

/// The outputs on which a status should appear.
struct StatusOutputs {
    bool json = false;
    bool log = false;
};

/// Decides which statuses are reported. A change of state is reported at once. Progress appears in
/// JSON after every write, and in the log every 2 s while copying and every 60 s otherwise. Nothing
/// is reported while the chain is idle.
class StatusFilter {
  public:
    /// Returns where to report a status. Call it after every step, with the monotonic time.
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
