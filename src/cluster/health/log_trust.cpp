#include <cluster/health/log_trust.hpp>

#include <cluster/consensus/member.hpp>

#include <fmt/core.h>

namespace otento::health {
namespace {

/// Lists the members that this node waits for before a leader can be elected, such as "member 2
/// (10.0.0.2:30303) and member 3 (...)".
std::string name_awaited(const ordering::Status& status) {
    std::string out;
    for (const raft::NodeId id : status.awaited) {
        const raft::Member* member = status.configuration.find(id);
        const auto address = member == nullptr
                                 ? std::nullopt
                                 : std::optional(consensus::decode_member(member->address));
        out += out.empty() ? "" : " and ";
        out += address && *address
                   ? fmt::format("member {} ({}:{})", id, (*address)->host, (*address)->p2p_port)
                   : fmt::format("member {}", id);
    }
    return out;
}

/// Returns the command-line flag that declares the members this node waits for permanently failed,
/// such as "--members.failed 2,3".
std::string name_flag(const ordering::Status& status) {
    std::string out = "--members.failed ";
    for (const raft::NodeId id : status.awaited) {
        out += (out.back() == ' ' ? "" : ",") + std::to_string(id);
    }
    return out;
}

std::string describe_situation(ordering::Doubt doubt) {
    switch (doubt) {
        case ordering::Doubt::log_empty:
            return "the cluster's first leader election needs all members to be online";
        case ordering::Doubt::log_copied:
            return "this data directory is a copy and may lack Raft entries that the node has "
                   "acknowledged, so this node waits until the other members elect a leader "
                   "without it or all members are online";
        case ordering::Doubt::log_damaged:
            return "part of the raft log was lost, so this node waits until the other members "
                   "elect a leader without it or all members are online";
        case ordering::Doubt::none:
            break;
    }
    return "other members may have lost Raft entries that they acknowledged, so all members must "
           "be online to elect a leader";
}

}  // namespace

std::string describe_log_trust(const ordering::Status& status) {
    if (status.leadership.leader != 0) {
        switch (status.doubt) {
            case ordering::Doubt::none:
                return {};
            case ordering::Doubt::log_damaged:
                return "this node is repairing its raft log from the other members";
            case ordering::Doubt::log_copied:
            case ordering::Doubt::log_empty:
                return "catching up with the other members";
        }
    }
    if (status.awaited.empty()) {
        return status.doubt == ordering::Doubt::none ? "" : describe_situation(status.doubt);
    }
    return fmt::format(
        "{}; waiting for {}. To stop waiting for members that will never return, restart every "
        "node with "
        "{}",
        describe_situation(status.doubt), name_awaited(status), name_flag(status));
}

bool is_unverified(const ordering::Status& status) noexcept {
    return !status.failed.empty() ||
           (status.doubt != ordering::Doubt::none && status.leadership.leader == 0);
}

bool rejects_transactions(const ordering::Status& status) noexcept {
    // Initial members that reach each other elect a leader within the first election timeout.
    // Transactions accepted before then are acknowledged after the election.
    const bool bootstrapping = status.doubt == ordering::Doubt::log_empty && status.awaited.empty();
    return is_unverified(status) && !bootstrapping;
}

}  // namespace otento::health
