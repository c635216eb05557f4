// The protocol by which empty nodes agree on the initial members of a new cluster
// (--bootstrap-expect). It is a pure state machine without sockets, files, clocks or threads. Each
// initial member then starts as if an operator had written the list to static-nodes.json.
//
// The nodes must never agree on two different lists. A node completes a round only if every node
// that any participant knows of has promised to support it, and a promise to a later round aborts
// the node's own round. Of two nodes that try at once, one must ask the other, so at most one
// succeeds. Only the final list is stored on disk: a node that restarts loses its promises, but it
// also loses its own round.
#pragma once

#include <ledger/config/enode.hpp>

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

namespace otento::sync {

/// Identifies one bootstrap round. A later round compares greater; the node ID breaks ties.
struct Ballot {
    uint64_t round = 0;
    config::NodeId node{};
    friend auto operator<=>(const Ballot&, const Ballot&) = default;
};

using InitialMembers = std::vector<config::Enode>;

/// The newest block of a bootstrapping node: the genesis block, or the head of an imported or
/// restored chain. All initial members must have the same head.
struct ChainHead {
    uint64_t number = 0;
    Hash hash{};
    friend bool operator==(const ChainHead&, const ChainHead&) = default;
};

/// Asks a node to support a bootstrap round, or announces the result of that round.
struct BootstrapRequest {
    Ballot ballot{};
    uint64_t expect = 0;
    /// The enode of the node that sends this message. Its host is empty if that node does not know
    /// its own address.
    config::Enode self{};
    /// The agreed initial members of the new cluster, if this request announces the result of a
    /// bootstrap round; otherwise empty.
    InitialMembers initial_members{};
};

/// A node's response to a BootstrapRequest.
struct BootstrapResponse {
    bool promised = false;
    /// The number of the highest bootstrap round that the responding node has promised to support.
    uint64_t round = 0;
    uint64_t expect = 0;
    config::Enode self{};
    bool formed = false;  ///< True if the responder belongs to an existing cluster.
    InitialMembers
        initial_members{};    ///< The initial members of the existing cluster, if they are known.
    InitialMembers others{};  ///< Other nodes that have recently sent requests to the responder.
    std::string seen_host;    ///< The requester's address as the responder sees it.
    ChainHead head{};
};

/// Verdict of a bootstrap round: no decision yet. `reason` explains why, for the operator.
struct KeepWaiting {
    std::string reason;
};
/// Verdict of a bootstrap round: the initial members are agreed. The caller must store them and
/// then announce them to the other nodes.
struct Bootstrapped {
    InitialMembers initial_members;
};
/// Verdict of a bootstrap round: a cluster exists without this node, which should join it.
struct ClusterExists {};
using Verdict = std::variant<KeepWaiting, Bootstrapped, ClusterExists>;

/// One node's state in the bootstrap protocol. The caller sends the messages and stores the result.
class BootstrapProtocol {
  public:
    /// Creates this node's state for the protocol that bootstraps a cluster.
    /// @param expect  The number of initial members.
    /// @param initial_members  The initial members of the cluster that this node already belongs
    ///     to; empty if it belongs to none.
    BootstrapProtocol(config::Enode self, uint64_t expect, InitialMembers initial_members = {},
                      ChainHead head = {});

    /// Handles a request from another node, which connected from `seen_host`, and returns the
    /// response.
    [[nodiscard]] BootstrapResponse handle_request(const BootstrapRequest& request,
                                                   const std::string& seen_host);
    /// Returns and clears the initial members that another node has announced; empty if there was
    /// no announcement. The caller must store them if they include this node.
    [[nodiscard]] InitialMembers take_announced();

    /// Starts a round and returns its request. The caller sends it to all nodes named by --join and
    /// to known_addresses().
    [[nodiscard]] BootstrapRequest begin();
    /// Returns the HOST:PORT of the nodes that have recently sent requests or that responses in the
    /// last round mentioned.
    [[nodiscard]] std::vector<std::string> known_addresses() const;
    /// Records the response that the node at `address` (HOST:PORT) gave in the current round.
    void record_response(const std::string& address, BootstrapResponse response);
    /// Evaluates the responses of the current round and returns the verdict.
    /// @param addresses  The nodes that must all have responded.
    /// @param objection  A reason why no new cluster may be created; empty if there is none.
    [[nodiscard]] Verdict decide(const std::vector<std::string>& addresses,
                                 const std::string& objection = {});
    /// Records that the initial members are durably stored. They are not revealed to other nodes
    /// before that, because a crash could lose them and leave the others trying to join a cluster
    /// that never started.
    /// @return  The announcement to send to the other nodes.
    [[nodiscard]] BootstrapRequest written();

  private:
    struct Requester {
        config::Enode node;
        /// How many more of its own bootstrap rounds this node remembers the requesting node.
        uint64_t rounds_left = 0;
    };

    [[nodiscard]] bool is_self(const std::string& address) const;
    [[nodiscard]] Verdict choose_members();

    config::Enode self_;
    const uint64_t expect_;
    const ChainHead head_;
    /// The ballot (round number and node ID) of the latest bootstrap round that this node has
    /// promised to support, which may be its own round.
    Ballot promise_;
    Ballot own_;  ///< The ballot of this node's current round.
    /// The highest bootstrap round number that any other node has reported in a response.
    uint64_t latest_round_ = 0;
    std::map<std::string, BootstrapResponse> responses_;
    std::map<config::NodeId, Requester> requesters_;
    /// Addresses of nodes that responses in the last round mentioned.
    std::vector<std::string> mentioned_;
    InitialMembers initial_members_;
    bool written_ = false;
    InitialMembers announced_;
};

/// Returns the node's p2p address as HOST:PORT.
[[nodiscard]] std::string p2p_address_of(const config::Enode& node);
[[nodiscard]] bool contains(const InitialMembers& initial_members, const config::NodeId& node);

}  // namespace otento::sync
