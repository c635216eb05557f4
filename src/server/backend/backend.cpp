#include <server/backend/backend.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <ledger/attestor/attestor.hpp>
#include <ledger/chain/lost_view.hpp>
#include <ledger/config/enode.hpp>
#include <server/backend/displayed_time.hpp>
#include <server/backend/metrics.hpp>
#include <server/backend/readiness.hpp>
#include <server/rpc/errors.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::backend {
namespace {

std::string role_word(const raft::Configuration& configuration, raft::NodeId id,
                      const ordering::Leadership& leadership) {
    const raft::Member* member = configuration.find(id);
    if (member == nullptr) {
        return "";
    }
    if (!member->voter) {
        return "learner";
    }
    return leadership.leader == id ? "minter" : "verifier";
}

/// Whether a refused transaction is in the pool or in a block.
bool is_here(const txpool::Rejection& refusal) {
    return refusal == txpool::Rejection(txpool::PoolError::already_known) ||
           refusal == txpool::Rejection(txpool::PoolError::already_mined);
}

/// Returns true if a later block could make the rejected transaction valid.
bool may_pass_later(const txpool::Rejection& rejection) {
    return rejection == txpool::Rejection(txpool::PoolError::account_limit) ||
           (std::holds_alternative<txpool::TxError>(rejection) &&
            rejection != txpool::Rejection(txpool::TxError::nonce_too_low));
}

}  // namespace

rpc::ClusterMember to_cluster_member(const consensus::MemberAddress& address) {
    return {.raft_id = address.raft_id,
            .node_id = to_hex(address.node_key),
            .p2p_port = address.p2p_port,
            .raft_port = address.raft_port,
            .hostname = printable(address.host),
            .role = {}};
}

NodeBackend::NodeBackend(BackendOptions options, Parts parts)
    : options_(std::move(options)), parts_(std::move(parts)) {}

std::shared_ptr<const chain::ChainView> NodeBackend::view() const {
    if (std::string lost = options_.replay_notice(); !lost.empty()) {
        return std::make_shared<const chain::LostView>(parts_.chain.view(), std::move(lost));
    }
    return parts_.chain.view();
}

std::string NodeBackend::removed_reason() const {
    return removal_reason(*parts_.orderer.status(), options_.raft_id);
}

std::string NodeBackend::outside_reason() const {
    return exclusion_reason(*parts_.orderer.status(), options_.raft_id, options_.non_member_notice);
}

/// Returns why this node accepts no transactions, or an empty string. A node whose chain is not the
/// cluster's would check nonces and balances against the wrong state.
std::string NodeBackend::rejection_reason() const {
    if (const auto ledger = parts_.ledger.status();
        ledger->state == consensus::LedgerState::halted) {
        return "this node has halted, so send the transaction to another node: " + ledger->reason;
    }
    if (!parts_.orderer.status()->unfit.empty()) {
        if (const auto identity = options_.identity_notice(); identity && !identity->ready) {
            return identity->reason;
        }
    }
    return outside_reason();
}

/// With session guarantees, a transaction that this node's state rejects is tried once more after a
/// catch-up, because the client may have seen the block that funds or permits it on another node.
/// Transactions that are accepted do not wait.
void NodeBackend::submit_transaction(Bytes encoded, std::function<void(rpc::SubmitAnswer)> done) {
    auto respond = [done = std::move(done)](const Hash& hash, const txpool::Outcome& outcome) {
        done({.accepted = outcome.has_value(),
              .hash = hash,
              .error = outcome ? std::string() : to_string(outcome.error()),
              .known = !outcome && is_here(outcome.error()),
              .code = outcome ? nullptr : rpc::rejection_code(outcome.error())});
    };
    if (parts_.sessions == nullptr) {
        parts_.admission.submit(std::move(encoded), rejection_reason(), std::move(respond));
        return;
    }
    auto retry = [this, encoded, head = parts_.chain.head_number(), respond = std::move(respond)](
                     const Hash& hash, const txpool::Outcome& outcome) {
        if (outcome || !may_pass_later(outcome.error())) {
            respond(hash, outcome);
            return;
        }
        parts_.sessions->prepare({}, [=, this](const auto& snapshot) {
            if (snapshot && snapshot->head.number > head) {
                parts_.admission.submit(encoded, rejection_reason(), respond);
            } else {
                respond(hash, outcome);
            }
        });
    };
    parts_.admission.submit(std::move(encoded), rejection_reason(), std::move(retry));
}

void NodeBackend::await_block(const Hash& tx_hash, uint64_t deadline_ns,
                              std::function<void()> done) {
    parts_.relay.await_commit(tx_hash, deadline_ns, std::move(done));
}

void NodeBackend::catch_up(uint64_t patience_ms, std::function<void(bool)> done) {
    // The raft thread has heartbeats to send.
    auto shared = std::make_shared<std::function<void(bool)>>(std::move(done));
    parts_.orderer.catch_up(patience_ms, [this, shared](bool fresh) {
        if (!options_.run_elsewhere([shared, fresh] { (*shared)(fresh); })) {
            (*shared)(false);
        }
    });
}

