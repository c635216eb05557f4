#include <cluster/health/block_time_guard.hpp>

#include <cluster/consensus/seal.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <common/base/rlp.hpp>

#include <algorithm>

namespace otento::health {
namespace {

/// How far a block may always be ahead of its parent. A leader whose clock is behind the head block
/// adds one nanosecond per block.
constexpr uint64_t STEP_NS = 1'000'000;
constexpr uint64_t REJECTION_GRACE_MS = 1'000;
constexpr uint64_t IGNORED_ELECTION_TIMEOUTS = 4;

}  // namespace

uint64_t block_time_ns(const types::Header& header, const types::ChainConfig& config) {
    if (const auto seal = consensus::read_seal(header)) {
        return seal->timestamp_ns;
    }
    const uint64_t unit = NS_PER_SECOND / config.time_units_at(header.number);
    return header.timestamp > UINT64_MAX / unit ? UINT64_MAX : header.timestamp * unit;
}

uint64_t block_time_ns(BytesView encoded, const types::ChainConfig& config) {
    rlp::Reader outer(encoded);
    auto items = outer.read_list();
    if (!items) {
        return 0;
    }
    const BytesView all = items->rest();
    if (!items->read_list()) {
        return 0;
    }
    const auto header = types::decode_header(all.first(all.size() - items->rest().size()));
    return header ? block_time_ns(*header, config) : 0;
}

bool BlockTimeGuard::is_too_far_ahead(uint64_t time_ns, uint64_t parent_ns) const {
    return time_ns > parts_.clock.latest_block_ns() && time_ns > parent_ns + STEP_NS &&
           time_ns > parts_.head_time() + STEP_NS;
}

bool BlockTimeGuard::admits(const raft::Message& message, uint64_t now_ms) {
    const auto* append = std::get_if<raft::AppendEntries>(&message.body);
    if (append == nullptr) {
        return true;
    }
    if (append->term == ignored_term_ && now_ms < ignored_until_ms_) {
        return false;
    }
    uint64_t newest_ns = newest_ns_;
    for (const raft::Entry& entry : append->entries) {
        if (entry.type != raft::EntryType::normal || entry.payload == nullptr) {
            continue;
        }
        const uint64_t time_ns = parts_.time_of(*entry.payload);
        const bool is_new = entry.term == append->term && entry.index > append->leader_commit;
        if (is_new && is_too_far_ahead(time_ns, newest_ns)) {
            reject(message, time_ns, now_ms);
            return false;
        }
        newest_ns = std::max(newest_ns, time_ns);
        rejecting_since_ms_ = 0;
    }
    newest_ns_ = newest_ns;
    return true;
}

void BlockTimeGuard::reject(const raft::Message& message, uint64_t time_ns, uint64_t now_ms) {
    if (rejecting_since_ms_ == 0) {
        rejecting_since_ms_ = now_ms;
        logger::warn("raft",
                     "rejecting blocks from member {}: their timestamps are {} s ahead of the "
                     "other members' clocks. Synchronize that member's clock (NTP)",
                     message.from,
                     (time_ns - std::min(time_ns, parts_.clock.unix_ns())) / NS_PER_SECOND);
    } else if (now_ms - rejecting_since_ms_ >= REJECTION_GRACE_MS) {
        rejecting_since_ms_ = 0;
        ignored_term_ = std::get<raft::AppendEntries>(message.body).term;
        ignored_until_ms_ = now_ms + IGNORED_ELECTION_TIMEOUTS * election_timeout_ms_;
    }
}

}  // namespace otento::health
