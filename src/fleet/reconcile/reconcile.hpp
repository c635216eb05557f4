// The reconciler, which keeps the registry, the load balancer and the cluster's membership
// consistent with the running tasks. It is a pure function from an observation to the next step, so
// its caller may crash, run twice or act on an old observation.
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
/// An action that reports a member as permanently failed. The cluster chooses its replacement.
struct ReportFailed {
    uint64_t raft_id = 0;
    friend bool operator==(const ReportFailed&, const ReportFailed&) = default;
};
/// The reconciler's decision that no change is possible yet. The caller should observe the fleet
/// again after `seconds`.
struct Wait {
    uint32_t seconds = 1;
    friend bool operator==(const Wait&, const Wait&) = default;
};
/// The reconciler's decision that no change is needed, because the tasks, cluster members, registry
/// and load balancer are consistent.
struct Done {
    friend bool operator==(const Done&, const Done&) = default;
};
using Action =
    std::variant<Done, Wait, PutEntry, RemoveEntry, AddTarget, RemoveTarget, ReportFailed>;

struct Step {
    Action action{};
    /// Reason for the fleet's action, which users see in the fleet's event history.
    std::string why{};
    friend bool operator==(const Step&, const Step&) = default;
};

/// Returns the next step that makes the fleet consistent. Every step is safe to apply twice, and
/// safe for two reconcilers to apply at the same time.
[[nodiscard]] Step next_step(const Observation& observed);

}  // namespace otento::reconcile
