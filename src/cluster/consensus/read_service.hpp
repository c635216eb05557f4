// Fresh reads: tells when this node has applied everything that was committed when it was asked.
// The leader knows up to where that is, once a majority has confirmed that it still leads (Raft
// dissertation 6.4); other members ask it. Owned by the raft thread.
#pragma once

#include <cluster/ordering/orderer.hpp>

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

namespace otento::consensus {

/// What the service needs of its node. Called from inside the service's methods.
class ReadPort {
  public:
    ReadPort() = default;
    ReadPort(const ReadPort&) = delete;
    ReadPort& operator=(const ReadPort&) = delete;
    virtual ~ReadPort() = default;

    [[nodiscard]] virtual const ordering::Leadership& leadership() const = 0;
    /// Answered by ReadService::on_reads; false: we do not lead, or cannot now.
    [[nodiscard]] virtual bool read_index(uint64_t id) = 0;
    /// Both may get lost.
    virtual void send_read_request(uint64_t to, Bytes frame) = 0;
    virtual void send_read_response(uint64_t to, Bytes frame) = 0;
};

class ReadService {
  public:
    /// False: not within the time.
    using Done = std::function<void(bool fresh)>;
    static constexpr size_t WAITING_MAX = 10'000;
    static constexpr uint64_t RESEND_MS = 200;
    static constexpr uint64_t RETRY_MS = 10;  ///< While nobody leads.

    /// @param first_id  Random for each process, so that answers to one that has ended are known.
    ReadService(ReadPort& port, uint64_t first_id) : port_(port), next_id_(first_id) {}

    /// `done` is called once, maybe at once.
    void ask(uint64_t deadline_ms, Done done, uint64_t now_ms);
    /// Frames of other members. What does not decode is dropped.
    void on_request(uint64_t from, BytesView frame);
    void on_answer(uint64_t from, BytesView frame, uint64_t now_ms);
    void on_reads(std::span<const raft::ReadState> reads, uint64_t now_ms);
    void on_applied(ordering::Index index);
    /// Does what is due. Call after every batch of inputs and at next_deadline_ms().
    void run(uint64_t now_ms);
    /// UINT64_MAX if nobody waits.
    [[nodiscard]] uint64_t next_deadline_ms() const noexcept;
    /// Answers everybody that waits.
    void stop();

  private:
    struct Waiter {
        uint64_t deadline_ms = 0;
        Done done;
    };
    /// One question for all who had asked before it was sent; who comes later shares the next one.
    struct Round {
        uint64_t id = 0;
        uint64_t leader = 0;  ///< 0: to be sent.
        uint64_t send_at_ms = 0;
        std::vector<Waiter> waiters;
    };
    struct Asker {
        uint64_t member = 0;
        uint64_t id = 0;
    };

    void send_round(uint64_t now_ms);
    void settle(uint64_t id, std::optional<ordering::Index> index, uint64_t now_ms);
    void expire(uint64_t now_ms);

    ReadPort& port_;
    uint64_t next_id_;
    std::vector<Waiter> next_;  ///< Of the next round.
    std::optional<Round> round_;
    std::multimap<ordering::Index, Waiter> behind_;  ///< Until the entry is applied.
    std::map<uint64_t, Asker> confirming_;           ///< At the leader, by id of the read.
    ordering::Index applied_ = 0;
    size_t waiting_ = 0;
};

}  // namespace otento::consensus
