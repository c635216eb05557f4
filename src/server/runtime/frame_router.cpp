#include <server/runtime/frame_router.hpp>

#include <cluster/consensus/cluster_settings.hpp>
#include <cluster/consensus/membership.hpp>
#include <cluster/sync/join_response.hpp>
#include <common/base/logger.hpp>
#include <common/net/loop.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace otento::runtime {
namespace {

/// A member is replaced only after its own log has been absent for this long, so that a copy of its
/// key cannot evict it during a restart.
constexpr auto LOST_LOG_GRACE = std::chrono::seconds(5);

bool equal_in_constant_time(BytesView a, BytesView b) {
    uint8_t difference = a.size() == b.size() ? 0 : 1;
    for (size_t i = 0; i < a.size() && i < b.size(); ++i) {
        difference |= static_cast<uint8_t>(a[i] ^ b[i]);
    }
    return difference == 0;
}

}  // namespace

void FrameRouter::on_raft_frame(uint64_t from, Bytes frame) {
    parts_.raft.receive(from, std::move(frame));
}

void FrameRouter::on_frame(uint64_t from, p2p::Channel channel, Bytes frame) {
    switch (channel) {
        case p2p::Channel::transactions:
        case p2p::Channel::keep:
        case p2p::Channel::kept:
            parts_.relay.receive(from, channel, std::move(frame));
            return;
        case p2p::Channel::hints:
            parts_.ledger.hinted(std::move(frame));
            return;
        case p2p::Channel::consistency:
            parts_.consistency.receive(from, std::move(frame));
            return;
        case p2p::Channel::request:
            parts_.raft.receive_request(from, std::move(frame));
            return;
        case p2p::Channel::response:
            parts_.raft.receive_answer(from, std::move(frame));
            return;
        case p2p::Channel::read:
        case p2p::Channel::read_answer:
            parts_.raft.receive_read(from, channel == p2p::Channel::read_answer, std::move(frame));
            return;
    }
}

void FrameRouter::on_peer(uint64_t raft_id, bool connected) {
    told_twice_ = told_twice_ && !connected;
    parts_.consistency.on_peer(raft_id, connected);
    logger::info("p2p", "member {} is {}", raft_id, connected ? "connected" : "disconnected");
}

void FrameRouter::on_lost(uint64_t raft_id) {
    if (const auto other = strange_logs_.find(raft_id); other != strange_logs_.end()) {
        other->second.since = std::chrono::steady_clock::now();
    }
    parts_.raft.lost(raft_id);
}

bool FrameRouter::admit(uint64_t raft_id, uint64_t log_birth) {
    const bool admitted = known_logs_.admit(raft_id, log_birth);
    if (admitted) {
        strange_logs_.erase(raft_id);
    } else if (strange_logs_[raft_id].birth != log_birth) {
        strange_logs_[raft_id] = {.birth = log_birth, .since = std::chrono::steady_clock::now()};
        logger::warn(
            "p2p",
            "rejected member {}: it connected with another raft log than before. Either it lost "
            "its log, or two nodes use its node key. Remove raft ID {} and add the node again",
            raft_id, raft_id);
    }
    return admitted;
}

void FrameRouter::on_refused(uint64_t raft_id, p2p::Refusal reason) {
    if (reason == p2p::Refusal::not_member || reason == p2p::Refusal::raft_id) {
        parts_.maybe_removed();
    }
    if (reason == p2p::Refusal::used_twice && !std::exchange(told_twice_, true)) {
        logger::error(
            "p2p",
            "another process with this node's key is connected to member {}: stop one of the two. "
            "This node cannot take part in the cluster while the other process runs",
            raft_id);
    }
    if (reason != p2p::Refusal::other_log) {
        return;
    }
    parts_.raft.expel(
        fmt::format("member {} knows this raft ID with another raft log than the one that this "
                    "node has now: either this node lost its "
                    "log, or another node uses its key. This node does not vote. With a join token "
                    "it rejoins by itself. Otherwise, on a member run raft_removePeer({}), move "
                    "the raft log away from this node's data directory, start this node with "
                    "--join, and add it to the cluster again",
                    raft_id, parts_.raft.status()->self));
    parts_.log_lost();
}

