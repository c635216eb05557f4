#include <server/lifecycle/generation_watch.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/generation.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>

#include <algorithm>
#include <thread>

namespace otento::lifecycle {

namespace {

/// A node does not report ready before its first checks have ended, or this much time has passed.
constexpr uint64_t FIRST_CHECK_TIMEOUT_NS = 5 * NS_PER_SECOND;

}  // namespace

Result<void, std::string> GenerationWatch::start(const PeerSettings& settings,
                                                 const std::vector<p2p::Endpoint>& listed,
                                                 const ReadArchivedGeneration& read_archive) {
    TRY(const std::optional<uint64_t> marked, sync::read_superseded(parts_.log_directory));
    if (marked) {
        successor_ = *marked;
        leave_consensus();
        return {};
    }
    started_ns_ = parts_.clock.monotonic_ns();
    TRY(sync::JoinOptions join, settings.join_options());
    discovery_ = std::make_unique<sync::MemberDiscovery>(sync::DiscoveryOptions{
        .dialer = join.dialer,
        .names = std::move(join.names),
        .own = std::move(join.own),
        .listed = listed,
        .status = [this] { return parts_.orderer.status(); },
        .on_result = [this](const sync::Discovery& found) { on_discovery(found); }});
    if (read_archive) {
        archive_watch_ = std::make_unique<ArchiveWatch>(
            read_archive, [this](const ArchivedGeneration& archived) { on_archive(archived); });
        // Old machines that start together must not elect a leader and accept transactions first.
        while (!archive_watch_->has_checked() &&
               parts_.clock.monotonic_ns() < started_ns_ + FIRST_CHECK_TIMEOUT_NS) {
            std::this_thread::sleep_for(std::chrono::milliseconds(2));
        }
        if (const auto problem = foreign_archive_.get()) {
            return Err(*problem);
        }
    }
    return {};
}

void GenerationWatch::stop() {
    discovery_.reset();
    archive_watch_.reset();
}

/// Handles what the other nodes have reported about their members and about a later recovery or
/// restore of the cluster. Runs on the discovery thread.
void GenerationWatch::on_discovery(const sync::Discovery& found) {
    if (found.later_generation != 0) {
        supersede(found.later_generation);
        return;
    }
    if (found.removed) {
        parts_.on_excluded();
    }
    const auto known = discovered_.get();
    if (!found.members.empty() && (!known || *known != found.members)) {
        discovered_.set(std::make_shared<const std::vector<p2p::Endpoint>>(found.members));
        parts_.orderer.add_discovered(found.members);
    }
}

/// Takes this node out of service if the archive shows that the cluster was recovered or restored
/// without it.
void GenerationWatch::on_archive(const ArchivedGeneration& archived) {
    if (std::string problem = archived.foreign_problem(parts_.ledger); !problem.empty()) {
        logger::error("node", "{}", problem);
        foreign_archive_.set(std::make_shared<const std::string>(std::move(problem)));
        return;
    }
    const raft::Configuration own = parts_.orderer.status()->configuration;
    // A new member knows its generation only when its log has reached its own entry.
    if (own.find(parts_.raft_id) != nullptr && archived.generation > own.epoch &&
        std::ranges::find(archived.members, to_hex(parts_.public_key)) == archived.members.end()) {
        supersede(archived.generation);
    }
}

void GenerationWatch::supersede(uint64_t generation) {
    uint64_t none = 0;
    if (!successor_.compare_exchange_strong(none, generation)) {
        return;
    }
    leave_consensus();
    logger::warn("raft", "generation {} of the cluster has replaced this node's; {} records this",
                 generation, parts_.log_directory + "/superseded");
    if (const auto marked = sync::mark_superseded(parts_.log_directory, generation); !marked) {
        logger::error("raft",
                      "cannot record that the cluster was restored without this node ({}): remove "
                      "this node's data directory before it starts again",
                      marked.error());
    }
}

void GenerationWatch::leave_consensus() {
    superseded_ = true;
    parts_.orderer.expel(std::string(SUPERSEDED_MESSAGE));
    parts_.on_excluded();
}

bool GenerationWatch::is_checking() const {
    return discovery_ && !discovery_->has_checked() &&
           parts_.clock.monotonic_ns() < started_ns_ + FIRST_CHECK_TIMEOUT_NS;
}

bool GenerationWatch::joined_after_log(const p2p::NodeKey& key) const {
    const auto known = discovered_.get();
    return known && std::ranges::any_of(*known, [&](const p2p::Endpoint& member) {
               return member.node_key == key &&
                      member.raft_id >
                          consensus::highest_id(parts_.orderer.status()->configuration);
           });
}

}  // namespace otento::lifecycle
