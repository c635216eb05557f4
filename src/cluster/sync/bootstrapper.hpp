// Bootstraps a new cluster together with other empty nodes (--bootstrap-expect). The Bootstrapper
// exchanges requests with them and writes the agreed initial members to static-nodes.json, from
// which the node then starts. It owns a thread. The protocol itself is in bootstrap_protocol.hpp.
#pragma once

#include <cluster/p2p/network.hpp>
#include <cluster/sync/bootstrap_protocol.hpp>
#include <cluster/sync/dialer.hpp>
#include <cluster/sync/join_names.hpp>
#include <common/base/inbox.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <thread>

namespace otento::sync {

struct BootstrapOptions {
    Dialer dialer;
    p2p::NetworkOptions network;
    /// This node's host. If empty, it is learned from the peers' responses.
    std::string advertise_host;
    /// The number of initial members (--bootstrap-expect).
    uint64_t expect = 0;
    JoinNames names;
    std::string list_file;  ///< Path of the static-nodes.json to write.
    ChainHead head{};
    /// Returns a reason why no new cluster may be created, or an empty string if there is none. It
    /// is called only after all known nodes have responded.
    std::function<std::string()> objection{};
};

enum class BootstrapOutcome {
    bootstrapped,    ///< static-nodes.json has been written. The node should start as a member.
    cluster_exists,  ///< A cluster exists without this node. The node should join it.
};

class Bootstrapper final : public p2p::NetworkEvents {
  public:
    /// Starts listening for other nodes. No request is sent before begin().
    /// @param finished  Called once with the outcome, on the bootstrapper's thread.
    [[nodiscard]] static Result<std::unique_ptr<Bootstrapper>, std::string> start(
        BootstrapOptions options, std::function<void(BootstrapOutcome)> finished);
    Bootstrapper(const Bootstrapper&) = delete;
    Bootstrapper& operator=(const Bootstrapper&) = delete;
    ~Bootstrapper() override;

    /// Starts the thread that sends bootstrap requests to the other nodes.
    void begin();
    /// Returns a status message that says what the bootstrap is waiting for. Any thread may call
    /// it.
    [[nodiscard]] std::string progress() const { return *progress_.get(); }
    void stop();

    void on_raft_frame(uint64_t, Bytes) override {}
    void on_frame(uint64_t, p2p::Channel, Bytes) override {}
    void on_peer(uint64_t, bool) override {}
    void on_question(p2p::Question incoming) override;

  private:
    Bootstrapper(BootstrapOptions options, std::function<void(BootstrapOutcome)> finished);
    void run();
    /// Runs one round of requests to all known nodes. Returns true if the bootstrap has finished or
    /// was stopped.
    [[nodiscard]] bool try_once();
    [[nodiscard]] std::string find_objection();
    [[nodiscard]] BootstrapResponse send_request(const JoinTarget& address,
                                                 const BootstrapRequest& request,
                                                 std::string& problem) const;
    [[nodiscard]] bool store_and_announce(const InitialMembers& initial_members,
                                          const std::vector<JoinTarget>& others);
    void report(const std::string& text);

    const BootstrapOptions options_;
    const std::function<void(BootstrapOutcome)> finished_;
    Guarded<std::unique_ptr<BootstrapProtocol>> protocol_;
    std::atomic<p2p::Network*> ready_network_{nullptr};
    std::unique_ptr<p2p::Network> network_;
    Published<std::string> progress_;
    // Only the bootstrapper's thread uses the next three members.
    std::chrono::steady_clock::time_point logged_at_{};
    std::string objection_;
    std::chrono::steady_clock::time_point objection_until_{};
    /// True after this node has promised to support another node's attempt to bootstrap the
    /// cluster. This node then delays its own attempt.
    std::atomic<bool> promised_ = false;
    std::atomic<bool> stopping_ = false;
    Inbox<bool> wake_{1};
    std::thread thread_;
};

}  // namespace otento::sync
