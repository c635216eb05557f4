// The subcommands of `otento`: one file each, one row in the table of main.cpp or tools_main.cpp.
// Their names, help and flags are in src/ledger/config (subcommands.cpp, tool_flags.cpp).
#pragma once

#include <ledger/config/command_line.hpp>

#include <span>
#include <string>
#include <string_view>

namespace otento::apps {

/// Runs what the command line asks for. Returns the exit code: 0 done, 1 failed, 2 arguments not
/// understood; the reason is on standard error by then.
struct Command {
    std::string_view name;
    int (*run)(const config::CommandLine& line);
};

/// Prints the reason as the program's last line. Returns 1.
int fail(std::string_view message);

/// The same for arguments that are not understood, with the usage of the command if there is one.
/// Returns 2.
int misused(std::string_view message, const cli::Command* command = nullptr);

/// One line of JSON on standard output, at once. What a terminal obeys is escaped, as JSON may.
void print_json(std::string_view json);

/// Prints `json` if the command line has --json, and otherwise `text`.
void print_report(const config::CommandLine& line, std::string_view text, std::string_view json);

/// Sets the log up as the flags want it and tells the notices. False, and the reason is told, if
/// that fails.
[[nodiscard]] bool prepare_log(const config::CommandLine& line);

/// Of the source that this was built from, or a word on why nobody knows.
[[nodiscard]] std::string_view source_commit() noexcept;

int run_account(const config::CommandLine& line);
int run_archive(const config::CommandLine& line);
int run_archive_head(const config::CommandLine& line);
int run_archive_verify(const config::CommandLine& line);
int run_attest_key(const config::CommandLine& line);
int run_attest_policy(const config::CommandLine& line);
int run_audit(const config::CommandLine& line);
int run_bench_block(const config::CommandLine& line);
int run_bench_calibrate(const config::CommandLine& line);
int run_bench_evm(const config::CommandLine& line);
int run_cutover(const config::CommandLine& line);
int run_devnet(const config::CommandLine& line);
int run_follow(const config::CommandLine& line);
int run_fork(const config::CommandLine& line);
int run_enode(const config::CommandLine& line);
int run_export(const config::CommandLine& line);
int run_genesis(const config::CommandLine& line);
int run_import(const config::CommandLine& line);
int run_init(const config::CommandLine& line);
int run_proof(const config::CommandLine& line);
int run_verify(const config::CommandLine& line);
int run_recover(const config::CommandLine& line);
int run_restore(const config::CommandLine& line);
int run_statetest(const config::CommandLine& line);
int run_status(const config::CommandLine& line);
int run_permission(const config::CommandLine& line);

}  // namespace otento::apps
