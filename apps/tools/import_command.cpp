// otento import: blocks of chain files into the data directory.
#include <apps/shared/commands.hpp>
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/import_progress.hpp>

#include <common/base/logger.hpp>
#include <common/cli/flag_values.hpp>
#include <server/node/datadir.hpp>
#include <server/node/thread_pool.hpp>
#include <tools/migrate/import.hpp>

#include <fmt/core.h>

#include <thread>

namespace otento::apps {
namespace {

/// Empty, or what is wrong with --rules.
std::string set_rules(types::ClassicOptions& classic, const std::string& rules, bool& detect) {
    uint64_t block = 0;
    if (rules == "auto" || rules == "mixed") {
        return {};
    }
    classic.upgrade_known = true;
    detect = false;
    if (rules == "q1818") {
        classic.upgrade_block.reset();
    } else if (rules == "q19plus") {
        classic.upgrade_block = 0;
    } else if (rules.starts_with("mixed:") && !cli::assign(block, rules.substr(6))) {
        classic.upgrade_block = block;
    } else {
        return fmt::format(
            "invalid value \"{}\" for --rules: must be auto, q1818, q19plus or mixed:BLOCK", rules);
    }
    return {};
}

/// Empty, or what is wrong with --code-size.
std::string set_code_sizes(types::ChainConfig& config, const std::vector<std::string>& entries) {
    config.code_size_steps.clear();
    for (const std::string& entry : entries) {
        const size_t colon = entry.find(':');
        types::CodeSizeStep step;
        uint64_t kib = 0;
        if (colon == std::string::npos || cli::assign(step.block, entry.substr(0, colon)) ||
            cli::assign(kib, entry.substr(colon + 1)) || kib < 24 || kib > 128) {
            return fmt::format(
                "invalid value \"{}\" for --code-size: must be BLOCK:KIB, 24 to 128 KiB", entry);
        }
        step.bytes_max = kib * 1024;
        if (step.block == 0) {
            config.code_size_max = step.bytes_max;
        } else if (!config.code_size_steps.empty() &&
                   config.code_size_steps.back().block >= step.block) {
            return "invalid value for --code-size: blocks must ascend";
        } else {
            config.code_size_steps.push_back(step);
        }
    }
    return {};
}

/// Empty, or what is wrong with the choice of rules.
std::string apply_choices(const config::ToolOptions& choices, types::ChainConfig& config,
                          bool& detect_rules) {
    std::string wrong = set_rules(config.classic, choices.rules, detect_rules);
    if (wrong.empty() && !choices.code_sizes.empty()) {
        wrong = set_code_sizes(config, choices.code_sizes);
    }
    return wrong;
}

}  // namespace

int run_import(const config::CommandLine& line) {
    const config::ToolOptions& choices = line.tool;
    migrate::ImportOptions options;
    options.files = line.positional;
    types::ChainConfig unused;
    if (const std::string wrong = apply_choices(choices, unused, options.detect_rules);
        !wrong.empty()) {
        return misused(wrong, line.command);  // Before anything is written.
    }
    const auto opened = node::open_chain_for_import(line.options);
    if (!opened) {
        return fail(opened.error());
    }
    chain::Chain& chain = *opened->chain;
    types::Genesis genesis = opened->genesis;
    (void)apply_choices(choices, genesis.config, options.detect_rules);
    const auto keep = [&](const types::ChainConfig& config) {
        genesis.config = config;
        return node::keep_genesis(opened->datadir, genesis);
    };
    options.check_last_seal = !choices.any_seal;
    if (choices.rules != "auto" || !choices.code_sizes.empty()) {
        options.rules_are_new = true;
        chain.amend_rules(genesis.config);
    }
    options.progress = [](const auto& at) { tell_progress("import", at); };
    options.stop = stop_wanted;
    options.rules_found = [&](const types::ChainConfig& config, const std::string&) {
        return keep(config);
    };
    listen_to_stop_signals();
    const unsigned cores = std::max(1U, std::thread::hardware_concurrency());
    node::ThreadPool pool(cores - 1);
    SystemClock clock;
    const auto report = migrate::import_files(chain, pool, clock, options);
    const auto flushed = chain.flush();
    std::string error;
    if (!report) {
        error = fmt::format("{}; the chain is at block {} and stays usable, import again to go on",
                            report.error().message, chain.head_number());
    } else if (report->stopped) {
        error = fmt::format("stopped at block {}; import again to go on", chain.head_number());
    } else if (!flushed) {
        error = flushed.error().detail;
    }
    const uint64_t imported = report ? report->progress.imported : report.error().progress.imported;
    logger::flush();
    if (choices.json) {
        print_outcome(chain, imported, error);
    }
    return error.empty() ? 0 : fail(error);
}

}  // namespace otento::apps
