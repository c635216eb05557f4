#include <fleet/cloud/diagnosis.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <map>

namespace otento::cloud {
namespace {

// These two limits equal the thresholds of the template's alarms.
constexpr uint64_t ARCHIVE_LAG_WARNING_S = 60;
constexpr uint64_t DISK_WARNING_PERCENT = 80;

/// A task together with its recent report.
struct Reporter {
    const reconcile::Task* task;
    const TaskReport* report;
};

size_t count_in(const std::vector<Reporter>& reporters, Phase phase) {
    return static_cast<size_t>(std::ranges::count_if(
        reporters, [phase](const Reporter& one) { return one.report->phase == phase; }));
}

std::vector<std::string> warnings_of(const std::vector<Reporter>& reporters) {
    std::vector<std::string> out;
    std::map<std::string, uint64_t> voters_by_zone;
    for (const auto& [task, report] : reporters) {
        if (report->archive_lag_s >= ARCHIVE_LAG_WARNING_S) {
            out.push_back(fmt::format(
                "The archive has lacked blocks of task {} for {} s. Read the task's log.", task->id,
                report->archive_lag_s));
        }
        if (report->disk_percent >= DISK_WARNING_PERCENT) {
            out.push_back(fmt::format("The disk of task {} is {} % full. Raise StorageGiB.",
                                      task->id, report->disk_percent));
        }
        for (const std::string& text : {report->problem, report->warning}) {
            if (!text.empty()) {
                out.push_back(fmt::format("Task {} reports: {}", task->id, text));
            }
        }
        const bool works = report->phase == Phase::in_sync && report->voter && report->voters >= 3;
        if (works && ++voters_by_zone[task->zone] == (report->voters + 1) / 2) {
            out.push_back(
                fmt::format("The loss of zone {} would end the majority. Give Subnets three zones.",
                            task->zone));
        }
    }
    const auto has_history = [](const Reporter& one) {
        return one.report->phase == Phase::in_sync && one.report->missing_blocks == 0;
    };
    if (count_in(reporters, Phase::in_sync) != 0 && std::ranges::none_of(reporters, has_history)) {
        out.emplace_back(
            "No task has all old blocks yet, so requests for old data can fail with error 4444. If "
            "the number of missing blocks does not fall, read the tasks' logs.");
    }
    return out;
}

Diagnosis diagnose_serving(const StackFacts& facts, const std::vector<Reporter>& reporters) {
    const size_t ready = count_in(reporters, Phase::in_sync);
    const auto voting = static_cast<uint64_t>(
        std::ranges::count_if(reporters, [](const Reporter& one) { return one.report->voter; }));
    const bool settled = std::ranges::all_of(reporters, [voting](const Reporter& one) {
        return !one.task->leaving && one.report->voters == voting;
    });
    if (settled && ready == facts.desired && ready == facts.tasks.size()) {
        return {.state = StackState::healthy,
                .summary = fmt::format("All {} nodes are in sync.", ready),
                .advice = "No action is needed."};
    }
    return {.state = StackState::degraded,
            .summary = fmt::format("The cluster works. {} of {} tasks are in sync, and the service "
                                   "should have {}.",
                                   ready, facts.tasks.size(), facts.desired),
            .advice =
                "Wait while ECS replaces tasks. If nothing changes, read the ECS service's "
                "events and the tasks' logs."};
}

Diagnosis diagnose_survivors(const StackFacts& facts, const std::vector<Reporter>& members) {
    const Reporter best = *std::ranges::max_element(members, {}, [](const Reporter& one) {
        // After a rejected recovery, another survivor may have the more recent Raft log.
        return std::tuple(one.report->head, one.report->problem.empty(), one.report->voter);
    });
    const auto voting = static_cast<uint64_t>(
        std::ranges::count_if(members, [](const Reporter& one) { return one.report->voter; }));
    if (2 * voting > best.report->voters) {
        return {.state = StackState::no_leader,
                .summary = fmt::format("{} of {} voters run, but they have no leader.", voting,
                                       best.report->voters),
                .advice =
                    "Check the security groups, the network ACLs and the tasks' logs. Do not "
                    "stop the tasks: they hold the chain, and nothing is lost."};
    }
    // Only `otento recover` can tell whether the Raft log has the blocks that the chain lacks.
    if (facts.archive && facts.archive->number >= best.report->head &&
        !best.report->problem.empty()) {
        Diagnosis out{
            .state = StackState::survivors_behind,
            .summary = fmt::format("The recovery failed. The archive has block {}, and the "
                                   "survivors have block {}.",
                                   facts.archive->number, best.report->head),
            .advice = "Stop the survivors and restore the archive."};
        for (const Reporter& member : members) {
            out.commands.push_back(fmt::format("aws ecs stop-task --cluster {} --task {}",
                                               facts.cluster, member.task->id));
        }
        out.commands.push_back(fmt::format("otento-fleet restore {} --wait", facts.name));
        return out;
    }
    return {
        .state = StackState::majority_lost,
        .summary = fmt::format("A majority is lost: {} of {} voters run. Task {} has block {}.",
                               voting, best.report->voters, best.task->id, best.report->head),
        .advice = "Continue from that task. Transactions that only the lost tasks had are lost.",
        .commands = {fmt::format("otento-fleet recover {} --wait", facts.name)},
        .survivor = best.task->id};
}

/// Returns true if a task has yet to finish the pending request.
bool is_request_open(const StackFacts& facts, const std::vector<Reporter>& reporters) {
    return facts.request && std::ranges::any_of(reporters, [&](const Reporter& one) {
               const OperatorRequest& request = *facts.request;
               const bool addressed =
                   request.survivor.empty()
                       ? one.report->raft_id == 0 && facts.archive == request.archive
                       : one.task->id == request.survivor;
               return addressed && one.report->request != request.id;
           });
}

Diagnosis diagnose_outage(const StackFacts& facts, const std::vector<Reporter>& reporters) {
    std::vector<Reporter> members;
    std::ranges::copy_if(reporters, std::back_inserter(members),
                         [](const Reporter& one) { return one.report->raft_id != 0; });
    // A task that was admitted but never knew a leader exits soon, unless it has unarchived blocks.
    const auto is_ending = [&facts](const Reporter& one) {
        return one.task->leaving || (one.report->voters == 0 && facts.archive &&
                                     facts.archive->number >= one.report->head);
    };
    const bool members_settled = count_in(members, Phase::no_leader) == members.size() &&
                                 std::ranges::none_of(members, is_ending);
    if (reporters.empty() || !members_settled || count_in(reporters, Phase::starting) != 0 ||
        (members.empty() && !facts.archive)) {
        return {.state = StackState::starting,
                .summary =
                    "No node is in sync yet. Tasks are starting, stopping or electing a "
                    "leader.",
                .advice =
                    "Wait. If nothing changes, read the ECS service's events and the tasks' "
                    "logs."};
    }
    const bool recovering = facts.request && !facts.request->survivor.empty();
    if ((members.empty() && count_in(reporters, Phase::restoring) != 0) ||
        (is_request_open(facts, reporters) && (members.empty() || recovering))) {
        return {.state = StackState::restoring,
                .summary = "The tasks are restoring or recovering the ledger.",
                .advice = "Wait. The tasks' logs show the progress."};
    }
    if (!members.empty()) {
        return diagnose_survivors(facts, members);
    }
    return {.state = StackState::all_lost,
            .summary = fmt::format("No member runs. The archive has the ledger up to block {}.",
                                   facts.archive.value_or(ArchiveHead{}).number),
            .advice = "Restore the archive. Transactions after that block are lost.",
            .commands = {fmt::format("otento-fleet restore {} --wait", facts.name)}};
}

}  // namespace

std::string_view to_string(StackState state) noexcept {
    constexpr std::array<std::string_view, 9> NAMES{
        "healthy",       "degraded",         "starting", "unknown",  "no-leader",
        "majority-lost", "survivors-behind", "all-lost", "restoring"};
    return NAMES[static_cast<size_t>(state)];
}

Diagnosis diagnose(const StackFacts& facts) {
    std::vector<Reporter> reporters;
    std::string silent;
    for (const ReportedTask& one : facts.tasks) {
        if (one.report) {
            reporters.push_back({.task = &one.task, .report = &*one.report});
        } else {
            silent = one.task.id;
        }
    }
    Diagnosis out;
    if (count_in(reporters, Phase::in_sync) != 0) {
        out = diagnose_serving(facts, reporters);
    } else if (!silent.empty()) {
        // The silent task may be a member, so neither a restore nor a recovery is safe.
        out = {.state = StackState::unknown,
               .summary = fmt::format("Task {} has no recent report.", silent),
               .advice =
                   "Wait if the task is new. Otherwise check that it can reach S3 and that "
                   "its image is of this release. Stop it only if its zone is lost."};
    } else {
        out = diagnose_outage(facts, reporters);
    }
    out.warnings = warnings_of(reporters);
    return out;
}

}  // namespace otento::cloud
