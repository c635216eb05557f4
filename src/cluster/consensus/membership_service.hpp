// Serves membership requests one by one: at the leader it plans, proposes and answers after commit;
// elsewhere it sends them to the leader and relays the answer, again after a change of leaders.
// Between requests the autopilot has its turn. Owned by the raft thread.
#pragma once

#include <cluster/consensus/pilot.hpp>

#include <deque>
#include <functional>
#include <map>

namespace otento::consensus {

/// What the service needs of its node. Called from inside the service's methods.
class MembershipPort {
  public:
    MembershipPort() = default;
    MembershipPort(const MembershipPort&) = delete;
    MembershipPort& operator=(const MembershipPort&) = delete;
    virtual ~MembershipPort() = default;

    /// As of now; the reference holds until the next call of change() or transfer().
    [[nodiscard]] virtual const ordering::Status& current() const = 0;
    /// See Viewpoint.
    [[nodiscard]] virtual std::vector<uint64_t> complete_members() const = 0;
    [[nodiscard]] virtual std::vector<Sighting> sightings() const = 0;
    /// There is a new one, about once a second.
    virtual void publish(std::shared_ptr<const AutopilotReport> report) = 0;
    [[nodiscard]] virtual Result<void, raft::StepError> change(raft::Configuration next) = 0;
    [[nodiscard]] virtual Result<void, raft::StepError> transfer(uint64_t to) = 0;
    /// Both may get lost.
    virtual void send_request(uint64_t to, Bytes frame) = 0;
    virtual void send_answer(uint64_t to, Bytes frame) = 0;
};

struct MembershipServiceOptions {
    uint64_t deadline_ms = 10'000;  ///< A request that is not done by then is answered so.
    uint64_t resend_ms = 2'000;     ///< Without an answer it is sent again.
    uint64_t retry_ms = 20;         ///< While the engine takes no change.
    /// How long a voter may take to answer before it counts as down: an election timeout and more.
    uint64_t patience_ms = 500;
    uint64_t news_ms = 2'000;  ///< How long what members say of themselves may take.
    /// How long the end of a member that is said to be gone may take.
    uint64_t silence_ms = 5'000;
    /// What this node's operator wishes, where the members have not agreed on anything yet.
    std::optional<autopilot::Settings> wished{};
    size_t waiting_max = 1'000;  ///< Requests at one node.
    /// Random for each process: the answer to one that has ended must not be taken for the answer
    /// to its successor.
    uint64_t first_ticket = 1;
};

class MembershipService {
  public:
    using Done = std::function<void(MemberAnswer)>;

    MembershipService(MembershipServiceOptions options, MembershipPort& port)
        : options_(options),
          port_(port),
          next_ticket_(options.first_ticket),
          pilot_(options.wished, options.patience_ms) {}

    /// A request of this node's own client; `done` is called exactly once.
    void ask(MemberRequest request, Done done, uint64_t now_ms);
    /// Frames of other members. What does not decode is dropped.
    void on_request(uint64_t from, BytesView frame, uint64_t now_ms);
    void on_answer(uint64_t from, BytesView frame);
    /// Does what is due. Call after every batch of inputs and at next_deadline_ms().
    void run(uint64_t now_ms);
    /// True if run() has nothing to do, unless leadership has changed.
    [[nodiscard]] bool idle(uint64_t now_ms) const noexcept {
        return asked_.empty() && queue_.empty() && now_ms < next_deadline_ms_;
    }
    /// UINT64_MAX if nothing is due.
    [[nodiscard]] uint64_t next_deadline_ms() const noexcept { return next_deadline_ms_; }
    /// Answers everybody that waits; nothing is taken afterwards.
    void stop();

  private:
    struct Asked {
        MemberRequest request;
        Done done;
        uint64_t deadline_ms = 0;
        uint64_t sent_to = 0;  ///< 0: nobody yet, or to be sent again.
        uint64_t sent_term = 0;
        uint64_t send_at_ms = 0;
    };
    struct Queued {
        uint64_t from = 0;  ///< Ourselves included.
        uint64_t ticket = 0;
        MemberRequest request;
        uint64_t deadline_ms = 0;
        uint64_t front_since_ms = 0;  ///< 0: not at the front yet.
    };
    struct Proposed {
        uint64_t index = 0;
        MemberAnswer answer;
    };

    void send_asked(const ordering::Status& status, uint64_t now_ms);
    void enqueue(uint64_t from, uint64_t ticket, MemberRequest request, uint64_t now_ms);
    void serve(uint64_t now_ms);
    [[nodiscard]] bool serve_front(const ordering::Status& status, uint64_t now_ms);
    [[nodiscard]] bool carry_out(Change change, uint64_t now_ms);
    void watch(uint64_t now_ms);
    void steer(const ordering::Status& status, uint64_t now_ms);
    void answer_front(MemberAnswer answer);
    void answer(uint64_t to, uint64_t ticket, MemberAnswer answer, uint64_t by);
    void retry_at(uint64_t time_ms) noexcept {
        next_deadline_ms_ = std::min(next_deadline_ms_, time_ms);
    }

    const MembershipServiceOptions options_;
    MembershipPort& port_;
    uint64_t next_ticket_;
    std::map<uint64_t, Asked> asked_;   // By ticket: in order of asking.
    std::deque<Queued> queue_;          // At the leader.
    std::optional<Proposed> proposed_;  // For the front of the queue.
    Pilot pilot_;
    uint64_t next_deadline_ms_ = UINT64_MAX;
    bool stopped_ = false;
};

}  // namespace otento::consensus
