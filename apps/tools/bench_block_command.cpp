// otento bench block: speed and roots of whole blocks.
#include <apps/shared/commands.hpp>
#include <tools/benchmarks/block_bench.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <iterator>

namespace otento::apps {
namespace {

using benchmarks::BlockLoad;
using benchmarks::BlockRun;
using benchmarks::LoadChoice;
using benchmarks::LoadKind;
using benchmarks::StageTimes;

/// The load that is to be made here; an error says what is missing.
Result<LoadChoice, std::string> load_choice(const config::BenchOptions& bench) {
    constexpr std::pair<std::string_view, LoadKind> KINDS[] = {
        {"native", LoadKind::native}, {"erc20", LoadKind::erc20}, {"mixed", LoadKind::mixed}};
    const auto* const kind =
        std::ranges::find(KINDS, bench.kind, &std::pair<std::string_view, LoadKind>::first);
    if (kind == std::end(KINDS)) {
        return Err(fmt::format("invalid value \"{}\" for --kind: must be native, erc20 or mixed",
                               bench.kind));
    }
    constexpr uint64_t LIMIT = 1ULL << 32;
    if (bench.accounts < 2 || bench.accounts > LIMIT || bench.count == 0 ||
        bench.transactions == 0 || bench.count > LIMIT / bench.transactions) {
        return Err(fmt::format(
            "--kind needs --accounts of at least 2, and --count and --txs of at least 1; neither "
            "the accounts nor the total number of transactions may exceed {}",
            LIMIT));
    }
    return LoadChoice{.kind = kind->second,
                      .accounts = bench.accounts,
                      .blocks = bench.count,
                      .transactions = bench.transactions,
                      .seed = bench.seed};
}

Result<BlockLoad, std::string> load_of(const config::CommandLine& line) {
    const config::BenchOptions& bench = line.tool.bench;
    types::ForkSchedule unused;
    if (!line.tool.fork.empty() && !benchmarks::schedule_forks(unused, line.tool.fork)) {
        return Err(
            fmt::format("invalid value \"{}\" for --fork: there is no such fork", line.tool.fork));
    }
    if (bench.kind.empty() == bench.blocks.empty()) {
        return Err(std::string("pass exactly one of --blocks and --kind"));
    }
    if (!bench.blocks.empty()) {
        return benchmarks::read_block_load(bench.blocks);
    }
    TRY(const LoadChoice choice, load_choice(bench));
    return benchmarks::make_block_load(choice);
}

std::string to_json(const BlockLoad& load, const std::string& fork, const BlockRun& run) {
    const double count = static_cast<double>(std::max<size_t>(1, run.transactions));
    const StageTimes& stages = run.stages;
    const auto each = [count](double us) { return fmt::format("{:.2f}", us / count); };
    jsonrpc::Writer out;
    out.begin_object();
    out.key("name").string(load.name);
    out.key("fork").string(fork);
    out.key("accounts").number(uint64_t{load.accounts()});
    out.key("txs").number(uint64_t{run.transactions});
    out.key("match").string(run.mismatch.empty() ? "ok" : "MISMATCH " + run.mismatch);
    out.key("tps").raw(fmt::format("{:.0f}", count / run.wall_us * 1e6));
    out.key("cpu_us_per_tx").raw(each(run.cpu_us));
    out.key("wall_us_per_tx").raw(each(run.wall_us));
    out.key("stages").begin_object();
    out.key("decode").raw(each(stages.decode));
    out.key("recover").raw(each(stages.recover));
    out.key("execute").raw(each(stages.execute));
    out.key("root").raw(each(stages.root));
    out.key("receipts").raw(each(stages.receipts));
    out.key("persist").raw(each(stages.persist));
    out.end_object().end_object();
    return out.take();
}

std::string to_text(const BlockLoad& load, const std::string& fork, const BlockRun& run) {
    const double count = static_cast<double>(std::max<size_t>(1, run.transactions));
    const StageTimes& stages = run.stages;
    return fmt::format(
        "{} {}: {}; {} accounts, {} transactions, {:.0f} transactions/s; CPU microseconds per "
        "transaction: {:.2f} = decode {:.2f} + recover {:.2f} + execute {:.2f} + root {:.2f} + "
        "receipts {:.2f} + persist {:.2f}",
        load.name, fork, run.mismatch.empty() ? "ok" : "MISMATCH " + run.mismatch, load.accounts(),
        run.transactions, count / run.wall_us * 1e6, run.cpu_us / count, stages.decode / count,
        stages.recover / count, stages.execute / count, stages.root / count,
        stages.receipts / count, stages.persist / count);
}

}  // namespace

int run_bench_block(const config::CommandLine& line) {
    const auto load = load_of(line);
    if (!load) {
        return misused(load.error(), line.command);
    }
    const config::BenchOptions& bench = line.tool.bench;
    const std::vector<std::string> forks = benchmarks::forks_of(line.tool.fork, *load);
    const auto run = benchmarks::run_forks(*load, forks, bench.sync, bench.repeat);
    if (!run) {
        return fail(run.error());
    }
    fmt::print("{}\n",
               printable_lines((line.tool.json ? to_json : to_text)(*load, forks.back(), *run)));
    return run->mismatch.empty() ? 0 : 1;
}

}  // namespace otento::apps
