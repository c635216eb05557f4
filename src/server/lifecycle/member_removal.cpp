#include <server/lifecycle/member_removal.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/join_file.hpp>
#include <common/base/logger.hpp>

#include <algorithm>
#include <thread>

namespace otento::lifecycle {

namespace {

/// How long a starting node waits for a peer that has not responded at all.
constexpr auto FIRST_CONTACT_TIMEOUT = std::chrono::seconds(1);
/// How long a starting node waits to learn why a peer has rejected it.
constexpr auto REJECTION_TIMEOUT = std::chrono::seconds(3);
constexpr auto LEAVE_TIMEOUT = std::chrono::seconds(2);
/// How long a leaving node waits for a replacement to become a voter.
constexpr auto REPLACEMENT_TIMEOUT = std::chrono::seconds(60);
constexpr auto HANDOFF_TIMEOUT = std::chrono::seconds(3);
constexpr auto REMOVAL_POLL_INTERVAL = std::chrono::milliseconds(20);

}  // namespace

void MemberRemoval::start_rejoining() {
    static_cast<void>(parts_.maintenance.run([this] { rejoin(); }));
}

/// Starts asking the members to add this removed node again. Runs on the maintenance thread.
void MemberRemoval::rejoin() {
    const bool already_asking = parts_.join.joiner() != nullptr;
    auto wanted = parts_.settings.join_options();
    if (already_asking || !wanted) {
        return;
    }
    const auto status = parts_.orderer.status();
    for (const p2p::Endpoint& member : sync::endpoints_of(status->configuration, status->self)) {
        wanted->targets.push_back({.host = member.host, .p2p_port = member.p2p_port});
    }
    if (const auto known = parts_.generation.discovered()) {
        for (const p2p::Endpoint& member : *known) {
            wanted->targets.push_back({.host = member.host, .p2p_port = member.p2p_port});
        }
    }
    // Keep the logged spare flag but use the current address: a replacement may have the old one.
    if (const auto own = consensus::find_member(status->configuration, wanted->own.node_key)) {
        wanted->own.spare = own->spare;
    }
    if (leaving_) {
        wanted->token.clear();  // A leaving node only hands off its transactions.
    }
    wanted->former_id = status->self;
    wanted->known = status->configuration;
    wanted->superseded = [this](uint64_t generation) { parts_.generation.supersede(generation); };
    wanted->successor = [this] { return parts_.generation.successor(); };
    wanted->log_lost = log_lost_;
    wanted->unsettled = sync::Unsettled{
        .list = [this] { return parts_.relay.unsettled(); },
        .settle = [this](std::vector<Hash> hashes) { parts_.relay.settle(std::move(hashes)); }};
    wanted->have.applied_index = parts_.ledger.status()->applied_index;
    if (!wanted->targets.empty() || !wanted->names.empty()) {
        parts_.join.start_joiner(*std::move(wanted));
    }
}

void MemberRemoval::wait_for_peers(const p2p::Network& network) const {
    if (parts_.generation.is_superseded()) {
        return;
    }
    const auto began = std::chrono::steady_clock::now();
    const auto undecided = [&] {
        const auto waited = std::chrono::steady_clock::now() - began;
        // A rejected node asks for the reason. It may be a member again before the response comes.
        if (const auto asking = parts_.join.joiner()) {
            return !asking->has_checked_membership() && waited < REJECTION_TIMEOUT;
        }
        return std::ranges::any_of(network.peers(), [&](const p2p::PeerStatus& peer) {
            if (peer.last_rejection == p2p::Refusal::not_member) {
                return waited < REJECTION_TIMEOUT;
            }
            return !peer.p2p_connected && peer.last_error.empty() && waited < FIRST_CONTACT_TIMEOUT;
        });
    };
    while (undecided()) {
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
}

bool MemberRemoval::is_member() const {
    const auto status = parts_.orderer.status();
    return status->configuration.find(status->self) != nullptr ||
           status->configuration_index > status->commit_index;
}

void MemberRemoval::leave() {
    runtime::OrdererHost& orderer = parts_.orderer;
    leaving_ = true;
    const uint64_t self = orderer.status()->self;
    const auto inbox = std::make_shared<Inbox<consensus::MemberAnswer>>(1);
    orderer.change_membership({.action = consensus::MemberAction::report_gone, .raft_id = self},
                              [inbox](consensus::MemberAnswer response) {
                                  static_cast<void>(inbox->try_push(std::move(response)));
                              });
    const auto began = std::chrono::steady_clock::now();
    const auto responses = inbox->wait_until(began + LEAVE_TIMEOUT);
    if (responses.empty() || responses[0].kind != consensus::MemberAnswer::done) {
        logger::warn("stop",
                     "could not leave the cluster at shutdown, so this node is still a member of "
                     "the cluster, raft ID {}: {}",
                     self,
                     responses.empty() ? "the leader did not respond to the removal request in time"
                                       : responses[0].text);
        return;
    }
    // The autopilot will remove this node if enough voters remain or a learner can replace it.
    const auto can_be_removed = [&orderer] {
        const auto members = orderer.status()->configuration;
        const auto pilot = orderer.autopilot();
        return members.voters() != members.members.size() ||
               (pilot && members.voters() > pilot->settings.voters_min);
    };
    bool expected = false;  // Stays true, because the learner is promoted before the removal.
    while (is_member()) {
        expected = expected || can_be_removed();
        const auto waited = std::chrono::steady_clock::now() - began;
        if (waited > (expected ? REPLACEMENT_TIMEOUT : LEAVE_TIMEOUT)) {
            const auto pilot = orderer.autopilot();
            logger::warn("stop",
                         "could not leave the cluster at shutdown, so this node is still a member "
                         "of the cluster, raft ID "
                         "{}: {}. The cluster removes it as soon as another node can replace it",
                         self, pilot ? pilot->next.reason : std::string());
            return;
        }
        std::this_thread::sleep_for(REMOVAL_POLL_INTERVAL);
    }
    logger::info("stop", "left the cluster, raft ID {} will not be reused", self);
    // Wait for the joiner to start, because it hands off the accepted transactions.
    while (parts_.join.joiner() == nullptr &&
           std::chrono::steady_clock::now() < began + REPLACEMENT_TIMEOUT) {
        std::this_thread::sleep_for(REMOVAL_POLL_INTERVAL);
    }
}

void MemberRemoval::wait_for_handoff() const {
    if (parts_.join.joiner() == nullptr) {
        return;
    }
    const auto until = std::chrono::steady_clock::now() + HANDOFF_TIMEOUT;
    while (parts_.relay.unsettled_count() != 0 && std::chrono::steady_clock::now() < until) {
        std::this_thread::sleep_for(REMOVAL_POLL_INTERVAL);
    }
}

bool accept_from_removed_node(const runtime::OrdererHost& orderer,
                              runtime::TransactionAdmission& admission,
                              runtime::TaskThreads& maintenance, sync::HandoffRequest request,
                              std::function<void(std::vector<std::string>)> done) {
    return maintenance.run([&orderer, &admission, transactions = std::move(request.transactions),
                            done = std::move(done)]() mutable {
        // A node that has itself been removed must not become responsible for more transactions.
        const auto status = orderer.status();
        if (status->configuration.find(status->self) == nullptr) {
            done(std::vector<std::string>(transactions.size(), "not a member either"));
            return;
        }
        logger::info("p2p",
                     "received {} pending transactions from a removed node; submitting them to "
                     "this node's pool",
                     transactions.size());
        sync::accept_handoff(
            std::move(transactions),
            [&admission](Bytes encoded, txpool::SubmitDone one) {
                admission.accept_handoff(
                    std::move(encoded),
                    [one = std::move(one)](const Hash&, const txpool::Outcome& outcome) {
                        one(outcome);
                    });
            },
            std::move(done));
    });
}

}  // namespace otento::lifecycle
