#include <server/lifecycle/cluster_join.hpp>

#include <cluster/consensus/member.hpp>
#include <cluster/sync/generation.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/config/static_nodes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::lifecycle {

void default_to_single_member(const config::NodeOptions& options, const chain::Chain& chain,
                              const crypto::PublicKey& public_key, sync::MemberIdentity& identity) {
    if (identity.raft_id != 0 || chain.config().rule_set != types::RuleSet::ethereum) {
        return;
    }
    identity.raft_id = 1;
    identity.bootstrap.members = {
        {.id = identity.raft_id,
         .voter = true,
         .address = consensus::encode_member({.raft_id = identity.raft_id,
                                              .node_key = public_key,
                                              .host = options.listen_host,
                                              .p2p_port = options.p2p_port,
                                              .raft_port = options.raft_port})}};
}

Result<void, datadir::StartError> ClusterJoin::start(
    const sync::MemberIdentity& identity, const std::vector<p2p::Endpoint>& logged_members,
    LiveMembers live_members) {
    const config::NodeOptions& options = parts_.options;
    TRY(sync::JoinOptions wanted,
        datadir::with_code(datadir::INVALID_CONFIGURATION, parts_.settings.join_options()));
    for (const p2p::Endpoint& contact : identity.contacts) {
        wanted.targets.push_back({.host = contact.host, .p2p_port = contact.p2p_port});
    }
    for (const p2p::Endpoint& member : logged_members) {
        const sync::JoinTarget target{.host = member.host, .p2p_port = member.p2p_port};
        if (std::ranges::find(wanted.targets, target) == wanted.targets.end()) {
            wanted.targets.push_back(target);
        }
    }
    if (live_members) {
        wanted.others = std::move(live_members);
        wanted.advice_if_unreachable = fmt::format(
            "joining: the log in etcd no longer has the entries that this node lacks, and no node "
            "that has the state responds: start one. If all their disks are lost, stop this node "
            "and run: otento restore --from {} --datadir {}",
            options.archive.empty() ? "ARCHIVE" : options.archive, parts_.datadir.root);
    }
    const bool no_targets = wanted.targets.empty() && wanted.names.empty() && !wanted.others;
    if (no_targets && options.join_existing != 0) {
        return datadir::start_error(
            datadir::JOIN_FAILED,
            fmt::format("--raftjoinexisting {} sets this node's raft ID, but the cluster's address "
                        "is unknown: add --join HOST:PORT with a member's host and p2p port, or "
                        "copy a member's static-nodes.json into {}",
                        options.join_existing, parts_.datadir.root));
    }
    if (no_targets && options.bootstrap_expect != 1) {
        return datadir::start_error(
            datadir::JOIN_FAILED,
            config::raft_id_by_position({}, wanted.own.node_key).error().message +
                " Or (3) start this node with --join HOST:PORT of any cluster member; it then "
                "discovers the other members.");
    }
    wanted.expected_id = options.join_existing;
    wanted.have.applied_index = parts_.chain.applied_index();
    // A node that has belonged to a cluster looks for that cluster, and never bootstraps another.
    const bool may_bootstrap = options.bootstrap_expect != 0 && options.join_existing == 0 &&
                               !identity.remembered && parts_.chain.applied_index() == 0;
    if (may_bootstrap) {
        return bootstrap_or_join(std::move(wanted));
    }
    start_joiner(std::move(wanted));
    return {};
}

void ClusterJoin::start_joiner(sync::JoinOptions wanted) {
    auto made = std::make_shared<sync::Joiner>(std::move(wanted), [this](std::string failure) {
        if (failure.empty()) {
            parts_.run_state.request_restart();
        } else {
            parts_.run_state.fail({datadir::JOIN_FAILED, std::move(failure)});
        }
    });
    joiner_.with([&](std::shared_ptr<sync::Joiner>& current) { current = std::move(made); });
}

/// Bootstraps a cluster with the other new nodes, or joins if one turns out to exist already.
Result<void, datadir::StartError> ClusterJoin::bootstrap_or_join(sync::JoinOptions wanted) {
    const config::NodeOptions& options = parts_.options;
    sync::BootstrapOptions bootstrap;
    bootstrap.dialer = wanted.dialer;
    bootstrap.network = parts_.settings.network_options();
    bootstrap.advertise_host = options.advertise_host;
    if (bootstrap.advertise_host.empty() && options.bootstrap_expect == 1) {
        // No peer can report this node's address. Nodes that join later get it from --join.
        const bool everywhere = options.listen_host == "0.0.0.0" || options.listen_host == "::";
        bootstrap.advertise_host = everywhere ? "127.0.0.1" : options.listen_host;
    }
    bootstrap.expect = options.bootstrap_expect;
    bootstrap.names = wanted.names;
    bootstrap.list_file = parts_.datadir.root + "/static-nodes.json";
    bootstrap.head = {.number = parts_.chain.head_number(),
                      .hash = parts_.chain.view()->head()->hash};
    // Nodes that were restored to different generations must not bootstrap a cluster together.
    TRY(const uint64_t generation, sync::read_restored_generation(parts_.datadir));
    if (generation != 0) {
        Bytes both = to_bytes(bootstrap.head.hash);
        append_be(both, generation);
        bootstrap.head.hash = crypto::keccak256(both);
    }
    if (bootstrap.head.number == 0 && parts_.archive_head) {
        bootstrap.objection = [this] {
            return bootstrap_objection(parts_.archive_head, parts_.options.archive);
        };
    }
    const auto finished = [this, wanted = std::move(wanted)](sync::BootstrapOutcome outcome) {
        if (outcome == sync::BootstrapOutcome::bootstrapped) {
            parts_.run_state.request_restart();
            return;
        }
        // This callback runs on the bootstrapper's thread, which cannot join itself.
        static_cast<void>(parts_.maintenance.run([this, wanted] {
            bootstrapper_.with([](auto& current) { return std::exchange(current, nullptr); })
                .reset();
            start_joiner(wanted);
        }));
    };
    auto started = sync::Bootstrapper::start(std::move(bootstrap), finished);
    if (!started) {
        return datadir::start_error(datadir::PORT_UNAVAILABLE,
                                    fmt::format("{}{}", started.error(), PEER_PORT_ADVICE));
    }
    const std::shared_ptr<sync::Bootstrapper> made = *std::move(started);
    bootstrapper_.with([&made](auto& current) { current = made; });
    made->begin();
    return {};
}

void ClusterJoin::stop() {
    bootstrapper_.with([](auto& current) { return std::exchange(current, nullptr); }).reset();
    if (const auto current = joiner()) {
        current->stop();
    }
}

std::string ClusterJoin::progress() const {
    if (const auto bootstrapper = bootstrapper_.with([](const auto& current) { return current; })) {
        return bootstrapper->progress();
    }
    const auto current = joiner();
    return current ? current->progress() : "joining";
}

std::string ClusterJoin::non_member_notice() const {
    const auto current = joiner();
    return current && current->is_non_member() ? current->progress() : std::string();
}

}  // namespace otento::lifecycle
