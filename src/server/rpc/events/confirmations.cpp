#include <server/rpc/events/confirmations.hpp>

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

void Confirmations::Requests::record(uint64_t number, uint64_t at_ns) noexcept {
    const uint64_t known_ns = last_ns.load(RELAXED);
    if (number > block.load(RELAXED) || at_ns >= known_ns + WAIT_EXPIRY_NS) {
        block.store(std::max(number, block.load(RELAXED)), RELAXED);
        first_ns.store(at_ns, RELAXED);
        first_poll_ns.store(0, RELAXED);
    }
    last_ns.store(std::max(at_ns, known_ns), RELAXED);
}

void Confirmations::Requests::record_poll(uint64_t at_ns) noexcept {
    const uint64_t known_ns = first_poll_ns.load(RELAXED);
    if (at_ns >= first_ns.load(RELAXED) && (known_ns == 0 || at_ns < known_ns)) {
        first_poll_ns.store(at_ns, RELAXED);
    }
}

void Confirmations::notice_head(uint64_t head) noexcept {
    const uint64_t block = unmined_.block.load(RELAXED);
    if (block == 0 || block > head) {
        return;
    }
    unmined_.block.store(0, RELAXED);
    mined_.record(block, unmined_.first_ns.load(RELAXED));
    mined_.record(block, unmined_.last_ns.load(RELAXED));
    if (const uint64_t poll_ns = unmined_.first_poll_ns.load(RELAXED); poll_ns != 0) {
        mined_.record_poll(poll_ns);
    }
}

void Confirmations::record_poll(uint64_t at_ns) noexcept {
    last_poll_ns_.store(std::max(at_ns, last_poll_ns_.load(RELAXED)), RELAXED);
    mined_.record_poll(at_ns);
    unmined_.record_poll(at_ns);
}

void Confirmations::on_receipt_missing(uint64_t head) noexcept {
    notice_head(head);
    unmined_.record(head + 1, clock_.monotonic_ns());
}

void Confirmations::on_receipt_found(uint64_t block, uint64_t head) noexcept {
    const uint64_t confirmations = head - block + 1;
    if (confirmations == most_) {
        requested_again_.store(block, RELAXED);
    }
    if (confirmations <= most_) {
        mined_.record(block, clock_.monotonic_ns());
    }
}

void Confirmations::on_head_request() noexcept {
    const uint64_t now_ns = clock_.monotonic_ns();
    own_poll_ns_.store(now_ns, RELAXED);
    record_poll(now_ns);
}

Confirmations::Activity Confirmations::activity() const noexcept {
    const uint64_t block = mined_.block.load(RELAXED);
    const uint64_t receipt_ns = mined_.last_ns.load(RELAXED);
    const uint64_t poll_ns = own_poll_ns_.load(RELAXED);
    const uint64_t now_ns = clock_.monotonic_ns();
    return {.receipt_block = block,
            .receipt_age_ms = block == 0 ? 0 : (now_ns - receipt_ns) / NS_PER_MS,
            .poll_age_ms = poll_ns == 0 ? 0 : (now_ns - poll_ns) / NS_PER_MS + 1};
}

void Confirmations::merge(const Activity& other) noexcept {
    const uint64_t now_ns = clock_.monotonic_ns();
    const uint64_t age_max_ms = std::min(now_ns, WAIT_EXPIRY_NS) / NS_PER_MS;
    if (other.receipt_block != 0 && other.receipt_age_ms < age_max_ms) {
        mined_.record(other.receipt_block, now_ns - other.receipt_age_ms * NS_PER_MS);
    }
    if (other.poll_age_ms != 0 && other.poll_age_ms < age_max_ms) {
        record_poll(now_ns - other.poll_age_ms * NS_PER_MS);
    }
}

void Confirmations::on_history_request(uint64_t head) noexcept {
    const uint64_t now_ns = clock_.monotonic_ns();
    mined_.record(head, now_ns);
    depth_at_ns_.store(now_ns, RELAXED);
}

bool Confirmations::is_waiting(uint64_t head) const noexcept {
    const uint64_t first_ns = mined_.first_poll_ns.load(RELAXED);
    const uint64_t last_ns = last_poll_ns_.load(RELAXED);
    const uint64_t now_ns = clock_.monotonic_ns();
    const bool still_polls = first_ns != 0 && last_ns >= first_ns + WAIT_THRESHOLD_NS &&
                             now_ns < last_ns + POLL_GAP_MAX_NS;
    const uint64_t depth_ns = depth_at_ns_.load(RELAXED);
    // On a chain shorter than the confirmation depth, every transaction looks unconfirmed, so
    // assume that clients are waiting.
    const bool certain = head < most_ || (depth_ns != 0 && now_ns < depth_ns + WAIT_EXPIRY_NS);
    const bool keeps_waiting = now_ns >= mined_.first_ns.load(RELAXED) + WAIT_THRESHOLD_NS &&
                               (has_subscribers_.load(RELAXED) || still_polls);
    return now_ns < mined_.last_ns.load(RELAXED) + WAIT_EXPIRY_NS && (certain || keeps_waiting);
}

uint64_t Confirmations::awaited(uint64_t head,
                                const std::function<bool(uint64_t)>& has_transactions) {
    notice_head(head);
    if (most_ <= 1 || !is_waiting(head)) {
        return 0;
    }
    // Another member may report a block that this node does not have yet.
    uint64_t block = std::min(mined_.block.load(RELAXED), head);
    while (block != 0 && head - block < most_ && !has_transactions(block)) {
        --block;
    }
    // `waitForTransaction` of ethers reads only the first block that each poll finds. It can
    // therefore miss the last confirmations, and then needs one more block.
    const uint64_t limit = most_ + (requested_again_.load(RELAXED) == block ? 1 : 0);
    const uint64_t confirmations = head - block + 1;
    if (block == 0 || confirmations >= limit) {
        return 0;
    }
    // Double the confirmations at each step, so that a client that needs many gets them quickly.
    return head + std::min(confirmations, limit - confirmations);
}

}  // namespace otento::rpc
