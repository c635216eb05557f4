// For a member whose database is damaged while it is in service: fetches the state from another
// member beside all that it does. It goes on voting, and serves what it can read; once the state is
// here, proven, the node has to start again.
#pragma once

#include <cluster/sync/joiner.hpp>

namespace otento::sync {

class StateRenewal {
  public:
    /// @param options   Of a joiner that belongs to the cluster and has no state.
    /// @param yield     Called every second: a node that may not be able to mint should not lead.
    /// @param finished  As Joiner's.
    StateRenewal(JoinOptions options, std::function<void()> yield,
                 std::function<void(std::string)> finished);
    StateRenewal(const StateRenewal&) = delete;
    StateRenewal& operator=(const StateRenewal&) = delete;
    ~StateRenewal();

    /// How far it is, in words; from any thread.
    [[nodiscard]] std::string progress() const { return joiner_.progress(); }

  private:
    void run();

    const std::function<void()> yield_;
    Joiner joiner_;
    Inbox<bool> wake_{1};  // Closed to stop.
    std::thread thread_;
};

}  // namespace otento::sync
