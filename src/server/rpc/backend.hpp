// What the RPC namespaces need from the node, declared here and implemented by node/. Plain values
// only.
#pragma once

#include <cluster/autopilot/autopilot.hpp>
#include <cluster/consistency/service.hpp>
#include <common/base/bytes.hpp>
#include <common/base/error_code.hpp>
#include <common/base/result.hpp>
#include <common/base/uint256.hpp>
#include <ledger/chain/chain_view.hpp>
#include <ledger/eth_json/forms.hpp>
#include <ledger/txpool/pool_index.hpp>
#include <ledger/types/recovered_transaction.hpp>
#include <server/rpc/submission/local_accounts.hpp>
#include <server/rpc/time_unit.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::attestor {
class Attestor;
}

namespace otento::rpc {

/// Answer to a submitted transaction: its hash, or geth's text (JSON-RPC -32000).
struct SubmitAnswer {
    bool accepted = false;
    Hash hash;
    std::string error;
    bool known = false;               ///< Refused because it is here already, or in a block.
    const ErrorCode* code = nullptr;  ///< The rejection's stable code; null if it has none.
};

/// One element of raft_cluster (docs/reference/goquorum-network.md#cluster-members).
struct ClusterMember {
    uint64_t raft_id = 0;
    std::string node_id;  ///< 128 hex digits, no prefix.
    uint16_t p2p_port = 0;
    uint16_t raft_port = 0;
    std::string hostname;
    std::string role;  ///< "minter", "verifier", "learner" or "".
    bool node_active = false;
    std::optional<uint64_t> head_number = {};  ///< As of the last second; unknown while it is away.
};

/// This node and where it listens; admin_nodeInfo.
struct NodeInfo {
    ClusterMember self;  ///< As others know it, also while it is no member.
    std::string listen_host;
    uint16_t listen_port = 0;
    std::string datadir;
    uint64_t generation = 0;  ///< Increased by `otento restore` and `otento recover`.
    Hash rules{};             ///< The digest of the chain rules and the fork schedule.
};

/// A connection to another member; admin_peers.
struct PeerInfo {
    ClusterMember member;
    std::string remote;    ///< `address:port`
    bool inbound = false;  ///< The peer has dialed.
};

/// What an operator asks of the membership.
struct MembershipCall {
    enum class Action : uint8_t {
        add_peer,
        add_learner,
        promote,
        remove,
        hand_over,
        report_gone,
        set_autopilot,
    };
    Action action = Action::add_peer;
    std::string enode{};             ///< Of the add calls.
    uint64_t raft_id = 0;            ///< Of the others; hand_over: 0 for the best one.
    bool force = false;              ///< promote: although it is not in sync.
    autopilot::Settings settings{};  ///< Of set_autopilot.
};

struct MembershipAnswer {
    bool done = false;
    uint64_t raft_id = 0;
    std::string error;  ///< Why not (JSON-RPC -32000).
};

/// What otento_autopilot tells, as of the last second.
struct AutopilotView {
    uint64_t leader = 0;  ///< 0: nobody decides just now.
    autopilot::Settings settings{};
    autopilot::Decision next{};
    std::vector<autopilot::Record> members{};
    struct Event {
        uint64_t ago_ms = 0;
        std::string text{};
    };
    std::vector<Event> decisions{};
    uint64_t seen_ms = 0;  ///< In the time of the records.
};

/// Why a node is or is not ready; `/readyz` shows it.
struct Readiness {
    bool ready = false;
    std::string reason;
    /// The stable code of the reason: the name of a constant in server/backend/error_codes.hpp.
    std::string_view code{};
};

/// Thread-safe. Nothing here waits for the consensus or ledger thread; what has to calls back.
class Backend {
  public:
    Backend() = default;
    Backend(const Backend&) = delete;
    Backend& operator=(const Backend&) = delete;
    virtual ~Backend() = default;

