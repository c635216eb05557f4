#include <tools/migrate/rule_overrides.hpp>

#include <common/cli/flag_values.hpp>

#include <fmt/core.h>

namespace otento::migrate {
namespace {

/// Applies the value of --rules, which selects the GoQuorum version whose rules the blocks follow.
/// "auto" and "mixed" change nothing, because the import then detects the version.
Result<void, std::string> set_rules(types::ClassicOptions& classic, const std::string& rules) {
    uint64_t block = 0;
    if (detects_rules(rules)) {
        return {};
    }
    classic.upgrade_known = true;
    if (rules == "q1818") {
        classic.upgrade_block.reset();
    } else if (rules == "q19plus") {
        classic.upgrade_block = 0;
    } else if (rules.starts_with("mixed:") && !cli::assign(block, rules.substr(6))) {
        classic.upgrade_block = block;
    } else {
        return Err(fmt::format(
            "invalid value \"{}\" for --rules: must be auto, q1818, q19plus or mixed:BLOCK",
            rules));
    }
    return {};
}

/// Replaces the schedule of contract size limits with the BLOCK:KIB entries of --code-size.
Result<void, std::string> set_code_sizes(types::ChainConfig& config,
                                         const std::vector<std::string>& entries) {
    config.code_size_steps.clear();
    for (const std::string& entry : entries) {
        const size_t colon = entry.find(':');
        types::CodeSizeStep step;
        uint64_t kib = 0;
        if (colon == std::string::npos || cli::assign(step.block, entry.substr(0, colon)) ||
            cli::assign(kib, entry.substr(colon + 1)) || kib < 24 || kib > 128) {
            return Err(fmt::format(
                "invalid value \"{}\" for --code-size: must be BLOCK:KIB, 24 to 128 KiB", entry));
        }
        step.bytes_max = kib * 1024;
        if (step.block == 0) {
            config.code_size_max = step.bytes_max;
        } else if (!config.code_size_steps.empty() &&
                   config.code_size_steps.back().block >= step.block) {
            return Err(std::string(
                "invalid value for --code-size: block numbers must be in ascending order"));
        } else {
            config.code_size_steps.push_back(step);
        }
    }
    return {};
}

}  // namespace

bool detects_rules(std::string_view rules) noexcept {
    return rules == "auto" || rules == "mixed";
}

Result<void, std::string> override_rules(types::ChainConfig& config, const std::string& rules,
                                         const std::vector<std::string>& code_sizes) {
    TRY_VOID(set_rules(config.classic, rules));
    return code_sizes.empty() ? Result<void, std::string>() : set_code_sizes(config, code_sizes);
}

}  // namespace otento::migrate
