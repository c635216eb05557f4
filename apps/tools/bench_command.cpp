// otento bench evm, otento bench calibrate: what the module benchmarks runs and times.
#include <apps/shared/commands.hpp>

#include <common/base/hex.hpp>
#include <tools/benchmarks/calibrate_command.hpp>
#include <tools/benchmarks/evm_command.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

Result<benchmarks::EvmOptions, std::string> evm_options(const config::CommandLine& line) {
    const config::BenchOptions& bench = line.tool.bench;
    benchmarks::EvmOptions out{.files = bench.vectors,
                               .gas = bench.gas,
                               .filter = bench.filter,
                               .samples = bench.samples,
                               .min_time_s = bench.min_time_s,
                               .json = line.tool.json};
    const auto input = from_hex(bench.input_hex);
    if (bench.code_hex) {
        out.code = from_hex(*bench.code_hex);
    }
    if (!input || (bench.code_hex && !out.code)) {
        return Err(fmt::format("invalid value for --{}: must be hexadecimal",
                               input ? "code-hex" : "input-hex"));
    }
    out.input = *input;
    if (!line.tool.fork.empty()) {
        out.fork = evm::fork_from_name(line.tool.fork);
        if (!out.fork) {
            return Err(fmt::format("invalid value \"{}\" for --fork: there is no such fork",
                                   line.tool.fork));
        }
    }
    if (out.files.empty() != out.code.has_value()) {
        return Err(std::string("pass either vector files or --code-hex"));
    }
    return out;
}

}  // namespace

int run_bench_evm(const config::CommandLine& line) {
    const auto options = evm_options(line);
    return options ? benchmarks::run_evm(*options) : misused(options.error(), line.command);
}

int run_bench_calibrate(const config::CommandLine& /*line*/) {
    benchmarks::calibrate();
    return 0;
}

}  // namespace otento::apps