void NodeBackend::find_copy(const Hash& tx_hash,
                            std::function<void(std::optional<uint64_t>)> done) const {
    parts_.relay.find_copy(tx_hash, std::move(done));
}

types::RecoveredPtr NodeBackend::pool_transaction(const Hash& hash) const {
    return parts_.pool->find(hash);
}

std::vector<txpool::PoolIndex::Entry> NodeBackend::pool_content(
    const std::optional<Address>& sender) const {
    return sender ? parts_.pool->content_of(*sender) : parts_.pool->content();
}

Result<uint64_t, chain::ReadFault> NodeBackend::pending_nonce(const Address& address) const {
    // The pool is read first. A transaction that leaves it afterwards is then in the chain.
    const uint64_t pooled = parts_.pool->next_nonce(address).value_or(0);
    TRY(const uint64_t committed, chain::next_nonce(*view(), address));
    return std::max(committed, pooled);
}

std::string NodeBackend::client_version() const {
    return options_.client_version;
}
uint64_t NodeBackend::network_id() const {
    return options_.network_id;
}

uint64_t NodeBackend::peer_count() const {
    uint64_t count = 0;
    for (const p2p::PeerStatus& peer : parts_.network.peers()) {
        count += peer.p2p_connected ? 1 : 0;
    }
    return count;
}

rpc::NodeInfo NodeBackend::node_info() const {
    rpc::NodeInfo out = options_.info;
    out.generation = parts_.orderer.status()->configuration.epoch;
    for (rpc::ClusterMember& member : raft_cluster()) {
        if (member.raft_id == options_.raft_id) {
            out.self = std::move(member);
        }
    }
    return out;
}

std::vector<rpc::PeerInfo> NodeBackend::peers() const {
    const auto members = raft_cluster();
    std::vector<rpc::PeerInfo> out;
    for (const p2p::PeerStatus& peer : parts_.network.peers()) {
        const auto member = std::ranges::find(members, peer.raft_id, &rpc::ClusterMember::raft_id);
        if (peer.p2p_connected && member != members.end()) {
            out.push_back({.member = *member, .remote = peer.remote, .inbound = peer.inbound});
        }
    }
    return out;
}

uint64_t NodeBackend::highest_block() const {
    const auto view = parts_.chain.view();
    const uint64_t known = parts_.orderer.status()->leader_commit_index;
    const uint64_t applied = parts_.ledger.status()->applied_index;
    // Entries are not all blocks, so this is the most that can be missing.
    return view->head_number() + (known > applied ? known - applied : 0);
}

std::string NodeBackend::raft_role() const {
    if (!outside_reason().empty()) {
        return "";  // Our log may not know yet.
    }
    const auto status = parts_.orderer.status();
    ordering::Leadership leadership = status->leadership;
    if (parts_.orderer.stalled_ms() > STALL_MAX_MS) {
        leadership.leader = 0;  // Somebody else may lead by now.
    }
    return role_word(status->configuration, options_.raft_id, leadership);
}

std::optional<std::string> NodeBackend::raft_leader() const {
    const auto status = parts_.orderer.status();
    const raft::Member* leader = status->configuration.find(status->leadership.leader);
    if (leader == nullptr) {
        return std::nullopt;
    }
    const auto address = consensus::decode_member(leader->address);
    return address ? std::optional(to_hex(address->node_key)) : std::nullopt;
}

std::vector<rpc::ClusterMember> NodeBackend::raft_cluster() const {
    const auto status = parts_.orderer.status();
    std::map<uint64_t, p2p::PeerStatus> peers;
    for (p2p::PeerStatus& peer : parts_.network.peers()) {
        peers[peer.raft_id] = std::move(peer);
    }
    std::vector<rpc::ClusterMember> out;
    for (const raft::Member& member : status->configuration.members) {
        const auto address = consensus::decode_member(member.address);
        if (!address) {
            continue;
        }
        rpc::ClusterMember& added = out.emplace_back(to_cluster_member(*address));
        added.raft_id = member.id;
        added.role = role_word(status->configuration, member.id, status->leadership);
        const p2p::PeerStatus& peer = peers[member.id];
        added.node_active = member.id == options_.raft_id || peer.raft_connected;
        if (member.id == options_.raft_id) {
            added.head_number = parts_.chain.head_number();
        } else if (peer.news && peer.news->blocks != 0) {
            added.head_number = peer.news->blocks - 1;
        }
    }
    return out;
}

