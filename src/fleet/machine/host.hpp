// The host process of a local fleet. It observes the nodes, the cluster's members and the load
// balancer, performs the next action, and serves the control API. It runs on one thread and stores
// its state in the fleet's directory, so it may be killed at any time.
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <fleet/cluster_client/cluster_client.hpp>
#include <fleet/haproxy/haproxy.hpp>
#include <fleet/machine/balancer_certificate.hpp>
#include <fleet/machine/children.hpp>
#include <fleet/machine/control.hpp>
#include <fleet/machine/plan.hpp>

#include <deque>
#include <map>

namespace otento::machine {

/// Supervises the nodes, load balancer and demo wallet of one local fleet.
class Host {
  public:
    Host(std::string folder, Fleet fleet);

    /// Supervises the fleet until a client calls fleet_down or `stop_wanted` returns true. In the
    /// second case, the nodes and the load balancer keep running.
    [[nodiscard]] Result<void, std::string> run(bool (*stop_wanted)());

    /// Stops the processes of a fleet whose host process is no longer running.
    [[nodiscard]] Result<void, std::string> end();

  private:
    struct Event {
        uint64_t at_ms = 0;
        std::string text{};
    };
    /// Records that `node` entered `state` at Unix time `at_ms`, for the history on the status
    /// page.
    struct Change {
        uint64_t at_ms = 0;
        std::string node{};
        std::string_view state{};
    };
    /// Why a node, the balancer or the wallet has failed since it last worked.
    struct Failure {
        /// Number of times that the process has exited since it was last healthy.
        uint32_t exits = 0;
        /// Why the process last failed, worded to follow its name, such as "exited with code 70".
        std::string cause{};
    };
    using Response = ControlResponse;

    // Defined in host_health.cpp.
    /// Takes over a fleet from its previous supervisor (the host process): continues from the saved
    /// state and adopts the processes that still run.
    void resume();
    /// Records why child processes exited, and rolls an upgrade back if the new program has failed.
    void collect_exits();
    /// Marks a finished upgrade as complete, or rolls it back if an upgraded node stays unready.
    void supervise_upgrade();
    /// Logs that `node` switches to another program because of `cause`, and saves the fleet.
    void record_switch(const Node& node, const std::string& cause);
    void record_start_error(const std::string& name, const std::string& error);
    void save_or_log();
    void log_warnings();
    /// Returns why a running node does not count as ready.
    [[nodiscard]] std::string readiness_of(const Node& node) const;
    /// Returns why the node does not serve clients yet or, if it is being removed, what delays its
    /// removal. Returns an empty string if there is nothing to report.
    [[nodiscard]] std::string reason_of(const Node& node) const;
    /// Writes the JSON fields `failures`, `warnings` and `upgrade` of the fleet's status to `out`.
    void describe_health(jsonrpc::Writer& out) const;

    // Defined in host_publisher.cpp.
    /// Keeps the publisher of checkpoints running, and restarts it when the set of nodes changes.
    void supervise_publisher();
    /// Starts the publisher. On the first start, it creates the log key.
    [[nodiscard]] Result<void, std::string> start_publisher(const std::string& nodes);
    /// Writes the JSON field `attestation` of the fleet's status to `out`, if there is a publisher.
    void describe_publisher(jsonrpc::Writer& out) const;

    void observe();
    void record_state_changes();
    [[nodiscard]] std::string_view state_of(const Node& node) const;
    /// Performs the fleet's next pending action, such as starting a node. Returns the milliseconds
    /// to wait before checking the fleet again. A request to the control API ends that wait early.
    [[nodiscard]] uint64_t act();
    [[nodiscard]] Result<void, std::string> execute(const HostAction& action);
    [[nodiscard]] Result<void, std::string> execute(const reconcile::Step& step);
    [[nodiscard]] Result<void, std::string> start(const std::string& name);
    void stop(const std::string& name);
    /// Stops a leaving node and never starts it again.
    [[nodiscard]] Result<void, std::string> retire(const std::string& name);
    /// Starts the load balancer or the wallet. Saves its address first, so that if the fleet's
    /// supervisor crashes, the next supervisor can find the running process.
    [[nodiscard]] Result<Process, std::string> start_service(
        const std::string& name, const std::vector<std::string>& arguments, const std::string& log);
    /// Sends SIGKILL to each node that has not exited within 20 seconds after SIGTERM.
    void kill_overdue();
    [[nodiscard]] Result<void, std::string> start_balancer();
    /// Starts the demo wallet. On the first start, it initializes the wallet and deploys its coin.
    [[nodiscard]] Result<void, std::string> start_wallet();

    [[nodiscard]] Response handle_request(const ControlRequest& control_request);
    [[nodiscard]] Response add(const std::string& name, const std::string& replaced);
    [[nodiscard]] Response restart(const std::string& name);
    [[nodiscard]] Response drain(const std::string& name);
    [[nodiscard]] Response upgrade(const std::string& binary, const std::string& timeout);
    [[nodiscard]] std::string status() const;
    void describe(const Node& node, jsonrpc::Writer& out) const;
    [[nodiscard]] std::string events() const;
    /// Returns the JSON for the status page: the status, the recent events and the state history.
    [[nodiscard]] std::string page() const;
    void stop_all();

    void log_event(std::string text);
    [[nodiscard]] Result<void, std::string> save();

    std::string folder_;
    Fleet fleet_;
    Inbox<ControlRequest> requests_;
    cluster_client::ClusterClient cluster_;
    haproxy::Haproxy haproxy_;
    BalancerCertificate certificate_{
        {.certificate = fleet_.tls_certificate, .key = fleet_.tls_key, .folder = folder_}};
    HostObservation observed_;
    HostAction last_action_;
    /// Describes what the fleet's supervisor (the host process) is waiting for before its next
    /// action. Empty if it is not waiting.
    std::string wait_reason_;
    std::map<std::string, uint64_t> stopping_ms_;
    /// Milliseconds that each node took from its last start until it was in sync, by name.
    std::map<std::string, uint64_t> ready_ms_;
    Children children_;
    std::map<std::string, Failure> failures_;
    std::map<std::string, uint64_t> unready_since_ms_;
    /// The current warnings that clients can change the cluster without the operator token. They
    /// are kept so that each is logged only once.
    std::vector<std::string> warnings_;
    std::deque<Event> events_;
    std::deque<Change> history_;
    std::map<std::string, std::string_view> states_;
    uint64_t since_ms_ = 0;
    uint64_t wallet_next_ms_ = 0;  ///< Earliest Unix time for the next start of the wallet.
    /// Earliest Unix time for the next start of the load balancer.
    uint64_t balancer_next_ms_ = 0;
    /// Earliest Unix time for the next start of the publisher.
    uint64_t publisher_next_ms_ = 0;
    bool down_ = false;
};

}  // namespace otento::machine
