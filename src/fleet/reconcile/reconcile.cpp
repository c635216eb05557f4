#include <fleet/reconcile/reconcile.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::reconcile {
namespace {

constexpr uint32_t SOON_S = 1;
constexpr uint32_t LATER_S = 5;

/// Derives the next reconciliation step from one observation.
class Planner {
  public:
    explicit Planner(const Observation& observed) : observed_(observed) {
        for (const Task& task : *observed.tasks) {
            if (!task.ended) {
                claim(task);
            }
        }
    }

    [[nodiscard]] Step next() {
        // Do first what clients would notice: remove bad targets, then add good ones.
        if (auto step = remove_targets()) {
            return *std::move(step);
        }
        if (auto step = add_targets()) {
            return *std::move(step);
        }
        if (auto step = report_ended_members()) {
            return *std::move(step);
        }
        if (auto step = write_registry()) {
            return *std::move(step);
        }
        return waits_.value_or(Step{Done{},
                                    "no change needed: the running nodes match the cluster's "
                                    "members, the node registry and the load balancer's targets"});
    }

  private:
    using Found = std::optional<Step>;

    void claim(const Task& task) {
        const auto same = std::ranges::find(live_tasks_, task.p2p_address, &Task::p2p_address);
        if (same == live_tasks_.end()) {
            live_tasks_.push_back(task);
        } else if (same->started_ms < task.started_ms) {
            *same = task;
        }
    }

    /// Returns the member that runs in `task`, or null if it has not joined or the membership is
    /// unknown. If two members have the task's address, returns the newer one.
    [[nodiscard]] const Member* member_of(const Task& task) const {
        const Member* found = nullptr;
        for (const Member& member : members()) {
            if (member.p2p_address == task.p2p_address && !member.failed &&
                (found == nullptr || found->raft_id < member.raft_id)) {
                found = &member;
            }
        }
        return found;
    }
    [[nodiscard]] const std::vector<Member>& members() const {
        static const std::vector<Member> NONE;
        return observed_.members ? *observed_.members : NONE;
    }
    [[nodiscard]] bool is_live(const std::string& task) const {
        return std::ranges::find(live_tasks_, task, &Task::id) != live_tasks_.end();
    }
    /// Returns true if a live task has the p2p address of this member. The member may then still be
    /// running, so it must not be reported as failed.
    [[nodiscard]] bool claimed(uint64_t raft_id) const {
        return std::ranges::any_of(live_tasks_, [&](const Task& task) {
            const Member* member = member_of(task);
            return member != nullptr && member->raft_id == raft_id;
        });
    }

    void wait(uint32_t seconds, std::string why) {
        if (!waits_ || std::get<Wait>(waits_->action).seconds > seconds) {
            waits_ = Step{Wait{seconds}, std::move(why)};
        }
    }

    [[nodiscard]] Found remove_targets() {
        for (const Target& target : observed_.balancer.value_or(std::vector<Target>{})) {
            const std::string why = removal_reason(target);
            if (why.empty()) {
                continue;
            }
            if (target.state != Target::State::leaving) {
                return Step{RemoveTarget{target.address}, why};
            }
            wait(SOON_S, fmt::format("the load balancer is draining the last requests of {}",
                                     target.address));
        }
        return std::nullopt;
    }
    /// Returns why `target` must be removed from the load balancer, or an empty string if it may
    /// stay.
    [[nodiscard]] std::string removal_reason(const Target& target) {
        const auto task = std::ranges::find(live_tasks_, target.address, &Task::address);
        if (task == live_tasks_.end()) {
            return fmt::format("removing {} from the load balancer: no node runs there",
                               target.address);
        }
        if (task->leaving) {
            return fmt::format("removing {} from the load balancer: it is stopping or not running",
                               task->id);
        }
        if (!observed_.members || serving(*task)) {
            return {};
        }
        if (member_of(*task) == nullptr) {
            return fmt::format("removing {} from the load balancer: it is not a cluster member",
                               task->id);
        }
        // No node is in sync during a leader change. A removed target may take minutes to return,
        // so remove it only if the load balancer's own health checks fail too.
        if (target.state == Target::State::serving) {
            wait(SOON_S,
                 fmt::format("{} is not in sync, possibly because of a leader change", task->id));
            return {};
        }
        return fmt::format("removing {} from the load balancer: it is not in sync", task->id);
    }

