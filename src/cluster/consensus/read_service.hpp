// Linearizable ("fresh") reads. The service reports when this node has applied every entry that was
// committed at the time of the read. The leader provides that index after a majority has confirmed
// its leadership (Raft dissertation 6.4), and other members request it from the leader. Only the
// Raft thread may use the service.
#pragma once

#include <cluster/ordering/orderer.hpp>

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

namespace otento::consensus {

/// The operations that ReadService needs from its node. The service calls them from within its own
/// methods.
class ReadPort {
  public:
    ReadPort() = default;
    ReadPort(const ReadPort&) = delete;
    ReadPort& operator=(const ReadPort&) = delete;
    virtual ~ReadPort() = default;

    [[nodiscard]] virtual const ordering::Leadership& leadership() const = 0;
    /// Starts a leadership confirmation, whose result must be passed to ReadService::on_reads().
    /// Returns false if this node is not the leader or cannot start one now.
    [[nodiscard]] virtual bool read_index(uint64_t id) = 0;
    /// Sends a read index request to the member `to`. Requests and responses may be lost.
    virtual void send_read_request(uint64_t to, Bytes frame) = 0;
    virtual void send_read_response(uint64_t to, Bytes frame) = 0;
};

class ReadService {
  public:
    /// The callback of a read. `fresh` is false if the node could not catch up before the deadline.
    using Done = std::function<void(bool fresh)>;
    static constexpr size_t WAITING_MAX = 10'000;
    static constexpr uint64_t RESEND_MS = 200;
    /// The pause before retrying while there is no leader.
    static constexpr uint64_t RETRY_MS = 10;

    /// @param first_id  The first request ID. It must be random for each process, so that responses
    ///     to a previous process are ignored.
    ReadService(ReadPort& port, uint64_t first_id) : port_(port), next_id_(first_id) {}

    /// Waits until this node has applied everything that is committed now. `done` is called exactly
    /// once, possibly before this function returns.
    void await_fresh(uint64_t deadline_ms, Done done, uint64_t now_ms);
    /// Handles a request frame from another member. Malformed request and response frames are
    /// dropped.
    void on_request(uint64_t from, BytesView frame);
    void on_response(uint64_t from, BytesView frame, uint64_t now_ms);
    void on_reads(std::span<const raft::ReadState> reads, uint64_t now_ms);
    void on_applied(ordering::Index index);
    /// Sends pending requests and fails expired reads. Call it after every batch of inputs and at
    /// next_deadline_ms().
    void run(uint64_t now_ms);
    /// Returns when run() must next be called, or UINT64_MAX if no read is waiting.
    [[nodiscard]] uint64_t next_deadline_ms() const noexcept;
    /// Fails all waiting reads.
    void stop();

  private:
    struct Waiter {
        uint64_t deadline_ms = 0;
        Done done;
    };
    /// One read index request, shared by all reads that arrived before it was sent. Later reads
    /// wait for the next round.
    struct Round {
        uint64_t id = 0;
        /// The Raft ID of the leader to which this read index request was sent; 0 if the request
        /// still has to be sent.
        uint64_t leader = 0;
        uint64_t send_at_ms = 0;
        std::vector<Waiter> waiters;
    };
    struct Requester {
        uint64_t member = 0;
        uint64_t id = 0;
    };

    void send_round(uint64_t now_ms);
    void settle(uint64_t id, std::optional<ordering::Index> index, uint64_t now_ms);
    void expire(uint64_t now_ms);

    ReadPort& port_;
    uint64_t next_id_;
    /// The linearizable reads that wait for the next read index request to be sent.
    std::vector<Waiter> next_;
    std::optional<Round> round_;
    /// The linearizable reads that wait until this node has applied a log entry, keyed by that
    /// entry's index.
    std::multimap<ordering::Index, Waiter> behind_;
    /// On the leader: the members' requests that await confirmation, by read ID.
    std::map<uint64_t, Requester> confirming_;
    ordering::Index applied_ = 0;
    size_t waiting_ = 0;
};

}  // namespace otento::consensus
