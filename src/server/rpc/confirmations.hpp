// Detects clients that wait for confirmations (ADR 0014). Blocks are final and are normally created
// only for transactions, so a tool that waits for further blocks after its transaction would
// otherwise wait forever.
#pragma once

#include <common/base/clock.hpp>

#include <atomic>

namespace otento::rpc {

/// Infers from clients' requests whether one is waiting for more blocks after its transaction. Any
/// thread may call it, and a call costs a few nanoseconds.
class Confirmations {
  public:
    /// Creates a detector of clients that wait for block confirmations. `most` is the largest
    /// number of confirmations, counting the transaction's own block, that a client is assumed to
    /// wait for. 0 or 1 disables the detection.
    Confirmations(const Clock& clock, uint64_t most) : clock_(clock), most_(most) {}

    /// Records that a client requested a receipt. `block` is the block that contains the
    /// transaction, or the earliest block that could.
    void on_receipt_request(uint64_t block) noexcept;
    /// Records that a client received the receipt of a transaction in `block` while `head` was the
    /// newest block.
    void on_receipt_found(uint64_t block, uint64_t head) noexcept;
    /// Records that a client requested the newest block or its number.
    void on_head_request() noexcept;
    /// Records that a client read an account's nonce at an earlier block and that it has changed
    /// since. This counts as waiting for confirmations, because the deployment tool Hardhat
    /// Ignition makes this check and, instead of polling, refuses to start until more blocks exist.
    /// `head` is the newest block's number.
    void on_history_request(uint64_t head) noexcept;
    /// Records whether any client subscribes to new blocks.
    void set_has_subscribers(bool followed) noexcept { has_subscribers_.store(followed, RELAXED); }

    /// The recent requests at one node. Behind a load balancer, one client's requests are spread
    /// over all nodes, so the nodes exchange this.
    struct Activity {
        uint64_t receipt_block = 0;  ///< The newest block in on_receipt_request(); 0 if none.
        uint64_t receipt_age_ms = 0;
        uint64_t poll_age_ms = 0;  ///< The time since on_head_request(), rounded up; 0 if never.
    };
    [[nodiscard]] Activity activity() const noexcept;
    /// Records another node's requests as if this node had received them.
    void merge(const Activity& other) noexcept;

    /// Returns the block number that the chain should reach for clients that wait for
    /// confirmations, or 0 if no client is waiting. `head` is the newest block's number.
    [[nodiscard]] uint64_t awaited(uint64_t head) const noexcept;

  private:
    static constexpr auto RELAXED = std::memory_order_relaxed;

    void record_receipt(uint64_t block, uint64_t at_ns) noexcept;
    void record_poll(uint64_t at_ns) noexcept;

    const Clock& clock_;
    const uint64_t most_;
    std::atomic<uint64_t> receipt_block_ = 0;
    std::atomic<uint64_t> receipt_at_ns_ = 0;
    /// The latest block whose receipt a client requested again after its last confirmation.
    std::atomic<uint64_t> requested_again_ = 0;
    /// Time at which a client first polled for the newest block after the last recorded receipt
    /// request; 0 if none has polled since.
    std::atomic<uint64_t> first_poll_ns_ = 0;
    std::atomic<uint64_t> last_poll_ns_ = 0;
    std::atomic<uint64_t> own_poll_ns_ = 0;  ///< The last poll that this node received itself.
    /// Time at which a client last read an account's nonce at an earlier block and it had changed
    /// since; see on_history_request().
    std::atomic<uint64_t> depth_at_ns_ = 0;
    std::atomic<bool> has_subscribers_ = false;
};

}  // namespace otento::rpc
