#include <cluster/sync/bootstrap_protocol.hpp>

#include <cluster/sync/bootstrap_fault.hpp>
#include <common/base/hex.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace otento::sync {

using config::Enode;
using config::NodeId;
using Fault = BootstrapFault;

namespace {

/// This node forgets another bootstrapping node that has sent it no request during this many of its
/// own bootstrap rounds.
constexpr uint64_t REQUESTER_EXPIRY_ROUNDS = 60;

std::string short_text(const Hash& hash) {
    return to_hex0x(BytesView(hash).first(4)) + "…";
}

}  // namespace

std::string p2p_address_of(const Enode& node) {
    return fmt::format("{}:{}", node.host, node.tcp_port);
}

bool contains(const InitialMembers& initial_members, const NodeId& node) {
    return std::ranges::find(initial_members, node, &Enode::node_id) != initial_members.end();
}

BootstrapProtocol::BootstrapProtocol(Enode self, uint64_t expect, InitialMembers initial_members,
                                     ChainHead head)
    : self_(std::move(self)),
      expect_(expect),
      head_(head),
      initial_members_(std::move(initial_members)),
      written_(!initial_members_.empty()) {}

bool BootstrapProtocol::is_self(const std::string& address) const {
    return !self_.host.empty() && address == p2p_address_of(self_);
}

BootstrapResponse BootstrapProtocol::handle_request(const BootstrapRequest& request,
                                                    const std::string& seen_host) {
    Enode requester = request.self;
    if (requester.host.empty()) {
        requester.host = seen_host;
    }
    BootstrapResponse out{.expect = expect_, .self = self_, .seen_host = seen_host, .head = head_};
    for (const auto& [key, other] : requesters_) {
        if (key != requester.node_id) {
            out.others.push_back(other.node);
        }
    }
    requesters_[requester.node_id] = {.node = requester, .rounds_left = REQUESTER_EXPIRY_ROUNDS};
    if (!initial_members_.empty() && !broken(Fault::cluster_is_hidden)) {
        out.formed = written_;
        out.initial_members = written_ ? initial_members_ : InitialMembers{};
    } else if (!request.initial_members.empty()) {
        if (request.ballot == promise_) {
            announced_ = request.initial_members;
            // A node that is not an initial member stays free to bootstrap, in case they are all
            // lost.
            initial_members_ = contains(announced_, self_.node_id) ? announced_ : InitialMembers{};
        }
    } else if (request.ballot >= promise_) {  // Equal if this node was reached under two addresses.
        promise_ = request.ballot;
        out.promised = true;
    }
    out.round = promise_.round;
    return out;
}

InitialMembers BootstrapProtocol::take_announced() {
    return std::exchange(announced_, {});
}

std::vector<std::string> BootstrapProtocol::known_addresses() const {
    std::vector<std::string> out = mentioned_;
    for (const auto& [key, requester] : requesters_) {
        out.push_back(p2p_address_of(requester.node));
    }
    return out;
}

BootstrapRequest BootstrapProtocol::begin() {
    own_ = {.round = std::max(promise_.round, latest_round_) + 1, .node = self_.node_id};
    promise_ = own_;
    responses_.clear();
    mentioned_.clear();
    for (auto& [key, requester] : requesters_) {
        --requester.rounds_left;
    }
    std::erase_if(requesters_, [](const auto& entry) { return entry.second.rounds_left == 0; });
    return {.ballot = own_, .expect = expect_, .self = self_, .initial_members = {}};
}

void BootstrapProtocol::record_response(const std::string& address, BootstrapResponse response) {
    if (self_.host.empty()) {
        self_.host = response.seen_host;
    }
    if (response.self.host.empty()) {
        response.self.host = address.substr(0, address.rfind(':'));
    }
    for (const Enode& other : response.others) {
        mentioned_.push_back(p2p_address_of(other));
    }
    latest_round_ = std::max(latest_round_, response.round);
    responses_[address] = std::move(response);
}

Verdict BootstrapProtocol::decide(const std::vector<std::string>& addresses,
                                  const std::string& objection) {
    const bool ours = promise_ == own_ || broken(Fault::promise_is_forgotten);
    for (const auto& [address, response] : responses_) {
        if (!response.formed) {
            continue;
        }
        if (!ours && !broken(Fault::stale_response_is_accepted)) {
            return KeepWaiting{
                "another node is bootstrapping the cluster, and this node waits for it to finish"};
        }
        if (!contains(response.initial_members, self_.node_id)) {
            return ClusterExists{};
        }
        initial_members_ = response.initial_members;
        return Bootstrapped{initial_members_};
    }
    std::vector<std::string> missing;
    for (const auto& wanted : {std::span(addresses), std::span<const std::string>(mentioned_)}) {
        for (const std::string& address : wanted) {
            if (!responses_.contains(address) && !is_self(address) &&
                std::ranges::find(missing, address) == missing.end()) {
                missing.push_back(address);
            }
        }
    }
    const bool enough =
        broken(Fault::majority_is_enough) && responses_.size() + 1 > (addresses.size() + 1) / 2;
    if (!missing.empty() && !enough) {
        return KeepWaiting{
            fmt::format("of the nodes in --join, {} responded, but there was no response from {}. "
                        "Bootstrapping needs all "
                        "listed nodes: start them, or remove them from --join",
                        responses_.empty() ? "no node" : fmt::format("{}", responses_.size()),
                        fmt::join(missing, ", "))};
    }
    if (!objection.empty()) {
        return KeepWaiting{objection};
    }
    for (const auto& [address, response] : responses_) {
        if (response.expect != expect_) {
            return KeepWaiting{
                fmt::format("{} was started with --bootstrap-expect {}, this node with {}: use the "
                            "same value on all nodes",
                            address, response.expect, expect_)};
        }
        if (response.head != head_) {
            return KeepWaiting{
                fmt::format("{} has a chain up to block {} ({}), but this node has one up to block "
                            "{} ({}). All initial members need the same chain: restore all of them "
                            "from the same archive to the same block, or import the same blocks",
                            address, response.head.number, short_text(response.head.hash),
                            head_.number, short_text(head_.hash))};
        }
        if (!response.promised) {
            return KeepWaiting{
                "another node is bootstrapping the cluster, and this node waits for it to finish"};
        }
    }
    return ours ? choose_members()
                : KeepWaiting{
                      "another node is bootstrapping the cluster, and this node waits for it to "
                      "finish"};
}

Verdict BootstrapProtocol::choose_members() {
    std::map<NodeId, Enode> others;
    for (const auto& [address, response] : responses_) {
        if (response.self.node_id != self_.node_id) {
            others[response.self.node_id] = response.self;
        }
    }
    if (others.size() + 1 < expect_) {
        return KeepWaiting{
            fmt::format("{} of {} expected nodes have been found; start the other nodes that "
                        "--bootstrap-expect requires",
                        others.size() + 1, expect_)};
    }
    if (expect_ > 1 && self_.host.empty()) {
        return KeepWaiting{"this node does not know its own address yet; set it with --advertise"};
    }
    InitialMembers initial_members{self_};
    for (const auto& [key, node] : others) {
        if (initial_members.size() < expect_) {
            initial_members.push_back(node);
        }
    }
    std::ranges::sort(initial_members, {}, &Enode::node_id);
    initial_members_ = std::move(initial_members);
    return Bootstrapped{initial_members_};
}

BootstrapRequest BootstrapProtocol::written() {
    written_ = true;
    return {.ballot = own_, .expect = expect_, .self = self_, .initial_members = initial_members_};
}

}  // namespace otento::sync
