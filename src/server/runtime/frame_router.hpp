// What p2p tells, handed to the threads that own the answer.
#pragma once

#include <cluster/p2p/log_limit.hpp>
#include <cluster/p2p/network.hpp>
#include <cluster/sync/known_logs.hpp>
#include <cluster/sync/requests.hpp>
#include <cluster/sync/state_server.hpp>
#include <server/runtime/consistency_host.hpp>
#include <server/runtime/contract_allowlist.hpp>
#include <server/runtime/ledger_host.hpp>
#include <server/runtime/orderer_host.hpp>
#include <server/runtime/permissions.hpp>

#include <atomic>
#include <map>

namespace otento::runtime {

class FrameRouter final : public p2p::NetworkEvents {
  public:
    /// All outlive the network's thread.
    struct Parts {
        OrdererHost& raft;
        LedgerHost& ledger;
        RelayHost& relay;
        ConsistencyHost& consistency;
        sync::StateServer& state;
        const chain::Chain& chain;
        std::function<void()> maybe_removed;  ///< Somebody says that we are no member.
        /// Takes over what a removed node has accepted; false if it cannot now.
        std::function<bool(sync::HandoffRequest, std::function<void(std::vector<std::string>)>)>
            accept_handoff;
        /// With whom the ledger was founded, as far as this node knows.
        std::function<sync::InitialMembers()> founders;
        std::string join_token;    ///< Adds whoever brings it; empty: nobody.
        Permissions& permissions;  ///< The network thread's.
        const ContractAllowlist& contract_allowlist;
        std::function<void()> log_lost;  ///< A member knows this node's ID with another Raft log.
        /// Returns true for a member that joined after the end of this node's log.
        std::function<bool(const p2p::NodeKey&)> joined_later;
        /// Cosigns a checkpoint on another thread and passes on the encoded response. Returns false
        /// if too many tasks are waiting.
        std::function<bool(const sync::GetCosignature&, std::function<void(Bytes)>)> cosign;
    };
    FrameRouter(Parts parts, sync::KnownLogs known_logs)
        : parts_(std::move(parts)), known_logs_(std::move(known_logs)) {}

    /// Questions are dropped before.
    void connect(p2p::Network& network) noexcept { network_.store(&network); }

    void on_raft_frame(uint64_t from, Bytes frame) override;
    void on_frame(uint64_t from, p2p::Channel channel, Bytes frame) override;
    void on_question(p2p::Question question) override;
    void on_peer(uint64_t raft_id, bool connected) override;
    void on_lost(uint64_t raft_id) override;
    [[nodiscard]] bool admit(uint64_t raft_id, uint64_t log_birth) override;
    [[nodiscard]] bool permits(const p2p::NodeKey& node_key) override;
    [[nodiscard]] bool was_member(const p2p::NodeKey& node_key) override;
    void on_refused(uint64_t raft_id, p2p::Refusal reason) override;

  private:
    /// Answers one conversation, from any thread.
    using Answer = std::function<void(Bytes)>;
    void answer_who(const p2p::Question& question, const sync::JoinRequest& who,
                    const Answer& answer);
    [[nodiscard]] bool has_lost_log(uint64_t raft_id) const;
    [[nodiscard]] bool is_evicted(const p2p::NodeKey& node_key) const;
    void answer_standing(const Answer& answer) const;
    void answer_hand_on(sync::HandoffRequest given, const Answer& answer);
    void answer_member(const sync::Request& question, Answer answer);
    void answer_anchor(const sync::GetAnchor& question, Answer answer);

    const Parts parts_;
    sync::KnownLogs known_logs_;  // The network thread's.
    struct OtherLog {
        uint64_t birth = 0;
        std::chrono::steady_clock::time_point since{};
    };
    std::map<uint64_t, OtherLog> strange_logs_;  // The network thread's; told once each.
    p2p::LogLimit token_log_;                    // The network thread's.
    bool told_twice_ = false;                    // The network thread's.
    std::atomic<p2p::Network*> network_{nullptr};
};

}  // namespace otento::runtime
