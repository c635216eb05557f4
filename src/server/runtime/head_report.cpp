#include <server/runtime/head_report.hpp>

#include <fmt/core.h>

namespace otento::runtime {

std::optional<std::string> HeadReport::update(uint64_t head, uint64_t transactions,
                                              uint64_t now_ms) {
    if (!head_) {
        head_ = head;
        transactions_ = transactions;
        return std::nullopt;
    }
    if (head <= *head_ || (reported_ms_ != 0 && now_ms < reported_ms_ + INTERVAL_MS)) {
        return std::nullopt;
    }
    std::string out = fmt::format("block {}: {} new, {} transactions", head, head - *head_,
                                  transactions - transactions_);
    head_ = head;
    transactions_ = transactions;
    reported_ms_ = now_ms;
    return out;
}

}  // namespace otento::runtime
