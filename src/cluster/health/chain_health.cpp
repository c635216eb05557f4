#include <cluster/health/chain_health.hpp>

#include <common/base/logger.hpp>

namespace otento::health {
namespace {

constexpr size_t BLOCKS_MAX = 1000;  // Others are found again by whoever reads them.

}  // namespace

void ChainHealth::hear(const chain::ChainDamage& damage) {
    content_.with([&](Content& content) {
        if (damage.block) {
            if (content.care.repair_block) {
                content.care.repair_block(*damage.block);
            } else if (content.blocks.size() < BLOCKS_MAX) {
                content.blocks.insert(*damage.block);
            }
            return;
        }
        if (!content.damage.empty()) {
            return;
        }
        content.damage = damage.text;
        logger::error("chain", "the database is damaged: {}", damage.text);
        if (content.care.replace_chain) {
            content.care.replace_chain(damage.text);
        }
    });
}

void ChainHealth::hand_to(Care care) {
    content_.with([&](Content& content) {
        content.care = std::move(care);
        if (content.care.repair_block) {
            for (const uint64_t number : std::exchange(content.blocks, {})) {
                content.care.repair_block(number);
            }
        }
        if (content.care.replace_chain && !content.damage.empty()) {
            content.care.replace_chain(content.damage);
        }
    });
}

void ChainHealth::forget() {
    content_.with([](Content& content) {
        content.damage.clear();
        content.blocks.clear();
    });
}

std::string ChainHealth::damage() const {
    return content_.with([](const Content& content) { return content.damage; });
}

}  // namespace otento::health
