#include <server/rpc/confirmations.hpp>

#include <common/base/clock.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

/// A client is assumed to wait for block confirmations if it keeps polling for the newest block for
/// this long after requesting a receipt. One or two quick polls are not enough.
constexpr uint64_t WAIT_THRESHOLD_NS = NS_PER_SECOND * 9 / 10;
/// A client is assumed to have stopped waiting for block confirmations if it has not polled for the
/// newest block for this long. Client libraries poll every one to four seconds.
constexpr uint64_t POLL_GAP_MAX_NS = 10 * NS_PER_SECOND;
constexpr uint64_t WAIT_EXPIRY_NS = 60 * NS_PER_SECOND;

}  // namespace

void Confirmations::record_receipt(uint64_t block, uint64_t at_ns) noexcept {
    receipt_block_.store(block, RELAXED);
    receipt_at_ns_.store(at_ns, RELAXED);
    first_poll_ns_.store(0, RELAXED);
}

void Confirmations::record_poll(uint64_t at_ns) noexcept {
    last_poll_ns_.store(std::max(at_ns, last_poll_ns_.load(RELAXED)), RELAXED);
    if (const uint64_t first_ns = first_poll_ns_.load(RELAXED); first_ns == 0 || at_ns < first_ns) {
        first_poll_ns_.store(at_ns, RELAXED);
    }
}

void Confirmations::on_receipt_request(uint64_t block) noexcept {
    if (block > receipt_block_.load(RELAXED)) {
        record_receipt(block, clock_.monotonic_ns());
    }
}

void Confirmations::on_receipt_found(uint64_t block, uint64_t head) noexcept {
    if (most_ > 1 && block == receipt_block_.load(RELAXED) && head - block + 1 == most_) {
        requested_again_.store(block, RELAXED);
    }
    on_receipt_request(block);
}

void Confirmations::on_head_request() noexcept {
    const uint64_t now_ns = clock_.monotonic_ns();
    own_poll_ns_.store(now_ns, RELAXED);
    record_poll(now_ns);
}

Confirmations::Activity Confirmations::activity() const noexcept {
    const uint64_t block = receipt_block_.load(RELAXED);
    const uint64_t receipt_ns = receipt_at_ns_.load(RELAXED);
    const uint64_t poll_ns = own_poll_ns_.load(RELAXED);
    const uint64_t now_ns = clock_.monotonic_ns();
    return {.receipt_block = block,
            .receipt_age_ms = block == 0 ? 0 : (now_ns - receipt_ns) / NS_PER_MS,
            .poll_age_ms = poll_ns == 0 ? 0 : (now_ns - poll_ns) / NS_PER_MS + 1};
}

void Confirmations::merge(const Activity& other) noexcept {
    const uint64_t now_ns = clock_.monotonic_ns();
    const uint64_t age_max_ms = std::min(now_ns, WAIT_EXPIRY_NS) / NS_PER_MS;
    if (other.receipt_block > receipt_block_.load(RELAXED) && other.receipt_age_ms < age_max_ms) {
        record_receipt(other.receipt_block, now_ns - other.receipt_age_ms * NS_PER_MS);
    }
    if (other.poll_age_ms != 0 && other.poll_age_ms < age_max_ms) {
        const uint64_t poll_ns = now_ns - other.poll_age_ms * NS_PER_MS;
        if (poll_ns >= receipt_at_ns_.load(RELAXED)) {
            record_poll(poll_ns);
        }
    }
}

void Confirmations::on_history_request(uint64_t head) noexcept {
    on_receipt_request(head);
    depth_at_ns_.store(clock_.monotonic_ns(), RELAXED);
}

uint64_t Confirmations::awaited(uint64_t head) const noexcept {
    const uint64_t block = receipt_block_.load(RELAXED);
    const uint64_t receipt_ns = receipt_at_ns_.load(RELAXED);
    const uint64_t first_ns = first_poll_ns_.load(RELAXED);
    const uint64_t last_ns = last_poll_ns_.load(RELAXED);
    const uint64_t now_ns = clock_.monotonic_ns();
    const bool still_polls = first_ns != 0 && last_ns >= first_ns + WAIT_THRESHOLD_NS &&
                             now_ns < last_ns + POLL_GAP_MAX_NS;
    const uint64_t depth_ns = depth_at_ns_.load(RELAXED);
    // On a chain shorter than the confirmation depth, every transaction looks unconfirmed, so
    // assume that clients are waiting.
    const bool certain = head < most_ || (depth_ns != 0 && now_ns < depth_ns + WAIT_EXPIRY_NS);
    const bool keeps_waiting =
        now_ns >= receipt_ns + WAIT_THRESHOLD_NS && (has_subscribers_.load(RELAXED) || still_polls);
    const bool waits =
        receipt_ns != 0 && now_ns < receipt_ns + WAIT_EXPIRY_NS && (certain || keeps_waiting);
    // `waitForTransaction` of ethers reads only the first block that each poll finds. It can
    // therefore miss the last confirmations, and then needs one more block.
    const uint64_t limit = most_ + (requested_again_.load(RELAXED) == block ? 1 : 0);
    if (!waits || head < block || head - block + 1 >= limit) {
        return 0;
    }
    // Double the confirmations at each step, so that a client that needs many gets them quickly.
    const uint64_t confirmations = head - block + 1;
    return std::min(head + confirmations, block + limit - 1);
}

}  // namespace otento::rpc
