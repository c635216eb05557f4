// Simulates bootstrapping nodes that start, stop, lose their disks and suffer one-way partitions,
// in an order determined by a seed.
#pragma once

#include <cluster/sync/bootstrap_protocol.hpp>
#include <common/base/random.hpp>

#include <fmt/format.h>

#include <memory>
#include <optional>
#include <string>

namespace otento::sync::testing {

class BootstrapSimulation {
  public:
    /// @param nodes  The total number of nodes, at least `expect`.
    BootstrapSimulation(uint64_t seed, size_t nodes, uint64_t expect)
        : random_(seed),
          delivery_(seed % 2 == 0 ? 150 : 700),
          expect_(expect),
          nodes_(nodes),
          reaches_(nodes * nodes, true) {
        for (size_t i = 0; i < nodes; ++i) {
            new_disk(i);
        }
    }

    /// Runs `steps` random steps. Returns the first violated invariant, or an empty string.
    [[nodiscard]] std::string run(size_t steps) {
        for (size_t i = 0; i < steps && problem_.empty(); ++i) {
            step(false);
        }
        return problem_;
    }

    /// Starts all nodes and repairs the network. Returns an empty string if all nodes learn of one
    /// cluster within `steps`, or else the error.
    [[nodiscard]] std::string heal(size_t steps) {
        reaches_.assign(reaches_.size(), true);
        delivery_ = 700;
        for (size_t i = 0; i < nodes_.size(); ++i) {
            if (!nodes_[i].engine) {
                start(i);
            }
        }
        for (size_t i = 0; i < steps && problem_.empty() && !settled(); ++i) {
            step(true);
        }
        return !problem_.empty() ? problem_ : settled() ? "" : "no ledger though everybody is here";
    }

  private:
    static constexpr uint64_t QUIET_MAX = 200;

    struct Node {
        std::unique_ptr<BootstrapProtocol> engine;  ///< Null while the node is down.
        uint64_t restarts = 0;
        config::NodeId key;
        InitialMembers disk;
        InitialMembers writing;  ///< Initial members that are agreed but not yet on disk.
        bool outside = false;
        bool in_round = false;
        BootstrapRequest request;
        std::vector<std::string> addresses;
        size_t open = 0;   ///< The number of requests that await a response.
        size_t quiet = 0;  ///< How many turns the node skips after it has made a promise.
    };
    struct Message {
        size_t from;
        size_t to;
        uint64_t restarts;  ///< The sender's restart count when it sent the request.
        uint64_t round;
        BootstrapRequest request;
        std::optional<BootstrapResponse> response;
    };

    static std::string host(size_t node) { return fmt::format("node{}", node); }
    [[nodiscard]] config::Enode enode(size_t node) const {
        return {.node_id = nodes_[node].key,
                .host = host(node),
                .tcp_port = 1,
                .discport = 0,
                .raft_port = 2};
    }
    bool reaches(size_t from, size_t to) { return reaches_[from * nodes_.size() + to]; }

    void new_disk(size_t node) {
        nodes_[node].disk.clear();
        for (size_t i = 0; i < 8; ++i) {
            nodes_[node].key.bytes[i] = static_cast<uint8_t>(random_.below(256));
        }
    }

    void start(size_t at) {
        Node& node = nodes_[at];
        ++node.restarts;
        node.engine = std::make_unique<BootstrapProtocol>(enode(at), expect_, node.disk);
        node.writing.clear();
        node.outside = node.in_round = false;
    }

    [[nodiscard]] bool settled() const {
        return std::ranges::any_of(nodes_, [](const Node& node) { return !node.disk.empty(); }) &&
               std::ranges::all_of(
                   nodes_, [](const Node& node) { return !node.disk.empty() || node.outside; });
    }

    void begin(size_t at) {
        Node& node = nodes_[at];
        node.addresses = node.engine->known_addresses();
        for (size_t to = 0; to < nodes_.size(); ++to) {
            const std::string address = fmt::format("{}:1", host(to));
            if (to != at && std::ranges::find(node.addresses, address) == node.addresses.end()) {
                node.addresses.push_back(address);
            }
        }
        node.request = node.engine->begin();
        node.in_round = true;
        send(at, node.request);
    }

