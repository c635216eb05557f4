#include <ledger/chain/log_indexer.hpp>

#include <ledger/chain/stored_view.hpp>

namespace otento::chain {

Result<bool, std::string> LogIndexer::step(uint64_t head) {
    if (source_->blocks_begin > 1) {
        return false;
    }
    if (!segment_) {
        const auto end = source_->log_index.end();
        if (!end) {
            return Err(std::string("the event log index in the chain database cannot be read"));
        }
        next_ = *end;
        segment_.emplace(next_);
    }
    if (auto read = read_up_to(head); !read) {
        segment_.reset();  // The segment may hold only part of a block.
        return Err(std::move(read).error());
    }
    if (next_ < segment_->limit() && !segment_->has_enough_logs()) {
        return false;
    }
    const auto written = source_->log_index.append(*segment_, next_ - 1);
    segment_.reset();
    if (!written) {
        return Err(written.error().text);
    }
    return next_ <= head;
}

/// Adds the logs of the next blocks to the unwritten segment of the log index, until it reaches
/// block `head` or the segment is full.
Result<void, std::string> LogIndexer::read_up_to(uint64_t head) {
    // Small, because a few large blocks can fill the segment.
    constexpr uint64_t HEADERS_AT_ONCE = 128;
    const LogQuery all({}, {});
    const uint64_t end = std::min(head + 1, segment_->limit());
    while (next_ < end) {
        const uint64_t until = std::min(end, next_ + HEADERS_AT_ONCE);
        for (const uint64_t number : source_->blocks.blocks_by_bloom(next_, until - 1, all)) {
            TRY_VOID(source_->blocks.scan_logs(
                number, [&](size_t, const types::Log& log) { segment_->add(number, log); },
                /*fill_cache=*/false));
            if (segment_->has_enough_logs()) {
                next_ = number + 1;
                return {};
            }
        }
        next_ = until;
    }
    return {};
}

}  // namespace otento::chain
