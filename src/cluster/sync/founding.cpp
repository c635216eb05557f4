#include <cluster/sync/founding.hpp>

#include <cluster/sync/founding_fault.hpp>
#include <common/base/hex.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace otento::sync {

using config::Enode;
using config::NodeId;
using Fault = FoundingFault;

namespace {

/// A node is dropped from the known nodes if it sends no request during this many local rounds.
constexpr uint64_t ASKER_ROUNDS = 60;

std::string short_text(const Hash& hash) {
    return to_hex0x(BytesView(hash).first(4)) + "…";
}

}  // namespace

std::string place_of(const Enode& node) {
    return fmt::format("{}:{}", node.host, node.tcp_port);
}

bool contains(const InitialMembers& founders, const NodeId& node) {
    return std::ranges::find(founders, node, &Enode::node_id) != founders.end();
}

Founding::Founding(Enode self, uint64_t expect, InitialMembers founders, ChainHead head)
    : self_(std::move(self)),
      expect_(expect),
      head_(head),
      founders_(std::move(founders)),
      written_(!founders_.empty()) {}

bool Founding::is_self(const std::string& place) const {
    return !self_.host.empty() && place == place_of(self_);
}

FoundResponse Founding::answer(const FoundRequest& request, const std::string& seen_host) {
    Enode asker = request.self;
    if (asker.host.empty()) {
        asker.host = seen_host;
    }
    FoundResponse out{.expect = expect_, .self = self_, .seen_host = seen_host, .head = head_};
    for (const auto& [key, other] : askers_) {
        if (key != asker.node_id) {
            out.others.push_back(other.node);
        }
    }
    askers_[asker.node_id] = {.node = asker, .rounds_left = ASKER_ROUNDS};
    if (!founders_.empty() && !broken(Fault::ledger_is_hidden)) {
        out.formed = written_;
        out.founders = written_ ? founders_ : InitialMembers{};
    } else if (!request.founders.empty()) {
        if (request.ballot == promise_) {
            told_ = request.founders;
            // A node that is not an initial member stays free to bootstrap, in case they are all
            // lost.
            founders_ = contains(told_, self_.node_id) ? told_ : InitialMembers{};
        }
    } else if (request.ballot >= promise_) {  // Equal if this node was reached under two addresses.
        promise_ = request.ballot;
        out.promised = true;
    }
    out.round = promise_.round;
    return out;
}

InitialMembers Founding::take_told() {
    return std::exchange(told_, {});
}

std::vector<std::string> Founding::places() const {
    std::vector<std::string> out = mentioned_;
    for (const auto& [key, asker] : askers_) {
        out.push_back(place_of(asker.node));
    }
    return out;
}

FoundRequest Founding::begin() {
    own_ = {.round = std::max(promise_.round, latest_round_) + 1, .node = self_.node_id};
    promise_ = own_;
    heard_.clear();
    mentioned_.clear();
    for (auto& [key, asker] : askers_) {
        --asker.rounds_left;
    }
    std::erase_if(askers_, [](const auto& entry) { return entry.second.rounds_left == 0; });
    return {.ballot = own_, .expect = expect_, .self = self_, .founders = {}};
}

void Founding::hear(const std::string& place, FoundResponse response) {
    if (self_.host.empty()) {
        self_.host = response.seen_host;
    }
    if (response.self.host.empty()) {
        response.self.host = place.substr(0, place.rfind(':'));
    }
    for (const Enode& other : response.others) {
        mentioned_.push_back(place_of(other));
    }
    latest_round_ = std::max(latest_round_, response.round);
    heard_[place] = std::move(response);
}

Verdict Founding::decide(const std::vector<std::string>& places, const std::string& objection) {
    const bool ours = promise_ == own_ || broken(Fault::promise_is_forgotten);
    for (const auto& [place, response] : heard_) {
        if (!response.formed) {
            continue;
        }
        if (!ours && !broken(Fault::late_answer_is_believed)) {
            return KeepWaiting{"another node is bootstrapping the cluster"};
        }
        if (!contains(response.founders, self_.node_id)) {
            return LedgerExists{};
        }
        founders_ = response.founders;
        return Founded{founders_};
    }
    std::vector<std::string> missing;
    for (const auto& wanted : {std::span(places), std::span<const std::string>(mentioned_)}) {
        for (const std::string& place : wanted) {
            if (!heard_.contains(place) && !is_self(place) &&
                std::ranges::find(missing, place) == missing.end()) {
                missing.push_back(place);
            }
        }
    }
    const bool enough =
        broken(Fault::majority_is_enough) && heard_.size() + 1 > (places.size() + 1) / 2;
    if (!missing.empty() && !enough) {
        return KeepWaiting{
            fmt::format("{} responded, but there was no response from {}. Bootstrapping needs all "
                        "listed nodes: start them, or remove them from --join",
                        heard_.empty() ? "no node" : fmt::format("{}", heard_.size()),
                        fmt::join(missing, ", "))};
    }
    if (!objection.empty()) {
        return KeepWaiting{objection};
    }
    for (const auto& [place, response] : heard_) {
        if (response.expect != expect_) {
            return KeepWaiting{
                fmt::format("{} was started with --bootstrap-expect {}, this node with {}: use the "
                            "same value on all nodes",
                            place, response.expect, expect_)};
        }
        if (response.head != head_) {
            return KeepWaiting{
                fmt::format("{} has a chain up to block {} ({}), but this node has one up to block "
                            "{} ({}). All initial members need the same chain: restore all of them "
                            "from the same archive to the same block, or import the same blocks",
                            place, response.head.number, short_text(response.head.hash),
                            head_.number, short_text(head_.hash))};
        }
        if (!response.promised) {
            return KeepWaiting{"another node is bootstrapping the cluster"};
        }
    }
    return ours ? found() : KeepWaiting{"another node is bootstrapping the cluster"};
}

Verdict Founding::found() {
    std::map<NodeId, Enode> others;
    for (const auto& [place, response] : heard_) {
        if (response.self.node_id != self_.node_id) {
            others[response.self.node_id] = response.self;
        }
    }
    if (others.size() + 1 < expect_) {
        return KeepWaiting{
            fmt::format("{} of {} expected nodes have been found", others.size() + 1, expect_)};
    }
    if (expect_ > 1 && self_.host.empty()) {
        return KeepWaiting{"this node does not know its own address yet; set it with --advertise"};
    }
    InitialMembers founders{self_};
    for (const auto& [key, node] : others) {
        if (founders.size() < expect_) {
            founders.push_back(node);
        }
    }
    std::ranges::sort(founders, {}, &Enode::node_id);
    founders_ = std::move(founders);
    return Founded{founders_};
}

FoundRequest Founding::written() {
    written_ = true;
    return {.ballot = own_, .expect = expect_, .self = self_, .founders = founders_};
}

}  // namespace otento::sync
