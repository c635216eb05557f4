// otento bench block: measures the path from signed transactions to a committed block. A load is a
// sequence of blocks, read from a file or generated. A run executes a load on a new chain and times
// each stage.
#pragma once

#include <common/base/result.hpp>
#include <ledger/types/genesis.hpp>

#include <map>
#include <string>
#include <vector>

namespace otento::benchmarks {

/// The result that a benchmark block must produce under the rules of one EVM fork.
struct BlockExpectation {
    Hash state_root;
    Hash receipts_root;
    Hash transactions_root;
    uint64_t gas_used = 0;
    uint64_t succeeded = 0;
};

struct ForkExpectation {
    Hash genesis_root;
    std::vector<BlockExpectation> blocks;
};

struct LoadBlock {
    uint64_t timestamp = 0;
    /// Signed transactions, encoded as for eth_sendRawTransaction.
    std::vector<Bytes> transactions;
};

struct BlockLoad {
    std::string name;
    /// The initial state of the benchmark's chain. Each benchmark run sets its own fork schedule.
    types::Genesis genesis;
    std::vector<LoadBlock> blocks;
    /// The results that the benchmark's blocks must produce, by EVM fork name. If the map is empty,
    /// every transaction must succeed.
    std::map<std::string, ForkExpectation> expect;
    /// Names of the EVM forks for which the benchmark has expected results, oldest first.
    std::vector<std::string> forks;

    [[nodiscard]] size_t accounts() const noexcept { return genesis.alloc.size(); }
    [[nodiscard]] size_t transactions() const noexcept;
};

/// Reads a benchmark workload (a genesis, blocks of transactions and the expected results) from a
/// JSON file in the format of vectors/evm-bench/blocks.
[[nodiscard]] Result<BlockLoad, std::string> read_block_load(const std::string& path);

enum class LoadKind : uint8_t { native, erc20, mixed };

struct LoadChoice {
    LoadKind kind = LoadKind::native;
    uint64_t accounts = 0;
    uint64_t blocks = 0;
    uint64_t transactions = 0;  ///< Number of transactions per block.
    uint64_t seed = 1;
};

/// Generates a benchmark workload: blocks of signed transfers between random accounts. The same
/// parameters always generate the same blocks.
[[nodiscard]] BlockLoad make_block_load(const LoadChoice& choice);

/// Activates the fork `name` and all earlier forks at block 0. Returns false if the fork is
/// unknown.
[[nodiscard]] bool schedule_forks(types::ForkSchedule& forks, const std::string& name);

/// CPU time of each stage in microseconds, summed over all threads.
struct StageTimes {
    /// CPU time for decoding transactions and for the validity checks that need no state.
    double decode = 0;
    double recover = 0;  ///< CPU time for recovering senders and hashing transactions.
    double execute = 0;
    double root = 0;  ///< CPU time for computing the state root.
    /// CPU time for computing the receipt root, transaction root and bloom, and for encoding the
    /// block.
    double receipts = 0;
    /// CPU time for committing blocks, for the final flush to disk, and for the database's
    /// background work.
    double persist = 0;
};

struct BlockRun {
    /// Describes the first benchmark result that differs from the expected one; empty if all match.
    std::string mismatch;
    size_t transactions = 0;
    double cpu_us = 0;
    double wall_us = 0;
    StageTimes stages;
};

struct RunChoice {
    std::string fork;
    /// Whether the benchmark writes each block to a log file and syncs it to disk before committing
    /// the block, as a Raft node does.
    bool sync = false;
};

/// Executes the benchmark's blocks on a new chain in a temporary directory. Senders are recovered
/// on worker threads, and everything else runs on the calling thread. A wrong result is reported in
/// BlockRun::mismatch; an error means that the benchmark could not run.
[[nodiscard]] Result<BlockRun, std::string> run_blocks(const BlockLoad& load,
                                                       const RunChoice& choice);

/// Returns the EVM forks under which to run the benchmark: `wanted` if it is not empty, else all
/// forks for which the workload has expected results, else a default fork.
[[nodiscard]] std::vector<std::string> forks_of(const std::string& wanted, const BlockLoad& load);

/// Executes the benchmark's blocks once under each EVM fork, and `repeat` times under the last one.
/// Returns the last fork's run with the median CPU time, together with the first wrong result under
/// any fork.
[[nodiscard]] Result<BlockRun, std::string> run_forks(const BlockLoad& load,
                                                      const std::vector<std::string>& forks,
                                                      bool sync, uint64_t repeat);

}  // namespace otento::benchmarks
