#include <server/runtime/block_tree_host.hpp>

#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>

namespace otento::runtime {

BlockTreeHost::BlockTreeHost(const chain::Chain& chain, attestor::BlockTree& tree)
    : thread_([this, &chain, &tree] { run(chain, tree); }) {}

BlockTreeHost::~BlockTreeHost() {
    stop_.close();
    thread_.join();
}

void BlockTreeHost::run(const chain::Chain& chain, attestor::BlockTree& tree) {
    constexpr std::chrono::seconds IDLE_PAUSE{1};
    constexpr std::chrono::seconds ERROR_PAUSE{60};
    step_back();
    while (!stop_.closed()) {
        const auto more = tree.maintain(*chain.view());
        if (!more) {
            logger::warn("attest", "cannot update the block tree; retrying in a minute: {}",
                         more.error());
        }
        if (!more || !*more) {
            static_cast<void>(stop_.wait_for(more ? IDLE_PAUSE : ERROR_PAUSE));
        }
    }
}

}  // namespace otento::runtime
