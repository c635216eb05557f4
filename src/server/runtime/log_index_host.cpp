#include <server/runtime/log_index_host.hpp>

#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>
#include <ledger/chain/log_indexer.hpp>

namespace otento::runtime {

LogIndexHost::LogIndexHost(const chain::Chain& chain) : thread_([this, &chain] { run(chain); }) {}

LogIndexHost::~LogIndexHost() {
    stop_.close();
    thread_.join();
}

void LogIndexHost::run(const chain::Chain& chain) {
    constexpr std::chrono::seconds PAUSE{1};
    constexpr std::chrono::seconds PAUSE_AFTER_ERROR{60};
    constexpr uint64_t SEGMENTS_PER_LOG_LINE = 256;  // Gives a progress line every few seconds.
    step_back();
    chain::LogIndexer indexer = chain.log_indexer();
    uint64_t in_a_row = 0;
    while (!stop_.closed()) {
        if (chain.sum_difficulties()) {
            continue;
        }
        const uint64_t head = chain.view()->head_number();
        const auto more = indexer.step(head);
        if (more && *more) {
            if (++in_a_row % SEGMENTS_PER_LOG_LINE == 0) {
                logger::info("chain", "indexing logs: block {} of {}", indexer.next(), head);
            }
            continue;
        }
        if (!more) {
            logger::warn("chain",
                         "cannot update the event log index, so eth_getLogs may be slower; "
                         "retrying in a minute: {}",
                         more.error());
        } else if (in_a_row >= SEGMENTS_PER_LOG_LINE) {
            logger::info("chain", "indexing logs: done");
        }
        in_a_row = 0;
        static_cast<void>(stop_.wait_for(more ? PAUSE : PAUSE_AFTER_ERROR));
    }
}

}  // namespace otento::runtime
