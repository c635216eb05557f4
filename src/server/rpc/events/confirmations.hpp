// Detects clients that wait for confirmations (ADR 0014). Blocks are final and are normally created
// only for transactions, so a tool that waits for further blocks after its transaction would
// otherwise wait forever.
#pragma once

#include <common/base/clock.hpp>

#include <atomic>
#include <functional>

namespace otento::rpc {

/// Infers from clients' requests whether one is waiting for more blocks after its transaction. Any
/// thread may call it, and a call costs a few nanoseconds.
///
/// Confirmations are always counted from a block that has transactions, so no sequence of requests
/// makes more than `most` empty blocks follow such a block.
class Confirmations {
  public:
    /// Creates a detector of clients that wait for block confirmations. `most` is the largest
    /// number of confirmations, counting the transaction's own block, that a client is assumed to
    /// wait for. 0 or 1 disables the detection.
    Confirmations(const Clock& clock, uint64_t most) : clock_(clock), most_(most) {}

    /// Records that a client requested a receipt that did not exist while `head` was the newest
    /// block. The client may miss the next block, and then needs another one.
    void on_receipt_missing(uint64_t head) noexcept;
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
        uint64_t receipt_block = 0;   ///< The newest block that a client asked about; 0 if none.
        uint64_t receipt_age_ms = 0;  ///< The time since the last such request.
        uint64_t poll_age_ms = 0;     ///< The time since on_head_request(), rounded up; 0 if never.
    };
    [[nodiscard]] Activity activity() const noexcept;
    /// Records another node's requests as if this node had received them.
    void merge(const Activity& other) noexcept;

    /// Returns the block number that the chain should reach for clients that wait for
    /// confirmations, or 0 if no client is waiting.
    /// @param head              The newest block's number.
    /// @param has_transactions  Returns whether the block with this number has transactions.
    [[nodiscard]] uint64_t awaited(uint64_t head,
                                   const std::function<bool(uint64_t)>& has_transactions);

  private:
    static constexpr auto RELAXED = std::memory_order_relaxed;

    /// The requests for receipts of the newest block that clients have asked about.
    struct Requests {
        std::atomic<uint64_t> block = 0;
        std::atomic<uint64_t> first_ns = 0;
        std::atomic<uint64_t> last_ns = 0;
        /// Time of the first poll for the newest block after `first_ns`; 0 if there was none.
        std::atomic<uint64_t> first_poll_ns = 0;

        void record(uint64_t number, uint64_t at_ns) noexcept;
        void record_poll(uint64_t at_ns) noexcept;
    };

    /// Moves the requests in `unmined_` to `mined_` if their block has arrived.
    void notice_head(uint64_t head) noexcept;
    void record_poll(uint64_t at_ns) noexcept;
    [[nodiscard]] bool is_waiting(uint64_t head) const noexcept;

    const Clock& clock_;
    const uint64_t most_;
    Requests mined_;
    /// Requests that found no receipt. They are kept apart, because their transaction may never be
    /// mined, and must not hide the clients that wait for an existing block.
    Requests unmined_;
    /// The latest block whose receipt a client requested again after its last confirmation.
    std::atomic<uint64_t> requested_again_ = 0;
    std::atomic<uint64_t> last_poll_ns_ = 0;
    std::atomic<uint64_t> own_poll_ns_ = 0;  ///< The last poll that this node received itself.
    /// Time at which a client last read an account's nonce at an earlier block and it had changed
    /// since; see on_history_request().
    std::atomic<uint64_t> depth_at_ns_ = 0;
    std::atomic<bool> has_subscribers_ = false;
};

}  // namespace otento::rpc
