#include <cluster/health/chain_health.hpp>

#include <common/base/logger.hpp>

namespace otento::health {
namespace {

// Maximum number of damaged blocks to remember. Further ones are reported again when they are read.
constexpr size_t BLOCKS_MAX = 1000;

}  // namespace

void ChainHealth::report(const chain::ChainDamage& damage) {
    state_.with([&](State& state) {
        if (damage.block) {
            if (state.handlers.repair_block) {
                state.handlers.repair_block(*damage.block);
            } else if (state.blocks.size() < BLOCKS_MAX) {
                state.blocks.insert(*damage.block);
            }
            return;
        }
        if (!state.damage.empty()) {
            return;
        }
        state.damage = damage.text;
        logger::error("chain", "the chain database is damaged: {}", damage.text);
        if (state.handlers.replace_chain) {
            state.handlers.replace_chain(damage.text);
        }
    });
}

void ChainHealth::set_handlers(Handlers handlers) {
    state_.with([&](State& state) {
        state.handlers = std::move(handlers);
        if (state.handlers.repair_block) {
            for (const uint64_t number : std::exchange(state.blocks, {})) {
                state.handlers.repair_block(number);
            }
        }
        if (state.handlers.replace_chain && !state.damage.empty()) {
            state.handlers.replace_chain(state.damage);
        }
    });
}

void ChainHealth::clear() {
    state_.with([](State& state) {
        state.damage.clear();
        state.blocks.clear();
    });
}

std::string ChainHealth::damage() const {
    return state_.with([](const State& state) { return state.damage; });
}

}  // namespace otento::health
