// Import of chain files into a chain: read, recover senders, execute, commit, three stages at once.
// What is committed before an error stays; importing again skips it.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/executor.hpp>
#include <ledger/chain/chain.hpp>
#include <tools/migrate/error_codes.hpp>

#include <functional>
#include <string>
#include <vector>

namespace otento::migrate {

/// How far an import is.
struct ImportProgress {
    uint64_t imported = 0;      ///< Blocks committed by this import.
    uint64_t skipped = 0;       ///< Blocks of the files that the chain had already.
    uint64_t transactions = 0;  ///< In the imported ones.
    uint64_t gas = 0;
    uint64_t head = 0;         ///< Number of the chain's head.
    uint64_t elapsed_ns = 0;   ///< Since the start.
    uint64_t bytes_read = 0;   ///< Of all files,
    uint64_t bytes_total = 0;  ///< of so many; 0: unknown.
};

struct ImportOptions {
    std::vector<std::string> files;
    /// Called about every progress_ns and once at the end. Empty: never.
    std::function<void(const ImportProgress&)> progress{};
    uint64_t progress_ns = 2'000'000'000;
    /// True ends the import after the block at hand. Asked from the executor's threads. Empty:
    /// never.
    std::function<bool()> stop{};
    /// Where a block does not fit, go on with those rules of GoQuorum's history that it fits
    /// (docs/reference/goquorum-blocks.md#rule-profiles), whatever was told or found by an earlier
    /// import. False: only say that there are such rules.
    bool detect_rules = true;
    /// The chain's rules were told for this import: rules_found hears of them before the first
    /// block that fits them is committed.
    bool rules_are_new = false;
    /// Refuse a last block that carries a known raft id without its node's signature: its header is
    /// damaged, which nothing else would show.
    bool check_last_seal = true;
    /// Called before the first block under changed rules is committed, so that the caller can keep
    /// them; an error ends the import. Empty: nobody keeps them.
    std::function<Result<void, std::string>(const types::ChainConfig&, const std::string& what)>
        rules_found{};
};

struct ImportReport {
    ImportProgress progress;
    bool stopped = false;  ///< By `stop`.
};

struct ImportFailure {
    std::string message;  ///< One sentence: file, block, reason.
    ImportProgress progress;
    ErrorCode code;
};

/// Files are read one after another as one chain. Block 0 must be this chain's.
[[nodiscard]] Result<ImportReport, ImportFailure> import_files(chain::Chain& chain,
                                                               Executor& executor, Clock& clock,
                                                               const ImportOptions& options);

}  // namespace otento::migrate
