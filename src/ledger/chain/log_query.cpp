#include <ledger/chain/log_query.hpp>

#include <algorithm>

namespace otento::chain {

LogQuery::LogQuery(std::vector<Address> addresses, std::vector<std::vector<Hash>> topics)
    : addresses_(std::move(addresses)), topics_(std::move(topics)) {
    const auto prepare = [this](auto& alternatives) {
        std::ranges::sort(alternatives);
        if (!alternatives.empty()) {
            bloom_items_.emplace_back(alternatives.begin(), alternatives.end());
        }
    };
    prepare(addresses_);
    std::ranges::for_each(topics_, prepare);
}

bool LogQuery::matches(const types::Log& log) const noexcept {
    const auto allows = [](const auto& alternatives, const auto& value) {
        return alternatives.empty() || std::ranges::binary_search(alternatives, value);
    };
    return topics_.size() <= log.topics.size() && allows(addresses_, log.address) &&
           std::equal(topics_.begin(), topics_.end(), log.topics.begin(), allows);
}

bool LogQuery::may_match(const types::Bloom& bloom) const noexcept {
    const auto has_one = [&bloom](const std::vector<types::BloomItem>& alternatives) {
        return std::ranges::any_of(alternatives,
                                   [&bloom](const auto& item) { return item.may_be_in(bloom); });
    };
    return !bloom.is_zero() && std::ranges::all_of(bloom_items_, has_one);
}

}  // namespace otento::chain