void FrameRouter::on_question(p2p::Question question) {
    p2p::Network* const network = network_.load();
    auto decoded = sync::decode_request(question.body);
    if (network == nullptr || !decoded) {
        return;
    }
    const auto answer = [network, conversation = question.conversation](Bytes body) {
        network->answer(conversation, std::make_shared<const Bytes>(std::move(body)));
    };
    if (const auto* who = std::get_if<sync::JoinRequest>(&*decoded)) {
        answer_who(question, *who, answer);
    } else if (std::holds_alternative<sync::BootstrapRequest>(*decoded)) {
        answer(sync::encode_bootstrap_response({.formed = true,
                                                .initial_members = parts_.founders(),
                                                .seen_host = sync::host_of(question.remote)}));
    } else if (auto* given = std::get_if<sync::HandoffRequest>(&*decoded)) {
        if (question.raft_id != 0 || was_member(question.node_key)) {
            answer_hand_on(std::move(*given), answer);
        } else {
            answer(sync::encode_handoff_response({}));
        }
    } else if (std::holds_alternative<sync::GetLogStatus>(*decoded)) {
        if (question.raft_id != 0 || was_member(question.node_key)) {
            answer_standing(answer);
        } else {
            answer(sync::encode_log_status({}));
        }
    } else if (const auto* wanted = std::get_if<sync::GetCosignature>(&*decoded)) {
        if (question.raft_id == 0) {
            answer(sync::encode_head_cosignature(
                {.rejection = "the member does not know the joining node yet"}));
        } else if (!parts_.cosign(*wanted, answer)) {
            answer(sync::encode_head_cosignature({.rejection = "the member is busy"}));
        }
    } else if (question.raft_id != 0) {
        answer_member(*decoded, answer);
    } else if (std::holds_alternative<sync::OpenState>(*decoded)) {
        answer(sync::encode_state_offer({}));  // Not a member, or we have not heard of it yet.
    } else if (std::holds_alternative<sync::GetBlocks>(*decoded)) {
        answer(sync::encode_blocks({}));
    } else {
        answer(sync::encode_anchor({}));
    }
}

void FrameRouter::answer_who(const p2p::Question& question, const sync::JoinRequest& who,
                             const Answer& answer) {
    const auto describe = [this, key = question.node_key, host = sync::host_of(question.remote),
                           raft_port = network_.load()->raft_port()] {
        sync::JoinResponse out = sync::join_response_to(key, *parts_.raft.status(),
                                                        *parts_.ledger.status()->member_keys);
        out.seen_host = host;
        out.raft_port = raft_port;
        return out;
    };
    sync::JoinResponse known = describe();
    const BytesView wanted = bytes_of(parts_.join_token);
    const bool has_token = !wanted.empty() && equal_in_constant_time(who.token, wanted);
    const bool approved = parts_.contract_allowlist.approves(question.node_key);
    const auto respond = [describe, answer](const consensus::MemberAnswer& outcome) {
        sync::JoinResponse told = describe();
        told.text = outcome.text;
        answer(sync::encode_join_response(told));
    };
    if (known.raft_id != 0 && has_token && has_lost_log(known.raft_id)) {
        // Its next request adds it under a new ID, so it never votes again under the old one.
        logger::info("p2p", "member {} has lost its Raft log and is removed so that it can rejoin",
                     known.raft_id);
        parts_.raft.change_membership(
            {.action = consensus::MemberAction::remove, .raft_id = known.raft_id, .force = true},
            respond);
        return;
    }
    const bool evicted = known.removed && is_evicted(question.node_key);
    if (evicted) {
        known.text +=
            " by an operator, so it cannot rejoin by itself: an operator must add the node again";
    } else if (known.raft_id == 0 && !who.token.empty() && !has_token && !approved) {
        known.text = wanted.empty()
                         ? "the member accepts no join token (it has no --accept-join-token)"
                         : "the join token is wrong (--join-token must equal the member's "
                           "--accept-join-token)";
        if (token_log_.admit(net::monotonic_ms())) {
            logger::warn("p2p", "rejected a join request from {}: {}", question.remote, known.text);
        }
    }
    if (known.raft_id != 0 || evicted || (!has_token && !approved)) {
        answer(sync::encode_join_response(known));
        return;
    }
    consensus::MemberRequest request{.action = consensus::MemberAction::add_peer,
                                     .asker = 0,
                                     .raft_id = 0,
                                     .address = who.address};
    request.address.node_key = question.node_key;  // What it has proven, whatever it says.
    if (request.address.host.empty()) {
        request.address.host = known.seen_host;
    }
    logger::info("p2p", "adding {} to the cluster: {}", consensus::enode_text(request.address),
                 approved ? "the permission contracts approve the joining node"
                          : "the joining node presented the correct join token");
    parts_.raft.change_membership(std::move(request), respond);
}

