// Blocks are final, and none is minted without a transaction. Tools that wait for a few more blocks
// behind their transaction would wait for ever: this finds out whether anybody does (ADR 0014).
#pragma once

#include <common/base/clock.hpp>

#include <atomic>

namespace otento::rpc {

/// Any thread may call it; costs a few nanoseconds.
class Confirmations {
  public:
    /// @param most  Blocks behind a transaction, its own included, for which anybody is believed to
    ///              wait; 0 or 1: nobody does.
    Confirmations(const Clock& clock, uint64_t most) : clock_(clock), most_(most) {}

    /// A client has asked for the receipt of a transaction. It is in this block, or in no earlier
    /// one.
    void receipt_asked(uint64_t block) noexcept;
    /// A client has looked which block is the newest.
    void head_asked() noexcept;
    /// A client has compared an account with what it was some blocks ago, and it has changed since
    /// (Hardhat Ignition refuses to begin then, and does not look again). `head` is the newest.
    void depth_asked(uint64_t head) noexcept;
    /// Somebody is told of each new block.
    void set_followed(bool followed) noexcept { followed_.store(followed, RELAXED); }

    /// The block that clients wait for, behind `head`; 0 if nobody does.
    [[nodiscard]] uint64_t awaited(uint64_t head) const noexcept;

  private:
    static constexpr auto RELAXED = std::memory_order_relaxed;

    const Clock& clock_;
    const uint64_t most_;
    std::atomic<uint64_t> receipt_block_ = 0;
    std::atomic<uint64_t> receipt_at_ns_ = 0;
    std::atomic<uint64_t> first_asked_ns_ = 0;  ///< Since the receipt; 0: not yet.
    std::atomic<uint64_t> last_asked_ns_ = 0;
    std::atomic<uint64_t> depth_at_ns_ = 0;  ///< Last depth_asked().
    std::atomic<bool> followed_ = false;
};

}  // namespace otento::rpc
