// Processes membership requests one at a time. The leader plans and proposes each change and
// responds after it is committed. Other members forward requests to the leader, and send them again
// if the leader changes. The autopilot runs when no request is waiting. Only the Raft thread may
// use the service.
#pragma once

#include <cluster/consensus/autopilot_driver.hpp>

#include <deque>
#include <functional>
#include <map>

namespace otento::consensus {

/// The operations that MembershipService needs from its node. The service calls them from within
/// its own methods.
class MembershipPort {
  public:
    MembershipPort() = default;
    MembershipPort(const MembershipPort&) = delete;
    MembershipPort& operator=(const MembershipPort&) = delete;
    virtual ~MembershipPort() = default;

    /// Returns the current Raft status. The reference is valid until the next call of change() or
    /// transfer().
    [[nodiscard]] virtual const ordering::Status& current() const = 0;
    /// Returns the Raft IDs of the members that have all blocks. The last such member is never
    /// removed.
    [[nodiscard]] virtual std::vector<uint64_t> complete_members() const = 0;
    [[nodiscard]] virtual std::vector<PeerObservation> peer_observations() const = 0;
    /// Receives the autopilot's latest report, about once a second.
    virtual void publish(std::shared_ptr<const AutopilotReport> report) = 0;
    [[nodiscard]] virtual Result<void, raft::StepError> change(raft::Configuration next) = 0;
    [[nodiscard]] virtual Result<void, raft::StepError> transfer(uint64_t to) = 0;
    /// Sends a membership request to the member `to`. Requests and responses may be lost.
    virtual void send_request(uint64_t to, Bytes frame) = 0;
    virtual void send_response(uint64_t to, Bytes frame) = 0;
};

struct MembershipServiceOptions {
    /// A request that has not completed after this long fails with a timeout.
    uint64_t deadline_ms = 10'000;
    uint64_t resend_ms = 2'000;  ///< A request is sent again after this long without a response.
    uint64_t retry_ms = 20;      ///< The pause before retrying while Raft cannot accept a change.
    /// How long a voter may take to respond before it counts as unreachable. It should exceed the
    /// election timeout.
    uint64_t peer_timeout_ms = 500;
    /// How long a request waits for the peers' status reports to arrive.
    uint64_t peer_status_timeout_ms = 2'000;
    /// How long a member that was reported as failed may keep responding before the report is
    /// rejected.
    uint64_t failure_report_timeout_ms = 5'000;
    /// The autopilot settings from this node's flags. They are proposed only if the cluster has
    /// none yet.
    std::optional<autopilot::Settings> initial_autopilot{};
    size_t waiting_max = 1'000;  ///< Maximum number of pending requests on one node.
    /// The first request ID. It must be random for each process, so that a response to a previous
    /// process is not mistaken for a response to this one.
    uint64_t first_ticket = 1;
};

class MembershipService {
  public:
    using Done = std::function<void(MemberAnswer)>;

    MembershipService(MembershipServiceOptions options, MembershipPort& port)
        : options_(options),
          port_(port),
          next_ticket_(options.first_ticket),
          autopilot_(options.initial_autopilot, options.peer_timeout_ms) {}

    /// Submits a membership request from a client of this node. `done` is called exactly once.
    void submit(MemberRequest request, Done done, uint64_t now_ms);
    /// Handles a request frame from another member. Malformed request and response frames are
    /// dropped.
    void on_request(uint64_t from, BytesView frame, uint64_t now_ms);
    void on_response(uint64_t from, BytesView frame);
    /// Sends, retries and processes the pending requests. Call it after every batch of inputs and
    /// at next_deadline_ms().
    void run(uint64_t now_ms);
    /// Returns true if the membership service has no work for run(), provided that the leader has
    /// not changed.
    [[nodiscard]] bool idle(uint64_t now_ms) const noexcept {
        return pending_.empty() && queue_.empty() && now_ms < next_deadline_ms_;
    }
    /// Returns when run() must next be called, or UINT64_MAX if nothing is scheduled.
    [[nodiscard]] uint64_t next_deadline_ms() const noexcept { return next_deadline_ms_; }
    /// Responds to all pending requests and rejects any later ones.
    void stop();

  private:
    struct Pending {
        MemberRequest request;
        Done done;
        uint64_t deadline_ms = 0;
        /// The Raft ID of the leader to which this membership request was sent; 0 if the request
        /// still has to be sent or resent.
        uint64_t sent_to = 0;
        uint64_t sent_term = 0;
        uint64_t send_at_ms = 0;
    };
    struct Queued {
        uint64_t from = 0;  ///< The Raft ID of the requesting member, which may be this node.
        uint64_t ticket = 0;
        MemberRequest request;
        uint64_t deadline_ms = 0;
        /// When the leader began to process this membership request; 0 if it has not begun.
        uint64_t front_since_ms = 0;
    };
    struct Proposed {
        uint64_t index = 0;
        MemberAnswer response;
    };

    void send_pending(const ordering::Status& status, uint64_t now_ms);
    void enqueue(uint64_t from, uint64_t ticket, MemberRequest request, uint64_t now_ms);
    void serve(uint64_t now_ms);
    [[nodiscard]] bool serve_front(const ordering::Status& status, uint64_t now_ms);
    [[nodiscard]] bool propose(Change change, uint64_t now_ms);
    void poll_autopilot(uint64_t now_ms);
    void apply_autopilot(const ordering::Status& status, uint64_t now_ms);
    void respond_to_front(MemberAnswer response);
    void respond(uint64_t to, uint64_t ticket, MemberAnswer response, uint64_t by);
    void retry_at(uint64_t time_ms) noexcept {
        next_deadline_ms_ = std::min(next_deadline_ms_, time_ms);
    }

    const MembershipServiceOptions options_;
    MembershipPort& port_;
    uint64_t next_ticket_;
    // Requests of this node's clients, by ticket and so in order of submission.
    std::map<uint64_t, Pending> pending_;
    std::deque<Queued> queue_;  // Requests that this node must process as the leader.
    // The change proposed for the request at the front of the queue.
    std::optional<Proposed> proposed_;
    AutopilotDriver autopilot_;
    uint64_t next_deadline_ms_ = UINT64_MAX;
    bool stopped_ = false;
};

}  // namespace otento::consensus
