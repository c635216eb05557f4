#include <ledger/chain/recent_blocks.hpp>

namespace otento::chain {
namespace {

size_t memory_of(const ExecutedBlock& block) {
    const auto held = [](const auto& list) { return list.capacity() * sizeof list.front(); };
    size_t bytes = sizeof block + sizeof(Block) + held(block.block->transactions) +
                   held(block.receipts) + held(block.tx_hashes) + held(block.senders);
    for (const Transaction& tx : block.block->transactions) {
        bytes += tx.data.size();  // Lists of other types of transactions are short.
    }
    for (const Receipt& receipt : block.receipts) {
        for (const types::Log& log : receipt.logs) {
            bytes += sizeof log + log.topics.size() * sizeof(Hash) + log.data.size();
        }
    }
    return bytes;
}

}  // namespace

std::shared_ptr<const ExecutedBlock> RecentBlocks::get(uint64_t number) {
    return content_.with([&](Content& content) -> std::shared_ptr<const ExecutedBlock> {
        const auto found = content.by_number.find(number);
        if (found == content.by_number.end()) {
            return nullptr;
        }
        content.newest_first.splice(content.newest_first.begin(), content.newest_first,
                                    found->second);
        return found->second->block;
    });
}

void RecentBlocks::put(std::shared_ptr<const ExecutedBlock> block) {
    const size_t bytes = memory_of(*block);
    Blocks dropped;  // Destroyed outside the lock.
    content_.with([&](Content& content) {
        const uint64_t number = block->block->header.number;
        if (content.by_number.contains(number)) {
            return;
        }
        content.bytes += bytes;
        content.newest_first.push_front({.block = std::move(block), .bytes = bytes});
        content.by_number.emplace(number, content.newest_first.begin());
        while (content.newest_first.size() > 1 &&
               (content.newest_first.size() > count_max_ || content.bytes > bytes_max_)) {
            const auto last = std::prev(content.newest_first.end());
            content.bytes -= last->bytes;
            content.by_number.erase(last->block->block->header.number);
            dropped.splice(dropped.begin(), content.newest_first, last);
        }
    });
}

}  // namespace otento::chain
