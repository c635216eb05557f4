// Names of the enumerations, for logs and operators.
#include <cluster/raft/raft.hpp>

namespace otento::raft {

std::string_view to_string(Role role) noexcept {
    switch (role) {
        case Role::follower:
            return "follower";
        case Role::pre_candidate:
            return "pre_candidate";
        case Role::candidate:
            return "candidate";
        case Role::leader:
            return "leader";
        case Role::learner:
            return "learner";
    }
    return "unknown";
}

std::string_view to_string(StepError error) noexcept {
    switch (error) {
        case StepError::not_leader:
            return "not the leader";
        case StepError::transferring:
            return "leadership is being transferred";
        case StepError::busy:
            return "the leader accepts no proposals for now because too many log entries are "
                   "uncommitted";
        case StepError::change_in_progress:
            return "another membership change is in progress; try again when it is committed";
        case StepError::bad_change:
            return "the membership change violates the Raft rules and is not allowed";
        case StepError::unknown_member:
            return "not a voter";
        case StepError::malformed_message:
            return "malformed message";
        case StepError::other_history:
            return "the leader's log conflicts with entries that this node has committed";
    }
    return "unknown";
}

}  // namespace otento::raft
