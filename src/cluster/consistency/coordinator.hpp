// Combines the parts of the session guarantees: it routes frames to them and takes each client
// request through its steps. It has no thread and takes its clock as an argument, so tests can
// drive it step by step.
#pragma once

#include <cluster/consistency/head_announcer.hpp>
#include <cluster/consistency/member_rounds.hpp>
#include <cluster/consistency/responder.hpp>
#include <cluster/consistency/service.hpp>

namespace otento::consistency {

/// One thread owns this object. Any thread may use the thread-safe functions of lease(),
/// announcer() and filters(). The operations are those of Service.
class Coordinator {
  public:
    /// Requests beyond this limit fail at once.
    static constexpr size_t PREPARING_MAX = 10'000;

    /// @param seed  A random number, from which request IDs and claim tokens are derived.
    Coordinator(Port& port, const Clock& clock, MemberId self, uint64_t seed);

    void prepare(Query query, SnapshotDone done);
    void replicate(FilterRecord record, std::function<void()> done);
    void advance(FilterRecord record, uint64_t to, std::function<void(bool)> done);

    /// Handles a frame from another member. Malformed frames are dropped.
    void on_frame(MemberId from, BytesView bytes);
    /// Records that a member has connected. It may be new or restarted, so it gets all filters.
    void on_connected(MemberId member);
    /// Does all work that is due. Call it after every batch of inputs and at next_deadline_ns().
    void run();
    /// Returns the monotonic time at which run() must next be called, or UINT64_MAX if never.
    [[nodiscard]] uint64_t next_deadline_ns() const noexcept;
    /// Calls the callbacks of all waiting operations.
    void stop();

    [[nodiscard]] ReadLease& lease() noexcept { return lease_; }
    [[nodiscard]] HeadAnnouncer& announcer() noexcept { return announcer_; }
    [[nodiscard]] const HeadAnnouncer& announcer() const noexcept { return announcer_; }
    [[nodiscard]] FilterTable& filters() noexcept { return filters_; }

    /// Returns the number of requests that prepare() has not completed yet.
    [[nodiscard]] size_t preparing() const noexcept { return preparing_; }

  private:
    void reply(MemberId to, Response response);
    [[nodiscard]] Pending absorb(std::vector<Response> responses);
    void take_snapshot(Pending pending, SnapshotDone done);
    void send_filters();

    Port& port_;
    const Clock& clock_;
    const MemberId self_;
    uint64_t next_token_;
    FilterTable filters_;
    ReadLease lease_;
    HeadAnnouncer announcer_;
    Responder responder_;
    MemberRounds rounds_;
    size_t preparing_ = 0;
    /// The members that still need the filters, and the time after which they no longer get them.
    std::map<MemberId, uint64_t> newcomers_;
    uint64_t send_filters_ns_ = 0;  ///< The time of the next attempt to send to `newcomers_`.
};

}  // namespace otento::consistency
