#include <server/rpc/simulation/revert_reasons.hpp>

#include <ledger/execution/block_executor.hpp>
#include <server/rpc/simulation/past_block.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

/// Returns the number of transactions up to and including the last one that may have reverted.
size_t count_until_last_failure(const chain::ExecutedBlock& block) {
    size_t count = block.receipts.size();
    // A receipt with a state root is older than Byzantium, which introduced REVERT.
    while (count > 0 &&
           (block.receipts[count - 1].success || block.receipts[count - 1].post_state)) {
        --count;
    }
    return count;
}

Result<RevertReasons::ByIndex, Error> replay_for_reverts(const chain::ChainView& view,
                                                         const chain::ExecutedBlock& block,
                                                         size_t count) {
    const types::Header& header = block.block->header;
    return on_state_before(
        view, header,
        [&](const state::StateView& parent, const execution::Rules& rules,
            const execution::BlockHashes& hashes) {
            execution::BlockExecutor executor(parent, rules,
                                              execution::context_of(header, rules, &hashes));
            executor.begin();
            RevertReasons::ByIndex out;
            size_t bytes_left = RevertReasons::BLOCK_BYTES_MAX;
            for (size_t i = 0; i < count; ++i) {
                auto result = executor.add(block.block->transactions[i], block.senders[i]);
                if (!result) {
                    break;  // The state could not be read, which on_state_before() reports.
                }
                if (result->status == evm::Status::revert && !result->output.empty() &&
                    result->output.size() <= bytes_left) {
                    bytes_left -= result->output.size();
                    out.emplace(i, std::move(result->output));
                }
            }
            return out;
        });
}

}  // namespace

std::shared_ptr<const RevertReasons::ByIndex> RevertReasons::of(const chain::ChainView& view,
                                                                const chain::ExecutedBlock& block) {
    const size_t count = count_until_last_failure(block);
    if (count == 0) {
        return nullptr;
    }
    auto reasons = cache_.with([&](const std::deque<Entry>& cache) {
        const auto found = std::ranges::find(cache, block.hash, &Entry::block_hash);
        return found == cache.end() ? nullptr : found->reasons;
    });
    if (reasons) {
        return reasons;
    }
    auto replayed = replay_for_reverts(view, block, count);
    if (!replayed) {
        return nullptr;
    }
    reasons = std::make_shared<const ByIndex>(*std::move(replayed));
    cache_.with([&](std::deque<Entry>& cache) {
        cache.push_back({.block_hash = block.hash, .reasons = reasons});
        if (cache.size() > CACHED_BLOCKS_MAX) {
            cache.pop_front();
        }
    });
    return reasons;
}

}  // namespace otento::rpc
