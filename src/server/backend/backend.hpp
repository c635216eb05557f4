// rpc::Backend over the running node: what RPC threads may see and do. Never waits for the ledger
// or raft thread.
#pragma once

#include <cluster/p2p/network.hpp>
#include <server/rpc/backend.hpp>
#include <server/runtime/orderer_host.hpp>
#include <server/runtime/transaction_admission.hpp>

namespace otento::backend {

/// Without role, not active.
[[nodiscard]] rpc::ClusterMember to_cluster_member(const consensus::MemberAddress& address);

struct BackendOptions {
    std::string client_version;
    uint64_t network_id = 0;
    uint64_t raft_id = 0;
    rpc::NodeInfo info;    ///< Where this node thinks it is; the members know better.
    bool seconds = false;  ///< See displayed_time().
    /// Runs a task soon on a thread that may take its time; false: too much waits.
    std::function<bool(std::function<void()>)> run_elsewhere;
    /// What the other members say about us if we are none of them; empty: nothing of the kind.
    std::function<std::string()> non_member_notice;
    /// What damage of the chain's database means for readiness; empty: there is none.
    std::function<std::optional<rpc::Readiness>()> chain_notice;
    /// Why nothing can be said of the chain yet; empty: it can.
    std::function<std::string()> replay_notice;
    /// Why the chain may not be the cluster's, or a warning about its rules; empty: neither.
    std::function<std::optional<rpc::Readiness>()> identity_notice;
    /// Returns why the old blocks and states do not arrive, or an empty string.
    std::function<std::string()> history_notice;
    std::function<void(const Hash&)> request_rule_change;  ///< See rpc::Backend.
};

class NodeBackend final : public rpc::Backend {
  public:
    struct Parts {
        const chain::Chain& chain;
        std::shared_ptr<const txpool::PoolIndex> pool;
        runtime::TransactionAdmission& admission;
        runtime::RelayHost& relay;
        runtime::OrdererHost& orderer;
        runtime::LedgerHost& ledger;
        const p2p::Network& network;
        rpc::LocalAccounts& accounts;
        attestor::Attestor& attestation;
        consistency::Service* sessions = nullptr;  ///< Null if the session guarantees are off.
    };

    NodeBackend(BackendOptions options, Parts parts);

    [[nodiscard]] std::shared_ptr<const chain::ChainView> view() const override;
    void submit_transaction(Bytes encoded, std::function<void(rpc::SubmitAnswer)> done) override;
    void await_block(const Hash& tx_hash, uint64_t deadline_ns,
                     std::function<void()> done) override;
    void catch_up(uint64_t patience_ms, std::function<void(bool)> done) override;
    void find_copy(const Hash& tx_hash,
                   std::function<void(std::optional<uint64_t>)> done) const override;
    [[nodiscard]] types::RecoveredPtr pool_transaction(const Hash& hash) const override;
    [[nodiscard]] txpool::PoolCounts pool_counts() const override { return parts_.pool->counts(); }
    [[nodiscard]] txpool::Arrivals pool_arrivals(uint64_t from) const override {
        return parts_.pool->arrivals(from);
    }
    [[nodiscard]] std::vector<txpool::PoolIndex::Entry> pool_content(
        const std::optional<Address>& sender) const override;
    [[nodiscard]] Result<uint64_t, chain::ReadFault> pending_nonce(
        const Address& address) const override;

    [[nodiscard]] consistency::Service* sessions() const override { return parts_.sessions; }
    [[nodiscard]] attestor::Attestor* attestation() const override { return &parts_.attestation; }
    [[nodiscard]] rpc::LocalAccounts& local_accounts() override { return parts_.accounts; }

    [[nodiscard]] std::string client_version() const override;
    [[nodiscard]] uint64_t network_id() const override;
    [[nodiscard]] uint64_t peer_count() const override;
    [[nodiscard]] rpc::NodeInfo node_info() const override;
    [[nodiscard]] std::vector<rpc::PeerInfo> peers() const override;
    [[nodiscard]] uint64_t highest_block() const override;

    [[nodiscard]] uint64_t raft_id() const override { return options_.raft_id; }
    [[nodiscard]] std::string raft_role() const override;
    [[nodiscard]] std::optional<std::string> raft_leader() const override;
    [[nodiscard]] std::vector<rpc::ClusterMember> raft_cluster() const override;
    [[nodiscard]] std::optional<rpc::AutopilotView> autopilot() const override;

    void change_membership(rpc::MembershipCall call,
                           std::function<void(rpc::MembershipAnswer)> done) override;

    [[nodiscard]] std::string rule_change_objection() const override;
    void request_rule_change(const Hash& request) override {
        options_.request_rule_change(request);
    }

    [[nodiscard]] rpc::Readiness readiness() const override;
    [[nodiscard]] std::string metrics() const override;
    [[nodiscard]] eth_json::BlockTime time_of(const types::Header& header,
                                              rpc::TimeUnit unit) const override;

    /// From here on not ready: load balancers turn away before connections close.
    void begin_shutdown() noexcept { stopping_ = true; }

    /// Why this node is no member any more; empty: it is, or was never one.
    [[nodiscard]] std::string removed_reason() const;

  private:
    [[nodiscard]] std::string outside_reason() const;
    [[nodiscard]] std::string rejection_reason() const;
    BackendOptions options_;
    Parts parts_;
    std::atomic<bool> stopping_{false};
};

}  // namespace otento::backend
