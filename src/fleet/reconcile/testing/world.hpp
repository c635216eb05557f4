// A model of a three-node fleet for exhaustive tests. Nodes end and are replaced, and the cluster,
// registry and load balancer react with a delay. Two reconcilers may act on stale observations.
// States are comparable, so a test can visit each one once.
#pragma once

#include <fleet/reconcile/reconcile.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace otento::reconcile::testing {

class World {
  public:
    World() {
        for (uint16_t port = 1; port <= 3; ++port) {
            nodes_.push_back({.task = port, .port = port, .raft_id = port, .synced = true});
            members_.push_back({.raft_id = port, .port = port, .voter = true});
            registry_.push_back({.task = fmt::format("t{}", port),
                                 .p2p_address = {.host = "h", .port = port},
                                 .raft_id = port,
                                 .voter = true});
            balancer_.push_back(
                {.address = fmt::format("h:{}", port), .state = Target::State::serving});
        }
    }

    static constexpr size_t MOVES = 8;
    /// Applies event number `which` (below MOVES): a node ends or is replaced, time passes, or a
    /// reconciler observes or acts.
    void move(size_t which) {
        switch (which) {
            case 0:
            case 1:
            case 2:
                end_or_replace(which);
                return;
            case 3:
                pass_time();
                return;
            case 4:
            case 5:
                held_[which - 4] = next_step(observe()).action;
                return;
            default:  // A reconciler applies its planned action: late, twice, or never.
                act(held_[which - 6]);
        }
    }

    /// Runs one reconciler without further faults. Returns an empty string if the fleet converges,
    /// or else a description of the problem.
    [[nodiscard]] std::string settle() {
        for (size_t port = 0; port < 3; ++port) {
            if (!nodes_[port].is_live) {
                end_or_replace(port);
            }
        }
        Step step;
        for (int i = 0; i < 200 && problem_.empty(); ++i) {
            step = next_step(observe());
            if (std::holds_alternative<Done>(step.action)) {
                return converged()
                           ? ""
                           : "the reconciler reports Done for an inconsistent fleet: " + key();
            }
            std::holds_alternative<Wait>(step.action) ? pass_time() : act(step.action);
        }
        return problem_.empty()
                   ? fmt::format("the fleet does not converge: {}; {}", step.why, key())
                   : problem_;
    }

    [[nodiscard]] const std::string& problem() const noexcept { return problem_; }

    /// Returns a string that identifies the model's state: equal states have equal keys.
    [[nodiscard]] std::string key() const {
        std::string out;
        for (const Node& node : nodes_) {
            out += fmt::format("n{}@{}:{}{}{} ", node.task, node.port, node.raft_id,
                               node.is_live ? '+' : '-', node.synced ? 's' : ' ');
        }
        for (const Known& member : members_) {
            out += fmt::format("m{}@{}{}{} ", member.raft_id, member.port, member.voter ? 'v' : ' ',
                               member.failed ? 'g' : ' ');
        }
        for (const Entry& entry : registry_) {
            out += fmt::format("e{}={}{} ", entry.task, entry.raft_id, entry.voter ? 'v' : ' ');
        }
        for (const Target& target : balancer_) {
            out += fmt::format("b{}{} ", target.address, static_cast<int>(target.state));
        }
        return out + text(held_[0]) + text(held_[1]);
    }

  private:
    struct Node {
        uint64_t task = 0;
        uint16_t port = 0;
        uint64_t raft_id = 0;  ///< 0 means that the node has not joined yet.
        bool synced = false;
        bool is_live = true;
    };
    struct Known {
        uint64_t raft_id = 0;
        uint16_t port = 0;
        bool voter = false;
        bool failed = false;
    };

    /// Ends the node if it is live, and otherwise replaces it. The replacement reuses the old
    /// address, except for the third node.
    void end_or_replace(size_t which) {
        Node& node = nodes_[which];
        if (node.is_live) {
            node.is_live = false;
            ended_.push_back(node);
        } else {
            const int apart = which == 2 ? 10 : 0;
            node = {.task = ++last_task_, .port = static_cast<uint16_t>(node.port + apart)};
        }
    }

    [[nodiscard]] const Node* node_of(uint64_t raft_id) const {
        const auto found = std::ranges::find_if(
            nodes_, [&](const Node& node) { return node.is_live && node.raft_id == raft_id; });
        return found == nodes_.end() ? nullptr : &*found;
    }