/// Returns true if the member has only tried to connect with another Raft log for a while.
bool FrameRouter::has_lost_log(uint64_t raft_id) const {
    const auto other = strange_logs_.find(raft_id);
    return other != strange_logs_.end() && !network_.load()->reaches(raft_id) &&
           std::chrono::steady_clock::now() >= other->second.since + LOST_LOG_GRACE;
}

/// Returns true if an operator removed the latest Raft ID that the key has had.
bool FrameRouter::is_evicted(const p2p::NodeKey& node_key) const {
    uint64_t latest = 0;
    const auto status = parts_.ledger.status();
    for (const auto& [raft_id, key] : *status->member_keys) {
        latest = key == node_key ? std::max(latest, raft_id) : latest;
    }
    const auto settings =
        consensus::decode_cluster_settings(parts_.raft.status()->configuration.settings);
    return std::ranges::find(settings.evicted_ids, latest) != settings.evicted_ids.end();
}

bool FrameRouter::permits(const p2p::NodeKey& node_key) {
    // Where the ledger says who may connect, no file does.
    const auto by_ledger =
        parts_.contract_allowlist.permits(node_key, parts_.raft.status()->configuration);
    // This node cannot see the approval of a later member before that member has updated it.
    return by_ledger ? *by_ledger || parts_.joined_later(node_key)
                     : parts_.permissions.permits(node_key);
}

bool FrameRouter::was_member(const p2p::NodeKey& node_key) {
    const auto status = parts_.ledger.status();
    return std::ranges::any_of(*status->member_keys,
                               [&](const auto& entry) { return entry.second == node_key; });
}

void FrameRouter::answer_standing(const Answer& answer) const {
    const auto status = parts_.raft.status();
    answer(sync::encode_log_status({.raft_id = status->self,
                                    .epoch = status->configuration.epoch,
                                    .leader = status->leadership.leader,
                                    .last_term = status->last_term,
                                    .last_index = status->last_index,
                                    .number = parts_.chain.view()->head_number()}));
}

void FrameRouter::answer_hand_on(sync::HandoffRequest given, const Answer& answer) {
    const size_t count = given.transactions.size();
    const bool taken =
        parts_.accept_handoff(std::move(given), [answer](const std::vector<std::string>& texts) {
            answer(sync::encode_handoff_response(texts));
        });
    if (!taken) {
        answer(sync::encode_handoff_response(std::vector<std::string>(
            count, "the member is busy and did not accept the handed-off transaction")));
    }
}

void FrameRouter::answer_member(const sync::Request& question, Answer answer) {
    if (const auto* open = std::get_if<sync::OpenState>(&question)) {
        parts_.state.enqueue(*open, std::move(answer));
    } else if (const auto* read = std::get_if<sync::ReadState>(&question)) {
        parts_.state.enqueue(*read, std::move(answer));
    } else if (const auto* blocks = std::get_if<sync::GetBlocks>(&question)) {
        parts_.state.enqueue(*blocks, std::move(answer));
    } else if (const auto* anchor = std::get_if<sync::GetAnchor>(&question)) {
        answer_anchor(*anchor, std::move(answer));
    } else if (const auto* hold = std::get_if<sync::HoldLog>(&question)) {
        parts_.raft.hold_log(hold->index);
        answer(sync::encode_anchor({.ok = true}));
    }
}

void FrameRouter::answer_anchor(const sync::GetAnchor& question, Answer answer) {
    // The index is read first, so that the view has every block up to it.
    const uint64_t applied = parts_.ledger.status()->applied_index;
    const auto view = parts_.chain.view();
    const sync::ChainPosition position{.number = view->head_number(),
                                       .block_hash = view->head()->hash,
                                       .head_index = view->applied_index(),
                                       .applied_index = std::max(applied, view->applied_index())};
    const auto found = view->hash_of(question.number);
    const Hash hash = found ? found->value_or(Hash{}) : Hash{};
    parts_.raft.describe(question.index, [hash, position, answer = std::move(answer)](
                                             const std::optional<ordering::SnapshotMeta>& meta) {
        sync::Anchor anchor{.block_hash = hash, .position = position};
        if (meta) {
            anchor.ok = true;
            anchor.term = meta->term;
            anchor.configuration = raft::encode_configuration(meta->configuration);
        }
        answer(sync::encode_anchor(anchor));
    });
}

}  // namespace otento::runtime
