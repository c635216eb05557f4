// Decides what state a stack is in, and what its operator should do next.
#pragma once

#include <fleet/cloud/control.hpp>
#include <fleet/reconcile/observation.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::cloud {

/// A report that is older than this many seconds is ignored. Tasks report once a minute.
inline constexpr uint64_t REPORT_AGE_MAX_S = 200;

struct ReportedTask {
    reconcile::Task task{};
    std::optional<TaskReport> report{};  ///< Absent if the task has no recent report.
};

struct StackFacts {
    std::string name{};
    std::string cluster{};              ///< Name of the ECS cluster.
    uint32_t desired = 0;               ///< Number of tasks that the service should run.
    std::vector<ReportedTask> tasks{};  ///< The tasks that have not ended.
    std::optional<ArchiveHead> archive{};
    std::optional<OperatorRequest> request{};
};

enum class StackState : uint8_t {
    healthy,           ///< Every task serves clients.
    degraded,          ///< The cluster works, but tasks are missing, joining or leaving.
    starting,          ///< No node serves, and the tasks are still starting, stopping or electing.
    unknown,           ///< No node is known to serve, and a task does not report.
    no_leader,         ///< A majority of the voters runs, but has no leader.
    majority_lost,     ///< Members survive, but they are a minority.
    survivors_behind,  ///< A recovery has failed, and the archive has all of the survivors' blocks.
    all_lost,          ///< No member runs, and the archive has the ledger.
    restoring,         ///< The tasks are carrying out a restore or recovery.
};
/// Returns the state's name in the output of `otento-fleet explain`, such as "all-lost".
[[nodiscard]] std::string_view to_string(StackState state) noexcept;

struct Diagnosis {
    StackState state = StackState::starting;
    std::string summary{};
    std::string advice{};
    std::vector<std::string> commands{};  ///< The shell commands that carry out the advice.
    std::string survivor{};  ///< With majority_lost, the task that has the most blocks.
    std::vector<std::string> warnings{};
};

[[nodiscard]] Diagnosis diagnose(const StackFacts& facts);

}  // namespace otento::cloud
