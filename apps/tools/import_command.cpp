// otento import: blocks of chain files into the data directory.
#include <apps/shared/commands.hpp>
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/failure.hpp>
#include <apps/tools/import_output.hpp>

#include <common/base/logger.hpp>
#include <server/datadir/datadir.hpp>
#include <server/runtime/thread_pool.hpp>
#include <tools/migrate/import.hpp>
#include <tools/migrate/import_report.hpp>
#include <tools/migrate/rule_overrides.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <thread>

namespace otento::apps {

int run_import(const config::CommandLine& line) {
    const config::ToolOptions& choices = line.tool;
    migrate::ImportOptions options;
    options.files = line.positional;
    types::ChainConfig unused;
    options.detect_rules = migrate::detects_rules(choices.rules);
    if (const auto valid = migrate::override_rules(unused, choices.rules, choices.code_sizes);
        !valid) {
        return misused(valid.error(), line.command);  // Before anything is written.
    }
    const auto opened = datadir::open_chain_for_import(line.options);
    if (!opened) {
        return report_failure({.code = tool_error::TOOL_DATADIR_UNUSABLE, .text = opened.error()},
                              choices.json);
    }
    chain::Chain& chain = *opened->chain;
    types::Genesis genesis = opened->genesis;
    (void)migrate::override_rules(genesis.config, choices.rules, choices.code_sizes);
    const auto keep = [&](const types::ChainConfig& config) {
        genesis.config = config;
        return datadir::keep_genesis(opened->datadir, genesis);
    };
    options.check_last_seal = !choices.any_seal;
    if (choices.rules != "auto" || !choices.code_sizes.empty()) {
        options.rules_are_new = true;
        chain.amend_rules(genesis.config);
    }
    options.progress = [](const auto& at) {
        logger::info("import", "{}", migrate::describe_progress(at));
    };
    options.stop = stop_wanted;
    options.rules_found = [&](const types::ChainConfig& config, const std::string&) {
        return keep(config);
    };
    listen_to_stop_signals();
    const unsigned cores = std::max(1U, std::thread::hardware_concurrency());
    runtime::ThreadPool pool(cores - 1);
    SystemClock clock;
    const auto report = migrate::import_files(chain, pool, clock, options);
    return finish_import(chain, report, migrate::import_error(report, chain.head_number()),
                         choices.json);
}

}  // namespace otento::apps