    [[nodiscard]] Found add_targets() {
        for (const Task& task : live_tasks_) {
            if (!serving(task)) {
                wait(LATER_S, fmt::format("{} is not serving clients", task.id));
                continue;
            }
            if (!observed_.balancer) {
                continue;
            }
            const auto target =
                std::ranges::find(*observed_.balancer, task.address, &Target::address);
            if (target == observed_.balancer->end()) {
                return Step{AddTarget{task.address},
                            fmt::format("adding {} to the load balancer: it is in sync", task.id)};
            }
            if (target->state != Target::State::serving) {
                wait(SOON_S, fmt::format("{} has not passed the load balancer's health check yet",
                                         task.id));
            }
        }
        return std::nullopt;
    }
    [[nodiscard]] bool serving(const Task& task) const {
        const Member* member = member_of(task);
        return !task.leaving && member != nullptr && member->serving;
    }

    /// Returns a step that reports a member as permanently failed, if the registry or the task list
    /// shows that its task has ended.
    [[nodiscard]] Found report_ended_members() {
        if (!observed_.members) {
            wait(LATER_S,
                 "waiting for the cluster's member list: no node can report it at the moment");
            return std::nullopt;
        }
        for (const Member& member : members()) {
            if (member.failed) {
                wait(LATER_S, fmt::format("member {} has failed permanently and stays in the "
                                          "cluster until a replacement can vote",
                                          member.raft_id));
                continue;
            }
            const std::string task = ended_task_of(member);
            if (!task.empty() && !claimed(member.raft_id)) {
                return Step{ReportFailed{member.raft_id},
                            fmt::format("the task {} has ended, so the fleet reports its node "
                                        "(Raft ID {}) to the cluster as permanently failed",
                                        task, member.raft_id)};
            }
        }
        return std::nullopt;
    }
    /// Returns the ID of the ended task that ran `member`, or an empty string if none is known.
    [[nodiscard]] std::string ended_task_of(const Member& member) const {
        for (const Entry& entry : observed_.registry.value_or(std::vector<Entry>{})) {
            if (entry.raft_id == member.raft_id && !is_live(entry.task)) {
                return entry.task;
            }
        }
        for (const Task& task : *observed_.tasks) {
            if (task.ended && task.p2p_address == member.p2p_address) {
                return task.id;
            }
        }
        return {};
    }

    [[nodiscard]] Found write_registry() {
        if (!observed_.registry) {
            return std::nullopt;
        }
        for (const Task& task : live_tasks_) {
            const auto known = std::ranges::find(*observed_.registry, task.id, &Entry::task);
            const bool is_known = known != observed_.registry->end();
            // A cluster may admit a node and end before that node learns of it. The entry would
            // then name a surviving member for ever, and prevent a restore.
            if (is_known && !observed_.members && !task.unjoined) {
                continue;
            }
            const Member* member = member_of(task);
            const Entry wanted{.task = task.id,
                               .p2p_address = task.p2p_address,
                               .raft_id = member == nullptr ? 0 : member->raft_id,
                               .key = member == nullptr ? "" : member->key,
                               .voter = member != nullptr && member->voter};
            if (!is_known || *known != wanted) {
                return Step{
                    PutEntry{wanted},
                    is_known ? fmt::format("updating the task {} in the node registry: its address "
                                           "or membership has changed",
                                           task.id)
                             : fmt::format("adding the task {} to the node registry", task.id)};
            }
        }
        for (const Entry& entry : *observed_.registry) {
            if (!is_live(entry.task) && !must_keep(entry)) {
                return Step{RemoveEntry{entry.task},
                            fmt::format("removing {} from the node registry: this task has ended "
                                        "and is not a cluster member",
                                        entry.task)};
            }
        }
        return std::nullopt;
    }

    /// Returns true if the registry entry of an ended task must be kept, because it shows which
    /// cluster member the task ran. Other stale entries must be deleted, because a new cluster
    /// bootstraps only when all nodes in the registry are reachable.
    [[nodiscard]] bool must_keep(const Entry& entry) const {
        if (entry.raft_id == 0) {
            return false;
        }
        if (observed_.members) {
            return !claimed(entry.raft_id) &&
                   std::ranges::find(members(), entry.raft_id, &Member::raft_id) != members().end();
        }
        // A task that the task list no longer names has ended: ECS forgets it after an hour.
        const auto is_live_member = [&](const Entry& other) {
            return other.raft_id != 0 && is_live(other.task);
        };
        return std::ranges::any_of(*observed_.registry, is_live_member);
    }

    const Observation& observed_;
    std::vector<Task> live_tasks_;
    std::optional<Step> waits_;
};

}  // namespace

Step next_step(const Observation& observed) {
    if (!observed.tasks) {
        return {Wait{LATER_S},
                "waiting for the list of running nodes, which the fleet could not read"};
    }
    return Planner(observed).next();
}

}  // namespace otento::reconcile
