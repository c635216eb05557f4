// Sends a request to all members, including this node, and collects their responses.
//
// Every acknowledged transaction and every filter is stored on at least two members, so a round may
// miss one. It continues without members that are disconnected, and without one slow member. It
// waits much longer before it gives up on a second one.
#pragma once

#include <cluster/consistency/port.hpp>

#include <deque>
#include <map>
#include <set>

namespace otento::consistency {

/// One thread owns this object.
class MemberRounds {
  public:
    using Done = std::function<void(std::vector<Response>)>;
    /// After this time a request is sent again, and a round continues without a single slow member.
    static constexpr uint64_t SLOW_NS = 100 * NS_PER_MS;
    /// After this time a round continues without all members that have not responded.
    static constexpr uint64_t GIVE_UP_NS = 2 * NS_PER_SECOND;

    /// @param first_id   The first request ID. It must be random, so that a response to an earlier
    ///     process is ignored.
    /// @param ask_self  Delivers a request to this node, which passes its response to
    /// on_response().
    MemberRounds(Port& port, const Clock& clock, MemberId self, uint64_t first_id,
                 std::function<void(Request)> ask_self)
        : port_(port),
          clock_(clock),
          self_(self),
          next_id_(first_id),
          ask_self_(std::move(ask_self)) {}

    /// Queues a round and calls `done` once with the responses. If `only` is not 0, the round asks
    /// only that member.
    void start(Request request, MemberId only, Done done);
    void on_response(MemberId from, Response response);
    /// Records that a member has sent a frame, so that later rounds wait for it again.
    void on_heard(MemberId from) { slow_.erase(from); }
    /// Sends requests and completes rounds. Call it after every batch of inputs and at
    /// next_deadline_ns().
    void run();
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept;
    /// Completes all rounds with the responses that they have.
    void stop();

  private:
    struct Round {
        Request request;
        MemberId only = 0;
        Done done;
        uint64_t started_ns = 0;
        uint64_t resend_ns = 0;
        std::set<MemberId> awaited{};
        std::vector<Response> responses{};
    };

    [[nodiscard]] std::vector<MemberId> absent_among(const std::vector<Member>& others) const;
    void begin(Round round, const std::vector<Member>& others);
    void note_slow(const Round& round, const std::vector<Member>& others);
    void resend(Round& round);
    [[nodiscard]] bool advance(const std::vector<Member>& others);

    Port& port_;
    const Clock& clock_;
    const MemberId self_;
    uint64_t next_id_;
    const std::function<void(Request)> ask_self_;
    std::deque<Round> queued_;
    std::map<uint64_t, Round> running_;  ///< Keyed by request ID.
    size_t running_cost_ = 0;
    std::set<MemberId> slow_;  ///< Connected members that rounds do not wait for.
};

}  // namespace otento::consistency