    /// Advances the cluster and the load balancer by one step each.
    void pass_time() {
        // ECS lists ended tasks for an hour, which is longer than it takes to register them.
        std::erase_if(ended_, [&](const Node& node) {
            return std::ranges::any_of(registry_, [&](const Entry& entry) {
                return entry.task == fmt::format("t{}", node.task) && entry.raft_id == node.raft_id;
            });
        });
        for (Node& node : nodes_) {
            if (!node.is_live) {
                continue;
            }
            node.synced = node.raft_id != 0;
            if (node.raft_id == 0) {
                for (Known& member : members_) {
                    member.failed = member.failed || member.port == node.port;
                }
                node.raft_id = ++last_raft_id_;
                members_.push_back({.raft_id = node.raft_id, .port = node.port});
            }
        }
        const auto failed = std::ranges::find(members_, true, &Known::failed);
        const auto spare = std::ranges::find_if(members_, [&](const Known& member) {
            const Node* node = node_of(member.raft_id);
            return !member.voter && !member.failed && node != nullptr && node->synced;
        });
        if (failed != members_.end() && (!failed->voter || spare != members_.end())) {
            if (failed->voter) {
                spare->voter = true;
            }
            members_.erase(failed);
        }
        for (Target& target : balancer_) {
            if (target.state != Target::State::leaving) {
                const bool healthy = std::ranges::any_of(nodes_, [&](const Node& node) {
                    return node.is_live && node.synced &&
                           target.address == fmt::format("h:{}", node.port);
                });
                target.state = healthy ? Target::State::serving : Target::State::starting;
            }
        }
        std::erase_if(balancer_,
                      [](const Target& target) { return target.state == Target::State::leaving; });
    }

    [[nodiscard]] Observation observe() const {
        Observation out{.tasks = std::vector<Task>{},
                        .members = std::vector<Member>{},
                        .registry = registry_,
                        .balancer = balancer_};
        const auto add = [&](const Node& node, bool ended) {
            out.tasks->push_back({.id = fmt::format("t{}", node.task),
                                  .p2p_address = {.host = "h", .port = node.port},
                                  .address = fmt::format("h:{}", node.port),
                                  .started_ms = node.task,
                                  .ended = ended});
        };
        for (const Node& node : nodes_) {
            if (node.is_live) {
                add(node, false);
            }
        }
        for (const Node& node : ended_) {
            add(node, true);
        }
        for (const Known& member : members_) {
            const Node* node = node_of(member.raft_id);
            out.members->push_back({.raft_id = member.raft_id,
                                    .p2p_address = {.host = "h", .port = member.port},
                                    .voter = member.voter,
                                    .serving = node != nullptr && node->synced,
                                    .failed = member.failed});
        }
        return out;
    }

    void act(const Action& action) {
        if (const auto* put = std::get_if<PutEntry>(&action)) {
            std::erase_if(registry_,
                          [&](const Entry& entry) { return entry.task == put->entry.task; });
            registry_.push_back(put->entry);
            std::ranges::sort(registry_, {}, &Entry::task);
        } else if (const auto* out = std::get_if<RemoveEntry>(&action)) {
            std::erase_if(registry_, [&](const Entry& entry) { return entry.task == out->task; });
        } else if (const auto* add = std::get_if<AddTarget>(&action)) {
            std::erase_if(balancer_,
                          [&](const Target& target) { return target.address == add->address; });
            balancer_.push_back({.address = add->address});
            std::ranges::sort(balancer_, {}, &Target::address);
        } else if (const auto* take = std::get_if<RemoveTarget>(&action)) {
            const auto found = std::ranges::find(balancer_, take->address, &Target::address);
            if (found != balancer_.end()) {
                found->state = Target::State::leaving;
            }
        } else if (const auto* report = std::get_if<ReportFailed>(&action)) {
            if (node_of(report->raft_id) != nullptr) {
                problem_ =
                    fmt::format("member {} is running but was reported as failed", report->raft_id);
            }
            for (Known& member : members_) {
                member.failed = member.failed || member.raft_id == report->raft_id;
            }
        }
    }

    [[nodiscard]] bool converged() const {
        const auto fits = [&](const Node& node) {
            const auto entry =
                std::ranges::find(registry_, fmt::format("t{}", node.task), &Entry::task);
            const auto member = std::ranges::find(members_, node.raft_id, &Known::raft_id);
            return entry != registry_.end() && member != members_.end() && member->voter &&
                   entry->raft_id == node.raft_id && entry->voter;
        };
        return std::ranges::all_of(nodes_, fits) && members_.size() == 3 && registry_.size() == 3 &&
               balancer_.size() == 3 && std::ranges::all_of(balancer_, [](const Target& target) {
                   return target.state == Target::State::serving;
               });
    }

    [[nodiscard]] static std::string text(const Action& action) {
        std::string out = fmt::format("{}", action.index());
        if (const auto* put = std::get_if<PutEntry>(&action)) {
            out += fmt::format("{}={}{}", put->entry.task, put->entry.raft_id, put->entry.voter);
        } else if (const auto* entry = std::get_if<RemoveEntry>(&action)) {
            out += entry->task;
        } else if (const auto* add = std::get_if<AddTarget>(&action)) {
            out += add->address;
        } else if (const auto* take = std::get_if<RemoveTarget>(&action)) {
            out += take->address;
        } else if (const auto* report = std::get_if<ReportFailed>(&action)) {
            out += std::to_string(report->raft_id);
        }
        return out + ";";
    }

    std::vector<Node> nodes_;
    std::vector<Node> ended_;
    std::vector<Known> members_;
    std::vector<Entry> registry_;
    std::vector<Target> balancer_;
    std::array<Action, 2> held_{};
    uint64_t last_task_ = 3;
    uint64_t last_raft_id_ = 3;
    std::string problem_;
};

}  // namespace otento::reconcile::testing
