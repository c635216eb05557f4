// The one function that makes the world agree with the ledger: from what there is now to the next
// step. It remembers nothing, so whoever calls it may die, come twice or look late. Pure: no
// threads, clock or sockets.
#pragma once

#include <fleet/reconcile/observation.hpp>

#include <string>
#include <variant>

namespace otento::reconcile {

struct PutEntry {
    Entry entry{};
    friend bool operator==(const PutEntry&, const PutEntry&) = default;
};
struct RemoveEntry {
    std::string task{};
    friend bool operator==(const RemoveEntry&, const RemoveEntry&) = default;
};
struct AddTarget {
    std::string address{};
    friend bool operator==(const AddTarget&, const AddTarget&) = default;
};
struct RemoveTarget {
    std::string address{};
    friend bool operator==(const RemoveTarget&, const RemoveTarget&) = default;
};
/// Tells the leader that a member has ended. Who takes its place is the ledger's decision.
struct ReportFailed {
    uint64_t raft_id = 0;
    friend bool operator==(const ReportFailed&, const ReportFailed&) = default;
};
/// Nothing can be done before something else has happened: look again then.
struct Wait {
    uint32_t seconds = 1;
    friend bool operator==(const Wait&, const Wait&) = default;
};
/// All agree.
struct Done {
    friend bool operator==(const Done&, const Done&) = default;
};
using Action =
    std::variant<Done, Wait, PutEntry, RemoveEntry, AddTarget, RemoveTarget, ReportFailed>;

struct Step {
    Action action{};
    std::string why{};  ///< For people; what a history of the fleet is made of.
    friend bool operator==(const Step&, const Step&) = default;
};

/// What to do now. Every step can be taken twice, and by two at once.
[[nodiscard]] Step next_step(const Observation& observed);

}  // namespace otento::reconcile
