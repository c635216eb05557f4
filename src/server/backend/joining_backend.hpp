// rpc::Backend of a node that is no member yet: serves what its chain has, says what it waits for.
#pragma once

#include <ledger/chain/chain.hpp>
#include <ledger/chain/lost_view.hpp>
#include <server/backend/displayed_time.hpp>
#include <server/backend/error_codes.hpp>
#include <server/backend/metrics.hpp>
#include <server/rpc/backend.hpp>

namespace otento::backend {

class JoiningBackend final : public rpc::Backend {
  public:
    struct Parts {
        const chain::Chain& chain;
        std::function<std::string()> progress;  ///< What it waits for.
        /// Returns true if it waits for the cosignatures that its policy requires.
        std::function<bool()> awaits_cosignatures;
        attestor::Attestor& attestation;
        rpc::LocalAccounts& accounts;
        std::string client_version;
        uint64_t network_id = 0;
        rpc::NodeInfo info;
        bool seconds = false;  ///< See displayed_time().
        bool lost = false;     ///< The chain had more than it has now.
    };
    explicit JoiningBackend(Parts parts) : parts_(std::move(parts)) {}

    [[nodiscard]] std::shared_ptr<const chain::ChainView> view() const override {
        if (parts_.lost) {
            return std::make_shared<const chain::LostView>(
                parts_.chain.view(),
                "this node's chain was lost and is being fetched from another member: send the "
                "request to another node");
        }
        return parts_.chain.view();
    }
    void submit_transaction(Bytes, std::function<void(rpc::SubmitAnswer)> done) override {
        done({.accepted = false, .hash = {}, .error = parts_.progress()});
    }
    void await_block(const Hash&, uint64_t, std::function<void()> done) override { done(); }
    void catch_up(uint64_t, std::function<void(bool)> done) override { done(false); }
    void find_copy(const Hash&, std::function<void(std::optional<uint64_t>)> done) const override {
        done(std::nullopt);
    }
    [[nodiscard]] types::RecoveredPtr pool_transaction(const Hash&) const override {
        return nullptr;
    }
    [[nodiscard]] txpool::Arrivals pool_arrivals(uint64_t) const override { return {}; }
    [[nodiscard]] txpool::PoolCounts pool_counts() const override { return {}; }
    [[nodiscard]] std::vector<txpool::PoolIndex::Entry> pool_content(
        const std::optional<Address>&) const override {
        return {};
    }
    [[nodiscard]] Result<uint64_t, chain::ReadFault> pending_nonce(
        const Address& address) const override {
        return chain::next_nonce(*view(), address);
    }
    [[nodiscard]] attestor::Attestor* attestation() const override { return &parts_.attestation; }
    [[nodiscard]] rpc::LocalAccounts& local_accounts() override { return parts_.accounts; }

    [[nodiscard]] std::string client_version() const override { return parts_.client_version; }
    [[nodiscard]] uint64_t network_id() const override { return parts_.network_id; }
    [[nodiscard]] uint64_t peer_count() const override { return 0; }
    [[nodiscard]] rpc::NodeInfo node_info() const override { return parts_.info; }
    [[nodiscard]] std::vector<rpc::PeerInfo> peers() const override { return {}; }
    [[nodiscard]] uint64_t highest_block() const override {
        return parts_.chain.view()->head_number() + 1;  // There is more than we have.
    }
    [[nodiscard]] uint64_t raft_id() const override { return 0; }
    [[nodiscard]] std::string raft_role() const override { return ""; }
    [[nodiscard]] std::optional<std::string> raft_leader() const override { return std::nullopt; }
    [[nodiscard]] std::vector<rpc::ClusterMember> raft_cluster() const override { return {}; }
    [[nodiscard]] std::optional<rpc::AutopilotView> autopilot() const override { return {}; }
    void change_membership(rpc::MembershipCall,
                           std::function<void(rpc::MembershipAnswer)> done) override {
        done({.done = false,
              .raft_id = 0,
              .error = "node not part of raft cluster. operations not allowed"});
    }
    [[nodiscard]] rpc::Readiness readiness() const override {
        return {.ready = false,
                .reason = (parts_.lost ? "this node's chain was lost and must be fetched from "
                                         "another running member: "
                                       : "") +
                          parts_.progress(),
                .code = parts_.awaits_cosignatures() ? STATE_NOT_ATTESTED.name : JOINING.name};
    }
    [[nodiscard]] std::string metrics() const override {
        const auto view = parts_.chain.view();
        Readings readings;
        readings.ledger.head = view->head_number();
        readings.ledger.applied_index = view->applied_index();
        readings.chain = &parts_.chain;
        return metrics_text(readings);
    }
    [[nodiscard]] eth_json::BlockTime time_of(const types::Header& header,
                                              rpc::TimeUnit unit) const override {
        return displayed_time(header, parts_.chain.config(), shows_seconds(unit, parts_.seconds));
    }

  private:
    const Parts parts_;
};

}  // namespace otento::backend
