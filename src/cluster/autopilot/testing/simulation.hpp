// Simulates a cluster whose members fail, leave, become unreachable, return and are replaced, in an
// order determined by a seed. Each autopilot decision is applied at once and checked against the
// true state.
#pragma once

#include <cluster/autopilot/autopilot.hpp>
#include <common/base/random.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <string>

namespace otento::autopilot::testing {

class Simulation {
  public:
    explicit Simulation(uint64_t seed) : random_(seed) {
        const size_t voters = 3 + 2 * random_.below(2);
        while (nodes_.size() < voters) {
            add(true);
        }
    }

    /// Runs `steps` random steps. Returns the first wrong decision, or an empty string.
    [[nodiscard]] std::string run(size_t steps) {
        for (size_t i = 0; i < steps && problem_.empty(); ++i) {
            disturb();
            act();
        }
        return problem_;
    }

    /// Stops the faults and adds replacement nodes. Returns an empty string if the cluster becomes
    /// healthy, or else the error.
    [[nodiscard]] std::string heal() {
        for (size_t i = 0; i < 400 && problem_.empty() && !is_healthy(); ++i) {
            for (Node& node : nodes_) {
                node.unreachable = false;
                node.in_sync = true;
                node.member.marked_failed = node.member.marked_failed || node.dead;
            }
            if (std::ranges::count(nodes_, false, &Node::dead) < 8) {
                add(false);
            }
            act();
        }
        return !problem_.empty() || is_healthy()
                   ? problem_
                   : "not healed: " + autopilot_.decide(settings_, now_ms_).reason;
    }

  private:
    struct Node {
        Member member;
        bool dead = false;         ///< True if the node and its disk are permanently lost.
        bool unreachable = false;  ///< True while the node is temporarily unreachable.
        bool leaving = false;      ///< True if the node is leaving. It runs until it is removed.
        bool in_sync = true;
    };

    void add(bool initial_member) {
        Node node{.member = {.id = ++last_id_, .voter = initial_member, .wants_vote = true}};
        node.member.spare = random_.chance(800);
        node.in_sync = initial_member;
        nodes_.push_back(node);
    }

    [[nodiscard]] size_t count(auto&& holds) const {
        return static_cast<size_t>(std::ranges::count_if(nodes_, holds));
    }
    static bool is_up(const Node& node) { return !node.dead && !node.unreachable; }

    void disturb() {
        Node& node = nodes_[random_.below(nodes_.size())];
        switch (random_.below(12)) {
            case 0:
                // Keep a majority alive, because the autopilot cannot act without a leader.
                if (2 * count([&](const Node& n) {
                        return n.member.voter && is_up(n) && &n != &node;
                    }) >
                    count([](const Node& n) { return n.member.voter; })) {
                    node.dead = true;
                }
                break;
            case 1:
                node.unreachable = true;
                break;
            case 2:
            case 3:
                node.unreachable = false;
                break;
            case 4:  // A failure report, which may be wrong.
                node.member.marked_failed =
                    node.member.marked_failed || node.dead || node.unreachable;
                break;
            case 5:
                node.leaving = !node.dead;
                node.member.marked_failed = node.member.marked_failed || node.leaving;
                break;
            case 6:
                if (nodes_.size() < 9) {
                    add(false);
                }
                break;
            case 7:
            case 8:
                node.in_sync = true;
                break;
            default:
                break;
        }
    }

    void act() {
        now_ms_ += 1'000;
        std::vector<Member> seen;
        for (const Node& node : nodes_) {
            Member& member = seen.emplace_back(node.member);
            member.reachable = is_up(node);
            member.in_sync = node.in_sync;
        }
        autopilot_.observe(0, seen, now_ms_);
        const size_t voters = count([](const Node& n) { return n.member.voter; });
        if (2 * count([](const Node& n) { return n.member.voter && is_up(n); }) <= voters) {
            return;  // There is no leader.
        }
        const Decision decision = autopilot_.decide(settings_, now_ms_);
        const auto found =
            std::ranges::find_if(nodes_, [&](const Node& n) { return n.member.id == decision.id; });
        if (decision.action == Decision::Action::none) {
            return;
        }
        check_decision(decision, *found, voters);
        autopilot_.done(decision, now_ms_);
        if (decision.action == Decision::Action::promote) {
            found->member.voter = true;
        } else if (decision.action == Decision::Action::keep) {
            found->member.marked_failed = false;
        } else {
            nodes_.erase(found);
        }
    }

    void check_decision(const Decision& decision, const Node& node, size_t voters) {
        const auto wrong = [&](std::string_view text) {
            problem_ = fmt::format("{} {} at {} ms: {}", to_string(decision.action), decision.id,
                                   now_ms_, text);
        };
        if (decision.action == Decision::Action::promote) {
            if (!node.in_sync || !is_up(node)) {
                wrong("it lacks blocks or is away");
            }
            return;
        }
        if (decision.action == Decision::Action::keep) {
            if (!is_up(node)) {
                wrong("it is away");
            }
            return;
        }
        if (!node.member.marked_failed) {
            wrong("nobody has said that it is gone");
        } else if (!node.dead && !node.leaving && !node.unreachable) {
            wrong("it is back");
        }
        if (!node.member.voter) {
            return;
        }
        const size_t reachable =
            count([&](const Node& n) { return n.member.voter && is_up(n) && &n != &node; });
        if (reachable < (voters - 1) / 2 + 1) {
            wrong("the rest cannot decide anything");
        }
        const size_t replacements = count([](const Node& n) {
            return !n.member.voter && n.in_sync && is_up(n) && !n.member.marked_failed;
        });
        if (voters - 1 < settings_.voters_min && (replacements == 0 || is_up(node))) {
            wrong("too few voters stay");
        }
    }

    [[nodiscard]] bool is_healthy() const {
        const size_t voters = count([](const Node& n) { return n.member.voter; });
        return voters >= settings_.voters_min &&
               (voters % 2 == 1 || voters >= settings_.voters_max) &&
               count([](const Node& n) { return n.dead || n.member.marked_failed; }) == 0;
    }

    Random random_;
    Settings settings_{};
    Autopilot autopilot_;
    std::vector<Node> nodes_;
    uint64_t last_id_ = 0;
    uint64_t now_ms_ = 1;
    std::string problem_;
};

}  // namespace otento::autopilot::testing