namespace {

consensus::MemberAction to_action(rpc::MembershipCall::Action action) {
    using Action = rpc::MembershipCall::Action;
    switch (action) {
        case Action::add_peer:
            return consensus::MemberAction::add_peer;
        case Action::add_learner:
            return consensus::MemberAction::add_learner;
        case Action::promote:
            return consensus::MemberAction::promote;
        case Action::remove:
            return consensus::MemberAction::remove;
        case Action::report_gone:
            return consensus::MemberAction::report_gone;
        case Action::set_autopilot:
            return consensus::MemberAction::set_autopilot;
        case Action::hand_over:
            break;
    }
    return consensus::MemberAction::hand_over;
}

/// GoQuorum's texts; the enode is the operator's.
Result<consensus::MemberAddress, std::string> read_enode(const std::string& text) {
    const auto enode = config::parse_enode(text);
    if (!enode) {
        return Err(enode.error().message);
    }
    if (!enode->raft_port) {
        return Err("enodeId is missing raftport querystring parameter: " + text);
    }
    return consensus::MemberAddress{.raft_id = 0,
                                    .node_key = enode->node_id,
                                    .host = enode->host,
                                    .p2p_port = enode->tcp_port,
                                    .raft_port = *enode->raft_port};
}

}  // namespace

std::optional<rpc::AutopilotView> NodeBackend::autopilot() const {
    const auto report = parts_.orderer.autopilot();
    const auto status = parts_.orderer.status();
    if (!report || status->configuration.find(status->self) == nullptr) {
        return std::nullopt;
    }
    rpc::AutopilotView out{.leader = status->leadership.leader,
                           .settings = report->settings,
                           .next = report->next,
                           .members = report->members,
                           .seen_ms = report->seen_ms};
    for (const auto& [at_ms, text] : report->events) {
        out.decisions.push_back({.ago_ms = report->seen_ms - at_ms, .text = text});
    }
    return out;
}

void NodeBackend::change_membership(rpc::MembershipCall call,
                                    std::function<void(rpc::MembershipAnswer)> done) {
    consensus::MemberRequest request{
        .action = to_action(call.action), .asker = 0, .raft_id = call.raft_id, .address = {}};
    request.force = call.force;
    if (call.action == rpc::MembershipCall::Action::set_autopilot) {
        request.settings = autopilot::encode_settings(call.settings);
    }
    if (!call.enode.empty() || call.action == rpc::MembershipCall::Action::add_peer ||
        call.action == rpc::MembershipCall::Action::add_learner) {
        auto address = read_enode(call.enode);
        if (!address) {
            done({.done = false, .raft_id = 0, .error = address.error()});
            return;
        }
        request.address = *std::move(address);
    }
    parts_.orderer.change_membership(
        std::move(request), [done = std::move(done)](const consensus::MemberAnswer& answer) {
            done({.done = answer.kind == consensus::MemberAnswer::done,
                  .raft_id = answer.raft_id,
                  .error = answer.text});
        });
}

std::string NodeBackend::rule_change_objection() const {
    if (const auto identity = options_.identity_notice()) {
        return identity->reason;
    }
    const auto status = parts_.orderer.status();
    for (const raft::Member& member : status->configuration.members) {
        const auto understands = member.id == options_.raft_id
                                     ? std::optional(p2p::FOLLOWS_RULE_CHANGES)
                                     : parts_.network.understands(member.id);
        if (!understands) {
            return fmt::format(
                "member {} is not connected, so its release is unknown; start it or remove it",
                member.id);
        }
        if ((*understands & p2p::FOLLOWS_RULE_CHANGES) == 0) {
            return fmt::format(
                "member {} runs a release that cannot follow rule changes; upgrade it first",
                member.id);
        }
    }
    return {};
}

rpc::Readiness NodeBackend::readiness() const {
    auto damage = options_.chain_notice();
    const auto ledger = parts_.ledger.status();
    const auto failure = parts_.chain.store().failure();
    auto identity = options_.identity_notice();
    const auto status = parts_.orderer.status();
    return assess_readiness({.stopping = stopping_,
                             .damage = std::move(damage),
                             .ledger = *ledger,
                             .write_failure = failure ? std::optional(failure->text) : std::nullopt,
                             .identity = std::move(identity),
                             .orderer = *status,
                             .stalled_ms = parts_.orderer.stalled_ms(),
                             .non_member_reason = outside_reason(),
                             .raft_id = options_.raft_id,
                             .missing_blocks = chain::missing_blocks(*parts_.chain.view()),
                             .history_problem = options_.history_notice()});
}

std::string NodeBackend::metrics() const {
    return metrics_text({.orderer = *parts_.orderer.status(),
                         .ledger = *parts_.ledger.status(),
                         .pool = parts_.pool->counts(),
                         .peers = parts_.network.peers(),
                         .chain = &parts_.chain,
                         .ready = readiness().ready,
                         .attestation = parts_.attestation.status(*parts_.chain.view())});
}

eth_json::BlockTime NodeBackend::time_of(const types::Header& header, rpc::TimeUnit unit) const {
    return displayed_time(header, parts_.chain.config(), shows_seconds(unit, options_.seconds));
}

}  // namespace otento::backend
