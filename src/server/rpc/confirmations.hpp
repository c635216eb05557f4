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
    /// Records that a client requested the newest block or its number.
    void on_head_request() noexcept;
    /// Records that a client read an account's nonce at an earlier block and that it has changed
    /// since. This counts as waiting for confirmations, because the deployment tool Hardhat
    /// Ignition makes this check and, instead of polling, refuses to start until more blocks exist.
    /// `head` is the newest block's number.
    void on_history_request(uint64_t head) noexcept;
    /// Records whether any client subscribes to new blocks.
    void set_has_subscribers(bool followed) noexcept { has_subscribers_.store(followed, RELAXED); }

    /// Returns the block number that the chain should reach for clients that wait for
    /// confirmations, or 0 if no client is waiting. `head` is the newest block's number.
    [[nodiscard]] uint64_t awaited(uint64_t head) const noexcept;

  private:
    static constexpr auto RELAXED = std::memory_order_relaxed;

    const Clock& clock_;
    const uint64_t most_;
    std::atomic<uint64_t> receipt_block_ = 0;
    std::atomic<uint64_t> receipt_at_ns_ = 0;
    /// Time at which a client first polled for the newest block after the last recorded receipt
    /// request; 0 if none has polled since.
    std::atomic<uint64_t> first_poll_ns_ = 0;
    std::atomic<uint64_t> last_poll_ns_ = 0;
    /// Time at which a client last read an account's nonce at an earlier block and it had changed
    /// since; see on_history_request().
    std::atomic<uint64_t> depth_at_ns_ = 0;
    std::atomic<bool> has_subscribers_ = false;
};

}  // namespace otento::rpc
