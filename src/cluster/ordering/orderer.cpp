#include <cluster/ordering/orderer.hpp>

namespace otento::ordering {

std::string_view to_string(Doubt doubt) noexcept {
    switch (doubt) {
        case Doubt::none:
            return "none";
        case Doubt::log_damaged:
            return "part of the raft log was lost";
        case Doubt::log_copied:
            return "the data directory is a copy, which may lack entries that this node has "
                   "acknowledged";
        case Doubt::log_empty:
            return "the raft log is empty, so it may lack entries that this node has acknowledged";
    }
    return "unknown";
}

std::string_view to_string(ProposeError error) noexcept {
    switch (error) {
        case ProposeError::not_leader:
            return "not the leader";
        case ProposeError::busy:
            return "busy";
        case ProposeError::stopped:
            return "stopped";
    }
    return "unknown";
}

}  // namespace otento::ordering
