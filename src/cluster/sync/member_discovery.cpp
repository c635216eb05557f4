#include <cluster/sync/member_discovery.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/join_file.hpp>

#include <algorithm>
#include <future>

namespace otento::sync {
namespace {

constexpr auto LEADERLESS_INTERVAL = std::chrono::seconds(1);
constexpr auto HEALTHY_INTERVAL = std::chrono::seconds(60);
constexpr uint32_t VIEW_TIMEOUT_MS = 2'000;
constexpr size_t TARGETS_PER_ROUND_MAX = 16;  // Each one takes a connection and two threads.

/// Adds `member` to the list. If the list already has an entry with the same node key, replaces
/// that entry unless it has a higher Raft ID.
void merge_member(std::vector<p2p::Endpoint>& members, const p2p::Endpoint& member) {
    const auto known = std::ranges::find(members, member.node_key, &p2p::Endpoint::node_key);
    if (known == members.end()) {
        members.push_back(member);
    } else if (known->raft_id <= member.raft_id) {
        *known = member;
    }
}

}  // namespace

Discovery evaluate_views(const std::vector<PeerView>& views,
                         const std::vector<p2p::Endpoint>& trusted, const ordering::Status& own) {
    Discovery out;
    raft::Configuration newest;
    raft::Index newest_index = 0;
    std::vector<p2p::Endpoint> responders;
    for (const PeerView& view : views) {
        const JoinResponse& response = view.response;
        const bool is_trusted =
            view.named ||
            std::ranges::find(trusted, view.node_key, &p2p::Endpoint::node_key) != trusted.end();
        if (!is_trusted || response.epoch < own.configuration.epoch) {
            continue;
        }
        if (response.raft_id != own.self) {
            if (response.epoch > own.configuration.epoch) {
                out.later_generation = std::max(out.later_generation, response.epoch);
            }
            out.removed = out.removed || response.removed || response.raft_id > own.self;
            continue;
        }
        const auto configuration = raft::decode_configuration(response.configuration);
        const auto responder =
            configuration ? consensus::find_member(*configuration, view.node_key) : std::nullopt;
        if (!responder) {
            continue;
        }
        responders.push_back(
            {.raft_id = responder->raft_id,
             .node_key = view.node_key,
             .host = view.address.host,
             .p2p_port = view.address.p2p_port,
             .raft_port = response.raft_port != 0 ? response.raft_port : responder->raft_port});
        if (response.commit_index >= newest_index) {
            newest_index = response.commit_index;
            newest = *configuration;
        }
    }
    for (const p2p::Endpoint& member : endpoints_of(newest, own.self)) {
        if (newest.is_voter(member.raft_id)) {
            out.members.push_back(member);
        }
    }
    // An address that has just responded is better than the one in any log.
    for (const p2p::Endpoint& responder : responders) {
        merge_member(out.members, responder);
    }
    return out;
}

MemberDiscovery::MemberDiscovery(DiscoveryOptions options)
    : options_(std::move(options)), thread_([this] { run(); }) {}

MemberDiscovery::~MemberDiscovery() {
    stop_.close();
    thread_.join();
}

void MemberDiscovery::run() {
    auto due = std::chrono::steady_clock::now();
    while (!stop_.closed()) {
        const auto status = options_.status();
        const bool is_lost = status->leadership.leader == 0 && status->failed.empty();
        if (is_lost || std::chrono::steady_clock::now() >= due) {
            run_round();
            checked_ = true;
            due = std::chrono::steady_clock::now() + HEALTHY_INTERVAL;
        }
        (void)stop_.wait_for(LEADERLESS_INTERVAL);
    }
}

void MemberDiscovery::run_round() {
    const auto status = options_.status();
    std::vector<p2p::Endpoint> trusted = endpoints_of(status->configuration, status->self);
    trusted.insert(trusted.end(), discovered_.begin(), discovered_.end());
    std::vector<JoinTarget> targets = options_.names.resolve().targets;
    const size_t named_count = targets.size();
    const auto add_target = [&targets](const p2p::Endpoint& member) {
        const JoinTarget target{.host = member.host, .p2p_port = member.p2p_port};
        if (!target.host.empty() && std::ranges::find(targets, target) == targets.end()) {
            targets.push_back(target);
        }
    };
    // With a leader the log is current, and only --join can lead to a later generation.
    if (status->leadership.leader == 0) {
        trusted.insert(trusted.end(), options_.listed.begin(), options_.listed.end());
        std::ranges::for_each(trusted, add_target);
    }

    std::vector<std::future<std::optional<PeerView>>> pending;
    for (size_t i = 0; i < std::min(targets.size(), TARGETS_PER_ROUND_MAX); ++i) {
        const size_t at = next_target_++ % targets.size();
        pending.push_back(std::async(std::launch::async, [this, &targets, at, named_count] {
            return request_view(targets[at], at < named_count);
        }));
    }
    std::vector<PeerView> views;
    for (auto& future : pending) {
        if (auto view = future.get()) {
            views.push_back(*std::move(view));
        }
    }
    // The order of the targets rotates, but the result must not.
    std::ranges::sort(views, {}, [](const PeerView& view) {
        return std::tie(view.node_key, view.address.host, view.address.p2p_port);
    });
    Discovery result = evaluate_views(views, trusted, *options_.status());
    if (result.members.empty()) {
        result.members = discovered_;
    }
    discovered_ = result.members;
    options_.on_result(result);
}

std::optional<PeerView> MemberDiscovery::request_view(const JoinTarget& target, bool named) const {
    const auto peer = options_.dialer.dial(target.host, target.p2p_port);
    if (!peer || (*peer)->peer_key() == options_.dialer.own_key) {
        return std::nullopt;
    }
    const auto body =
        (*peer)->ask(encode_request(JoinRequest{.address = options_.own}), VIEW_TIMEOUT_MS);
    if (!body) {
        return std::nullopt;
    }
    auto response = decode_join_response(*body);
    if (!response) {
        return std::nullopt;
    }
    return PeerView{.address = target,
                    .node_key = (*peer)->peer_key(),
                    .named = named,
                    .response = *std::move(response)};
}

}  // namespace otento::sync