    void send(size_t from, const BootstrapRequest& request) {
        nodes_[from].open = nodes_.size() - 1;
        for (size_t to = 0; to < nodes_.size(); ++to) {
            if (to != from) {
                messages_.push_back(
                    {from, to, nodes_[from].restarts, request.ballot.round, request, {}});
            }
        }
    }

    void deliver() {
        const size_t at = random_.below(messages_.size());
        Message message = std::move(messages_[at]);
        messages_.erase(messages_.begin() + static_cast<std::ptrdiff_t>(at));
        Node& requester = nodes_[message.from];
        const bool waits = requester.engine && requester.restarts == message.restarts &&
                           requester.in_round && requester.request.ballot.round == message.round;
        if (message.response) {
            if (waits) {
                --requester.open;
                requester.engine->record_response(fmt::format("{}:1", host(message.to)),
                                                  *message.response);
            }
            return;
        }
        Node& responder = nodes_[message.to];
        if (!responder.engine || !reaches(message.from, message.to)) {
            requester.open -= waits ? 1 : 0;  // The connection is refused or times out.
            return;
        }
        message.response = responder.engine->handle_request(message.request, host(message.from));
        if (message.response->promised) {
            responder.quiet = random_.below(QUIET_MAX);
        }
        if (InitialMembers announced = responder.engine->take_announced(); !announced.empty()) {
            take(message.to, std::move(announced));
        }
        messages_.push_back(std::move(message));
    }

    void take(size_t at, InitialMembers initial_members) {
        Node& node = nodes_[at];
        node.in_round = false;
        if (contains(initial_members, node.key)) {
            node.writing = std::move(initial_members);
        } else {
            node.outside = true;
        }
    }

    void decide(size_t at) {
        Node& node = nodes_[at];
        node.in_round = false;
        const Verdict verdict = node.engine->decide(node.addresses);
        if (const auto* bootstrapped = std::get_if<Bootstrapped>(&verdict)) {
            take(at, bootstrapped->initial_members);
        } else {
            node.outside = std::holds_alternative<ClusterExists>(verdict);
        }
    }

    void write(size_t at) {
        Node& node = nodes_[at];
        node.disk = std::exchange(node.writing, {});
        for (const Node& other : nodes_) {
            if (!other.disk.empty() && other.disk != node.disk) {
                problem_ = "two ledgers";
            }
        }
        if (node.disk.size() != expect_) {
            problem_ = "another number of founders";
        }
        send(at, node.engine->written());
    }

    void act(size_t at) {
        Node& node = nodes_[at];
        if (!node.writing.empty()) {
            write(at);
        } else if (node.in_round) {
            if (node.open == 0 || random_.chance(20)) {
                decide(at);
            }
        } else if (node.quiet != 0) {
            --node.quiet;
        } else if (node.disk.empty() && (!node.outside || random_.chance(50))) {
            begin(at);  // A node that cannot join checks whether the cluster still exists.
        }
    }

    void step(bool healthy) {
        const size_t at = random_.below(nodes_.size());
        Node& node = nodes_[at];
        if (!messages_.empty() && random_.chance(delivery_)) {
            deliver();
        } else if (!healthy && random_.chance(40)) {
            reaches_[random_.below(reaches_.size())] = random_.chance(600);
        } else if (!healthy && node.engine && random_.chance(60)) {
            node.engine.reset();
            if (random_.chance(400)) {
                new_disk(at);
            }
        } else if (node.engine) {
            act(at);
        } else {
            start(at);
        }
    }

    Random random_;
    uint32_t delivery_;  ///< The share of steps that deliver a message, per thousand.
    const uint64_t expect_;
    std::vector<Node> nodes_;
    std::vector<bool> reaches_;
    std::vector<Message> messages_;
    std::string problem_;
};

}  // namespace otento::sync::testing
