// The part of the host that finds out why processes fail, reports it, and supervises upgrades.
#include <fleet/machine/host.hpp>

#include <common/base/logger.hpp>
#include <fleet/machine/client_access.hpp>
#include <fleet/machine/node_launch.hpp>
#include <fleet/machine/orphans.hpp>
#include <fleet/machine/upgrade.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::machine {

void Host::resume() {
    adopt_orphans(folder_, fleet_);
    bool stopped = true;
    for (Node& node : fleet_.nodes) {
        if (runs(node.process)) {
            stopped = false;
        } else {
            node.failed_starts = 0;  // Skip the backoff, because the user may have fixed the cause.
        }
    }
    resume_unrecorded_upgrade(fleet_, stopped);
}

void Host::collect_exits() {
    for (const auto& [name, cause] : children_.collect()) {
        if (stopping_ms_.contains(name)) {
            continue;
        }
        failures_[name] = {.exits = failures_[name].exits + 1, .cause = cause};
        log_event(fmt::format("{} {}", name, cause));
        if (Node* node = fleet_.find(name);
            node != nullptr && handle_node_exit(fleet_, *node, cause)) {
            record_switch(*node, cause);
        }
    }
}

void Host::supervise_upgrade() {
    for (Node& node : fleet_.nodes) {
        const reconcile::Member* member = member_of(node, observed_);
        if (!upgrade_active(fleet_) || (member != nullptr && member->serving) ||
            (node.leaving && reason_to_stay(fleet_, node, observed_).empty())) {
            unready_since_ms_.erase(node.name);
        } else if (const uint64_t since_ms =
                       unready_since_ms_.try_emplace(node.name, observed_.now_ms).first->second;
                   observed_.now_ms >= since_ms + uint64_t{fleet_.upgrade.timeout_s} * 1'000) {
            const std::string cause = fmt::format(
                "was not ready within {} s (the upgrade's --timeout); current state: it {}; {}",
                fleet_.upgrade.timeout_s, readiness_of(node),
                describe_log({.path = log_of(folder_, node), .offset = node.log_offset}));
            if (handle_node_failure(fleet_, node, cause)) {
                record_switch(node, cause);
            }
        }
        if (node.switching && runs(node.process)) {
            stop(node.name);
        }
    }
    if (finish_upgrade(fleet_, observed_)) {
        log_event(fmt::format("the fleet's {} is complete: all nodes run the program {}",
                              fleet_.upgrade.state == Upgrade::State::done ? "upgrade" : "rollback",
                              fleet_.binary));
        save_or_log();
    }
}

void Host::record_switch(const Node& node, const std::string& cause) {
    failures_.erase(node.name);
    log_event(
        fmt::format("the upgrade to the program {} failed, so the node {} switches back to the "
                    "program {}; cause: the node {}",
                    node.binary, node.name, fleet_.binary, cause));
    save_or_log();
}

void Host::save_or_log() {
    if (const auto saved = save(); !saved) {
        log_event(saved.error());
    }
}

void Host::record_start_error(const std::string& name, const std::string& error) {
    const std::string cause = "cannot start: " + error;
    failures_[name].cause = cause;
    if (Node* node = fleet_.find(name);
        node != nullptr && handle_node_failure(fleet_, *node, cause)) {
        record_switch(*node, cause);
    }
}

void Host::log_warnings() {
    std::vector<std::string> current = access_warnings(fleet_);
    for (const std::string& warning : current) {
        if (std::ranges::find(warnings_, warning) == warnings_.end()) {
            logger::warn("fleet", "{}", warning);
        }
    }
    warnings_ = std::move(current);
}

std::string Host::readiness_of(const Node& node) const {
    const auto response = cluster_.responses().find("http://" + address_of(node));
    if (response == cluster_.responses().end()) {
        return "is starting";
    }
    if (!response->second) {
        return fmt::format("does not respond ({})", response->second.error());
    }
    if (!response->second->ready) {
        return "reports: " + response->second->reason;
    }
    return fmt::format(
        "reports that it is ready, but its peer address 127.0.0.1:{} is not in the cluster's "
        "member list",
        node.p2p_port);
}

std::string Host::reason_of(const Node& node) const {
    if (node.leaving) {
        const std::string reason = reason_to_stay(fleet_, node, observed_);
        return reason.empty() ? "is leaving: " + wait_reason_ : reason;
    }
    if (!runs(node.process)) {
        const auto failure = failures_.find(node.name);
        return failure == failures_.end() ? "is not running" : failure->second.cause;
    }
    const reconcile::Member* member = member_of(node, observed_);
    if (member != nullptr && member->serving) {
        return {};
    }
    // A node that waits before it opens its HTTP port, for etcd for example, logs why.
    return readiness_of(node) + "; " +
           describe_log({.path = log_of(folder_, node), .offset = node.log_offset}, 1);
}

void Host::describe_health(jsonrpc::Writer& out) const {
    out.key("failures").begin_array();
    for (const auto& [name, failure] : failures_) {
        const auto node = std::ranges::find(fleet_.nodes, name, &Node::name);
        if (node != fleet_.nodes.end() && node->leaving) {
            continue;  // Replacing a broken node must not fail because that node is broken.
        }
        out.begin_object();
        out.key("name").string(name);
        out.key("exits").number(uint64_t{failure.exits});
        out.key("cause").string(failure.cause);
        out.end_object();
    }
    out.end_array().key("warnings").begin_array();
    for (const std::string& warning : warnings_) {
        out.string(warning);
    }
    out.end_array().key("upgrade").begin_object();
    out.key("state").string(to_string(fleet_.upgrade.state));
    out.key("from").string(fleet_.upgrade.from);
    out.key("to").string(fleet_.upgrade.to);
    out.key("error").string(fleet_.upgrade.error);
    out.end_object();
}

}  // namespace otento::machine
