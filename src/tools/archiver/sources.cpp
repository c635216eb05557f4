#include <tools/archiver/sources.hpp>

#include <common/base/backoff.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archiver {
namespace {

using follow::SourceFailure;

/// How long a source is avoided after a failure.
constexpr Backoff SOURCE_BACKOFF{.first_ms = 5'000, .max_ms = 320'000};
/// Interval at which a node is polled for new blocks if it lacks the RPC method otento_awaitBlock.
constexpr uint32_t POLL_MS = 250;
/// How long the node that supplies blocks may lack a block that another node has, before the
/// archiver switches to the other node.
constexpr uint32_t LAG_GRACE_MS = 1'000;
/// How long select_newest() waits for a ready source, for example during an election.
constexpr uint64_t READY_TIMEOUT_NS = 5 * NS_PER_SECOND;

}  // namespace

Sources::Sources(std::vector<std::unique_ptr<follow::Source>> all, const Clock& clock,
                 std::function<bool(uint32_t ms)> pause)
    : clock_(clock), pause_(std::move(pause)) {
    for (auto& source : all) {
        all_.push_back({.source = std::move(source)});
    }
}

void Sources::note_failure(Entry& entry) const noexcept {
    entry.backoff_until_ns =
        clock_.monotonic_ns() + SOURCE_BACKOFF.delay_ms(entry.failures++) * NS_PER_MS;
}

bool Sources::fail_over() {
    note_failure(all_[at_]);
    all_[at_].cannot_wait = false;  // The source may return with another software version.
    for (size_t step = 1; step < all_.size(); ++step) {
        const size_t next = (at_ + step) % all_.size();
        if (!is_backing_off(next)) {
            at_ = next;
            return true;
        }
    }
    const auto first = std::ranges::min_element(all_, {}, &Entry::backoff_until_ns);
    at_ = static_cast<size_t>(first - all_.begin());
    return false;
}

std::string Sources::select_newest() {
    const uint64_t deadline_ns = clock_.monotonic_ns() + READY_TIMEOUT_NS;
    for (;;) {
        std::optional<std::pair<bool, uint64_t>> best;  // Whether it is ready, and its head.
        std::string unready;
        for (size_t i = 0; i < all_.size(); ++i) {
            if (i != at_ && is_backing_off(i)) {
                continue;
            }
            follow::Source& source = *all_[i].source;
            const auto identity = source.identity();
            const auto head = identity ? source.head_number() : Err(identity.error());
            if (!head) {
                note_failure(all_[i]);
            } else if (const std::pair rank(identity->state.problem.empty(), *head); rank > best) {
                best = rank;
                unready = identity->state.problem;
                at_ = i;
            }
        }
        if (!best) {
            return fmt::format("{} does not respond", current().endpoint());
        }
        if (unready.empty() || clock_.monotonic_ns() >= deadline_ns || !pause_(POLL_MS)) {
            return unready;
        }
    }
}

Result<uint64_t, SourceFailure> Sources::await_head(uint64_t number, uint32_t wait_ms) {
    Entry& entry = all_[at_];
    if (!entry.cannot_wait) {
        TRY(const auto head, entry.source->await_head(number, wait_ms));
        entry.failures = 0;
        if (head) {
            return *head;
        }
        entry.cannot_wait = true;
        logger::info("archive",
                     "{} does not serve the otento RPC module; polling it for new blocks {} times "
                     "per second",
                     entry.source->endpoint(), 1000 / POLL_MS);
    }
    // Poll for the block by number. A node treats polling of eth_blockNumber as a client that waits
    // for confirmations, and would mint empty blocks.
    const uint64_t deadline_ns = clock_.monotonic_ns() + wait_ms * NS_PER_MS;
    for (;;) {
        TRY(const auto header, entry.source->header(number));
        if (header) {
            return entry.source->head_number();
        }
        if (clock_.monotonic_ns() >= deadline_ns || !pause_(POLL_MS)) {
            return number == 0 ? 0 : number - 1;
        }
    }
}

bool Sources::find_block(uint64_t number) {
    for (size_t step = 1; step < all_.size(); ++step) {
        const size_t other = (at_ + step) % all_.size();
        if (is_backing_off(other)) {
            continue;
        }
        const auto header = all_[other].source->header(number);
        if (!header) {
            note_failure(all_[other]);
        } else if (*header) {
            const auto late = await_head(number, LAG_GRACE_MS);
            if (late && *late >= number) {
                return false;
            }
            logger::warn("archive",
                         "{} is lagging and lacks block {}; switching to {}, which has it",
                         current().endpoint(), number, all_[other].source->endpoint());
            at_ = other;
            return true;
        }
    }
    return false;
}

std::optional<HashConflict> Sources::find_conflict(uint64_t number, const Hash& hash) {
    witness_ = (witness_ + 1) % all_.size();
    if (witness_ == at_) {
        witness_ = (witness_ + 1) % all_.size();
    }
    if (witness_ == at_ || is_backing_off(witness_)) {
        return std::nullopt;
    }
    Entry& witness = all_[witness_];
    const auto header = witness.source->header(number);
    if (!header) {
        note_failure(witness);
        return std::nullopt;
    }
    witness.failures = 0;
    return *header && (*header)->hash != hash
               ? std::optional(HashConflict{witness.source->endpoint(), (*header)->hash})
               : std::nullopt;
}

}  // namespace otento::archiver
