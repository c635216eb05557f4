#include <ledger/chain/total_difficulty.hpp>

#include <algorithm>

namespace otento::chain {

std::optional<uint256> TotalDifficulty::of(const ChainView& view, uint64_t number) {
    // Blocks under Otento's rules have no difficulty.
    const uint64_t end =
        std::min(number + 1, view.config().classic.switch_block.value_or(UINT64_MAX));
    const uint64_t first = blocks();
    for (uint64_t next = first; next < std::min(end, first + HEADERS_PER_CALL); ++next) {
        const auto header = view.header(next);
        if (!header || !*header) {
            return std::nullopt;
        }
        sums_.with([&](Sums& sums) {
            if (sums.end != next) {
                return;  // Another thread has added this header.
            }
            if (sums.runs.empty() || sums.runs.back().difficulty != (*header)->difficulty) {
                sums.runs.push_back({next, (*header)->difficulty, sums.total_before(next)});
            }
            ++sums.end;
        });
    }
    return sums_.with([end](const Sums& sums) {
        return end <= sums.end ? std::optional(sums.total_before(end)) : std::nullopt;
    });
}

uint64_t TotalDifficulty::blocks() const {
    return sums_.with([](const Sums& sums) { return sums.end; });
}

uint256 TotalDifficulty::Sums::total_before(uint64_t number) const {
    const auto after = std::ranges::upper_bound(runs, number, {}, &Run::first);
    if (after == runs.begin()) {
        return {};
    }
    const Run& run = *std::prev(after);
    return run.before + run.difficulty * uint256{number - run.first};
}

}  // namespace otento::chain
