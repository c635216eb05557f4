// The node's steps that ensure that it serves the cluster's chain and no other: comparing chains
// with the members, finding members that the log does not name, and stopping when a later
// generation of the ledger exists (docs/guarantees.md).
#include <server/node/node_parts.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/generation.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <thread>

namespace otento::node {
namespace {

constexpr std::string_view SUPERSEDED =
    "the ledger was recovered or restored without this node's log (otento recover or otento "
    "restore), so this node no longer serves its own copy and must join again. Start it with "
    "--join HOST:PORT of a current member, and add it with raft_addPeer or a join token";
/// A node does not report ready before its first checks have ended, or this much time has passed.
constexpr uint64_t FIRST_CHECK_TIMEOUT_NS = 5 * NS_PER_SECOND;

}  // namespace

health::OwnChain Node::Parts::own_chain() const {
    return {
        .applied_index = ledger->status()->applied_index, .view = chain->view(), .rules = rules};
}

p2p::News Node::Parts::own_status() {
    const auto view = chain->view();
    agreement.compare(own_chain(), *raft->status(), clock.monotonic_ns() / NS_PER_MS);
    return {.missing_blocks = chain::missing_blocks(*view),
            .awaited_block = confirmations.awaited(view->head_number()),
            .blocks = view->head_number() + 1,
            .head = view->head()->hash,
            .applied_index = view->applied_index(),
            .halted = ledger->status()->state == consensus::LedgerState::halted,
            .rules = rules};
}

void Node::Parts::receive_status(uint64_t from, const p2p::News& news) {
    const uint64_t now_ms = clock.monotonic_ns() / NS_PER_MS;
    const auto status = raft->status();
    agreement.receive(from, news, now_ms);
    if (status->configuration.is_voter(from)) {  // Learners cannot change the verdict.
        agreement.compare(own_chain(), *status, now_ms);
    }
}

Result<void, std::string> Node::Parts::watch_cluster() {
    TRY(const std::optional<uint64_t> marked, sync::read_superseded(log_directory()));
    if (marked) {
        successor = *marked;
        stop_as_superseded();
        return {};
    }
    watch_started_ns = clock.monotonic_ns();
    TRY(sync::JoinOptions join, join_options());
    discovery = std::make_unique<sync::MemberDiscovery>(sync::DiscoveryOptions{
        .dialer = join.dialer,
        .names = std::move(join.names),
        .own = std::move(join.own),
        .listed = place.listed,
        .status = [this] { return raft->status(); },
        .on_result = [this](const sync::Discovery& found) { apply_discovery(found); }});
    if (archived_generation) {
        archive_watch = std::make_unique<ArchiveWatch>(
            archived_generation, [this](const ArchivedGeneration& archived) {
                const raft::Configuration own = raft->status()->configuration;
                // A new member knows its generation only when its log has reached its own entry.
                if (own.find(raft_id) != nullptr && archived.generation > own.epoch &&
                    std::ranges::find(archived.members, to_hex(public_key)) ==
                        archived.members.end()) {
                    end_epoch(archived.generation);
                }
            });
        // Old machines that start together must not elect a leader and accept transactions first.
        while (!archive_watch->has_checked() &&
               clock.monotonic_ns() < watch_started_ns + FIRST_CHECK_TIMEOUT_NS) {
            std::this_thread::sleep_for(std::chrono::milliseconds(2));
        }
    }
    return {};
}

/// Runs on the discovery thread.
void Node::Parts::apply_discovery(const sync::Discovery& found) {
    if (found.later_generation != 0) {
        end_epoch(found.later_generation);
        return;
    }
    if (found.removed) {
        static_cast<void>(maintenance.run([this] { wait_to_return(); }));
    }
    const auto known = discovered.get();
    if (!found.members.empty() && (!known || *known != found.members)) {
        discovered.set(std::make_shared<const std::vector<p2p::Endpoint>>(found.members));
        raft->add_discovered(found.members);
    }
}

bool Node::Parts::joined_after_log(const p2p::NodeKey& key) const {
    const auto known = discovered.get();
    return known && std::ranges::any_of(*known, [&](const p2p::Endpoint& member) {
               return member.node_key == key &&
                      member.raft_id > consensus::highest_id(raft->status()->configuration);
           });
}

/// Stops this node's part in its cluster because `generation` has superseded it. The node must not
/// lead or vote with the other old members, now or after a restart. Any thread may call it.
void Node::Parts::end_epoch(uint64_t generation) {
    uint64_t none = 0;
    if (!successor.compare_exchange_strong(none, generation)) {
        return;
    }
    stop_as_superseded();
    if (const auto marked = sync::mark_superseded(log_directory(), generation); !marked) {
        logger::error("raft", "{}: remove this node's data directory before it starts again",
                      marked.error());
    }
}

void Node::Parts::stop_as_superseded() {
    superseded = true;
    raft->expel(std::string(SUPERSEDED));
    static_cast<void>(maintenance.run([this] { wait_to_return(); }));
}

/// Why this node answers probes only; empty: it answers. Its blocks may be others than the ledger's
/// where that went on without its log.
std::string Node::Parts::silence_reason() const {
    if (superseded) {
        return std::string(SUPERSEDED);
    }
    return options.removed_refuses && backend ? backend->removed_reason() : std::string();
}

/// Returns why this node cannot be sure that its chain is the cluster's, or a warning for a ready
/// node, or nothing.
std::optional<rpc::Readiness> Node::Parts::identity_notice() const {
    if (superseded) {
        return rpc::Readiness{.ready = false,
                              .reason = fmt::format("{} ({})", SUPERSEDED, progress())};
    }
    health::Disagreement difference = agreement.current();
    if (!difference.history.empty()) {
        return rpc::Readiness{.ready = false, .reason = std::move(difference.history)};
    }
    const bool checking = discovery && !discovery->has_checked();
    if (checking && clock.monotonic_ns() < watch_started_ns + FIRST_CHECK_TIMEOUT_NS) {
        return rpc::Readiness{
            .ready = false,
            .reason = "starting: checking that the ledger has not been restored elsewhere"};
    }
    if (!difference.rules.empty()) {
        return rpc::Readiness{.ready = true, .reason = std::move(difference.rules)};
    }
    return std::nullopt;
}

}  // namespace otento::node
