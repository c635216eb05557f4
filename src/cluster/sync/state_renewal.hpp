// Replaces the damaged database of a running member. The state is fetched from another member in
// the background, while the node keeps voting and serves what it can still read. The node must
// restart once the new state is verified.
#pragma once

#include <cluster/sync/joiner.hpp>

namespace otento::sync {

class StateRenewal {
  public:
    /// Starts fetching the state.
    /// @param options   Join options for a node that is a member and has no usable state.
    /// @param yield     Called every second to give up leadership, because the node may be unable
    ///     to mint.
    /// @param finished  Called once: with an empty string if the state is ready, or else with an
    ///     error.
    StateRenewal(JoinOptions options, std::function<void()> yield,
                 std::function<void(std::string)> finished);
    StateRenewal(const StateRenewal&) = delete;
    StateRenewal& operator=(const StateRenewal&) = delete;
    ~StateRenewal();

    /// Returns a status message about the progress of the download. Any thread may call it.
    [[nodiscard]] std::string progress() const { return joiner_.progress(); }

  private:
    void run();

    const std::function<void()> yield_;
    Joiner joiner_;
    Inbox<bool> wake_{1};  // Closed to stop the thread.
    std::thread thread_;
};

}  // namespace otento::sync
