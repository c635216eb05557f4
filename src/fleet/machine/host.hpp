// The host of a machine's fleet: looks at processes, members and balancer, does the next deed, and
// hears what people want. One thread; what it knows is in the folder, so it may end at any moment.
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <fleet/cluster_client/cluster_client.hpp>
#include <fleet/haproxy/haproxy.hpp>
#include <fleet/machine/children.hpp>
#include <fleet/machine/control.hpp>
#include <fleet/machine/plan.hpp>

#include <deque>
#include <map>

namespace otento::machine {

class Host {
  public:
    Host(std::string folder, Fleet fleet);

    /// Until somebody says `down`, or `stop_wanted` (then nodes and balancer go on without it).
    [[nodiscard]] Result<void, std::string> run(bool (*stop_wanted)());

    /// Ends nodes and balancer that run without a host.
    [[nodiscard]] Result<void, std::string> end();

  private:
    struct Event {
        uint64_t at_ms = 0;
        std::string text{};
    };
    /// From then on a node was in that state.
    struct Change {
        uint64_t at_ms = 0;
        std::string node{};
        std::string_view state{};
    };
    /// Why a node, the balancer or the wallet has failed since it last worked.
    struct Failure {
        uint32_t exits = 0;   ///< In a row.
        std::string cause{};  ///< Continues the process's name.
    };
    using Response = ControlResponse;

    // Defined in host_health.cpp.
    /// Continues from what an earlier host left in the folder.
    void resume();
    /// Records why children exited, and rolls the upgrade back if the new program did.
    void collect_exits();
    /// Ends the upgrade, or rolls it back if an upgraded node stays unready.
    void supervise_upgrade();
    /// Logs and saves that `node` changes its program because of `cause`.
    void record_switch(const Node& node, const std::string& cause);
    void record_start_error(const std::string& name, const std::string& error);
    void save_or_log();
    void log_warnings();
    /// Returns why a running node does not count as ready.
    [[nodiscard]] std::string readiness_of(const Node& node) const;
    /// Returns why the node does not serve or has not left yet, or an empty string.
    [[nodiscard]] std::string reason_of(const Node& node) const;
    /// Writes the fields `failures`, `warnings` and `upgrade` of the status.
    void describe_health(jsonrpc::Writer& out) const;

    void observe();
    void record_state_changes();
    [[nodiscard]] std::string_view state_of(const Node& node) const;
    /// How long nothing more has to be done, if nobody says anything.
    [[nodiscard]] uint64_t act();
    [[nodiscard]] Result<void, std::string> execute(const HostAction& action);
    [[nodiscard]] Result<void, std::string> execute(const reconcile::Step& step);
    [[nodiscard]] Result<void, std::string> start(const std::string& name);
    void stop(const std::string& name);
    /// Stops a leaving node and never starts it again.
    [[nodiscard]] Result<void, std::string> retire(const std::string& name);
    /// Starts the balancer or the wallet. Saves its address first, so that a later host finds it.
    [[nodiscard]] Result<Process, std::string> start_service(
        const std::string& name, const std::vector<std::string>& arguments, const std::string& log);
    /// Who does not end when told to.
    void kill_overdue();
    [[nodiscard]] Result<void, std::string> start_balancer();
    /// Makes its coin first, if there is none.
    [[nodiscard]] Result<void, std::string> start_wallet();

    [[nodiscard]] Response handle_request(const ControlRequest& control_request);
    [[nodiscard]] Response add(const std::string& name, const std::string& replaced);
    [[nodiscard]] Response restart(const std::string& name);
    [[nodiscard]] Response drain(const std::string& name);
    [[nodiscard]] Response upgrade(const std::string& binary, const std::string& timeout);
    [[nodiscard]] std::string status() const;
    void describe(const Node& node, jsonrpc::Writer& out) const;
    [[nodiscard]] std::string events() const;
    /// All that the page shows.
    [[nodiscard]] std::string page() const;
    void stop_all();

    void log_event(std::string text);
    [[nodiscard]] Result<void, std::string> save();

    std::string folder_;
    Fleet fleet_;
    Inbox<ControlRequest> requests_;
    cluster_client::ClusterClient cluster_;
    haproxy::Haproxy haproxy_;
    HostObservation observed_;
    HostAction last_action_;
    std::string wait_reason_;  ///< For what, if nothing can be done.
    std::map<std::string, uint64_t> stopping_ms_;
    std::map<std::string, uint64_t> ready_ms_;  ///< From its start to its first answer in sync.
    Children children_;
    std::map<std::string, Failure> failures_;
    std::map<std::string, uint64_t> unready_since_ms_;
    std::vector<std::string> warnings_;  ///< Those that are in the log already.
    std::deque<Event> events_;
    std::deque<Change> history_;
    std::map<std::string, std::string_view> states_;
    uint64_t since_ms_ = 0;
    uint64_t wallet_next_ms_ = 0;    ///< Not started again before.
    uint64_t balancer_next_ms_ = 0;  ///< Likewise.
    bool down_ = false;
};

}  // namespace otento::machine
