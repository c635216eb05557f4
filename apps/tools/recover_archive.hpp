// The part of `otento recover` that compares the survivor with the ledger's archive.
#pragma once

#include <cluster/storage/disk.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/config/command_line.hpp>
#include <tools/recover/archive_check.hpp>

#include <string>

namespace otento::apps {

/// Returns the chain that the survivor has after it has applied its whole Raft log. The caller sets
/// the generation. `chain` must outlive the result.
[[nodiscard]] Result<recover::SurvivorChain, std::string> read_survivor_chain(
    const chain::Chain& chain, storage::Disk& disk, const std::string& log_directory);

/// Compares the survivor with the archive that --archive names, and prints the result. Returns the
/// archive's generation (0 if unknown), or why the recovery is rejected.
[[nodiscard]] Result<uint64_t, std::string> check_archive_for_recovery(
    const config::CommandLine& line, const recover::SurvivorChain& survivor);

}  // namespace otento::apps
