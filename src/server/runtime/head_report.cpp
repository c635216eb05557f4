#include <server/runtime/head_report.hpp>

#include <fmt/core.h>

namespace otento::runtime {

std::optional<std::string> HeadReport::look(uint64_t head, uint64_t transactions, uint64_t now_ms) {
    if (!head_) {
        head_ = head;
        transactions_ = transactions;
        return std::nullopt;
    }
    if (head <= *head_ || (told_ms_ != 0 && now_ms < told_ms_ + PAUSE_MS)) {
        return std::nullopt;
    }
    std::string out = fmt::format("block {}: {} new, {} transactions", head, head - *head_,
                                  transactions - transactions_);
    head_ = head;
    transactions_ = transactions;
    told_ms_ = now_ms;
    return out;
}

}  // namespace otento::runtime