    /// Never null once RPC listens.
    [[nodiscard]] virtual std::shared_ptr<const chain::ChainView> view() const = 0;
    /// Checks, pools and forwards one transaction; calls `done` once, from any thread, as soon as
    /// it is certain whether the transaction is safe.
    virtual void submit_transaction(Bytes encoded, std::function<void(SubmitAnswer)> done) = 0;
    /// Calls `done` once, from any thread: as soon as a block of this node's chain has the
    /// transaction, at the deadline, or earlier if this node cannot wait so long.
    virtual void await_block(const Hash& tx_hash, uint64_t deadline_ns,
                             std::function<void()> done) = 0;
    /// Calls `done` once, on a thread that may take its time: true if this node has applied, within
    /// `patience_ms`, everything that was committed when this was called.
    virtual void catch_up(uint64_t patience_ms, std::function<void(bool)> done) = 0;
    /// Calls `done` once, from any thread, with the raft id of the member that has accepted a
    /// transaction and had this node write down a copy; empty if there is no such copy, 0 if nobody
    /// remembers whose it is.
    virtual void find_copy(const Hash& tx_hash,
                           std::function<void(std::optional<uint64_t>)> done) const = 0;
    /// Null if it is not in the pool.
    [[nodiscard]] virtual types::RecoveredPtr pool_transaction(const Hash& hash) const = 0;
    [[nodiscard]] virtual txpool::PoolCounts pool_counts() const = 0;
    /// What has come into this node's pool since; UINT64_MAX: only where that list ends.
    [[nodiscard]] virtual txpool::Arrivals pool_arrivals(uint64_t from) const = 0;
    /// By sender and nonce; of one sender, or of all. All cost a walk over the pool.
    [[nodiscard]] virtual std::vector<txpool::PoolIndex::Entry> pool_content(
        const std::optional<Address>& sender) const = 0;
    /// Next nonce counting the local pool.
    [[nodiscard]] virtual Result<uint64_t, chain::ReadFault> pending_nonce(
        const Address& address) const = 0;

    /// Returns the provider of the session guarantees, or null if this node gives none.
    [[nodiscard]] virtual consistency::Service* sessions() const { return nullptr; }

    /// Returns the component that cosigns checkpoints and makes proofs, or null if there is none.
    [[nodiscard]] virtual attestor::Attestor* attestation() const { return nullptr; }

    /// The accounts this node signs for.
    [[nodiscard]] virtual LocalAccounts& local_accounts() = 0;

    [[nodiscard]] virtual std::string client_version() const = 0;
    [[nodiscard]] virtual uint64_t network_id() const = 0;
    [[nodiscard]] virtual uint64_t peer_count() const = 0;
    [[nodiscard]] virtual NodeInfo node_info() const = 0;
    [[nodiscard]] virtual std::vector<PeerInfo> peers() const = 0;
    /// Head the leader has committed, as far as this node knows; equal to the own head when in
    /// sync.
    [[nodiscard]] virtual uint64_t highest_block() const = 0;

    [[nodiscard]] virtual uint64_t raft_id() const = 0;  ///< 0: none yet.
    [[nodiscard]] virtual std::string raft_role()
        const = 0;  ///< GoQuorum's words; empty: no member.
    [[nodiscard]] virtual std::optional<std::string> raft_leader()
        const = 0;  ///< Node id, if known.
    [[nodiscard]] virtual std::vector<ClusterMember> raft_cluster() const = 0;

    /// Empty: this node is no member.
    [[nodiscard]] virtual std::optional<AutopilotView> autopilot() const = 0;
    /// Calls `done` exactly once, from any thread, when the change is committed or refused, or
    /// after a deadline.
    virtual void change_membership(MembershipCall call,
                                   std::function<void(MembershipAnswer)> done) = 0;

    /// Returns why the cluster cannot take a new fork now, or an empty string if it can.
    [[nodiscard]] virtual std::string rule_change_objection() const {
        return "this node is not a member of the cluster yet";
    }
    /// Keeps asking the leader to record an encoded chain::RuleChange, until it is called with
    /// zero.
    virtual void request_rule_change(const Hash& /*request*/) {}

    [[nodiscard]] virtual Readiness readiness() const = 0;
    /// Prometheus text exposition.
    [[nodiscard]] virtual std::string metrics() const = 0;
    /// Returns a block's timestamp in the unit that a client has chosen.
    [[nodiscard]] virtual eth_json::BlockTime time_of(const types::Header& header,
                                                      TimeUnit unit) const = 0;
};

}  // namespace otento::rpc
