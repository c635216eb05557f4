#include <tools/benchmarks/block_bench.hpp>

#include <algorithm>

namespace otento::benchmarks {
namespace {

constexpr const char* FORK_DEFAULT = "prague";

/// Executes the benchmark's blocks `repeat` times. Returns the first run with a wrong result, or
/// else the run with the median CPU time.
Result<BlockRun, std::string> run_often(const BlockLoad& load, const RunChoice& choice,
                                        uint64_t repeat) {
    std::vector<BlockRun> runs;
    for (uint64_t i = 0; i < repeat; ++i) {
        TRY(BlockRun run, run_blocks(load, choice));
        if (!run.mismatch.empty()) {
            return run;
        }
        runs.push_back(std::move(run));
    }
    std::ranges::sort(runs, {}, &BlockRun::cpu_us);
    return runs[(runs.size() - 1) / 2];
}

}  // namespace

std::vector<std::string> forks_of(const std::string& wanted, const BlockLoad& load) {
    if (!wanted.empty()) {
        return {wanted};
    }
    return load.forks.empty() ? std::vector<std::string>{FORK_DEFAULT} : load.forks;
}

Result<BlockRun, std::string> run_forks(const BlockLoad& load,
                                        const std::vector<std::string>& forks, bool sync,
                                        uint64_t repeat) {
    std::string mismatch;
    BlockRun last;
    for (const std::string& fork : forks) {
        const bool timed = fork == forks.back();
        TRY(last, run_often(load, {.fork = fork, .sync = sync}, timed ? repeat : 1));
        if (!last.mismatch.empty() && mismatch.empty()) {
            mismatch = timed ? last.mismatch : fork + " " + last.mismatch;
        }
    }
    last.mismatch = mismatch;
    return last;
}

}  // namespace otento::benchmarks
