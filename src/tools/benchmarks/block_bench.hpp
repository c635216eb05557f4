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

/// The expected result of a block under one fork.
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
    types::Genesis genesis;  ///< The initial state. Each run sets the fork schedule.
    std::vector<LoadBlock> blocks;
    /// Expected results by fork name. If empty, every transaction must succeed.
    std::map<std::string, ForkExpectation> expect;
    std::vector<std::string> forks;  ///< The fork names in `expect`, oldest first.

    [[nodiscard]] size_t accounts() const noexcept { return genesis.alloc.size(); }
    [[nodiscard]] size_t transactions() const noexcept;
};

/// Reads a load from a JSON file in the format of vectors/evm-bench/blocks.
[[nodiscard]] Result<BlockLoad, std::string> read_block_load(const std::string& path);

enum class LoadKind : uint8_t { native, erc20, mixed };

struct LoadChoice {
    LoadKind kind = LoadKind::native;
    uint64_t accounts = 0;
    uint64_t blocks = 0;
    uint64_t transactions = 0;  ///< Number of transactions per block.
    uint64_t seed = 1;
};

/// Generates blocks of signed transfers between random accounts. The same choice always generates
/// the same load.
[[nodiscard]] BlockLoad make_block_load(const LoadChoice& choice);

/// Activates the fork `name` and all earlier forks at block 0. Returns false if the fork is
/// unknown.
[[nodiscard]] bool schedule_forks(types::ForkSchedule& forks, const std::string& name);

/// CPU time of each stage in microseconds, summed over all threads.
struct StageTimes {
    double decode = 0;   ///< Decoding transactions and checking the stateless rules.
    double recover = 0;  ///< Recovering senders and hashing transactions.
    double execute = 0;
    double root = 0;  ///< Computing the state root.
    /// Computing the receipt and transaction roots and the bloom, and encoding the block.
    double receipts = 0;
    double persist = 0;  ///< Committing, the final flush, and the database's background work.
};

struct BlockRun {
    std::string mismatch;  ///< Describes the first wrong result; empty if all results match.
    size_t transactions = 0;
    double cpu_us = 0;
    double wall_us = 0;
    StageTimes stages;
};

struct RunChoice {
    std::string fork;
    bool sync = false;  ///< Whether each block is synced to a log before its commit, as under Raft.
};

/// Executes the load on a new chain in a temporary directory. Senders are recovered on worker
/// threads, and everything else runs on the calling thread. A wrong result is reported in
/// BlockRun::mismatch; an error means that the benchmark could not run.
[[nodiscard]] Result<BlockRun, std::string> run_blocks(const BlockLoad& load,
                                                       const RunChoice& choice);

/// Returns the forks to run: `wanted` if it is not empty, else all forks for which the load has
/// expected results, else a default fork.
[[nodiscard]] std::vector<std::string> forks_of(const std::string& wanted, const BlockLoad& load);

/// Runs the load once under each fork, and `repeat` times under the last one. Returns the last
/// fork's run with the median CPU time, together with the first mismatch under any fork.
[[nodiscard]] Result<BlockRun, std::string> run_forks(const BlockLoad& load,
                                                      const std::vector<std::string>& forks,
                                                      bool sync, uint64_t repeat);

}  // namespace otento::benchmarks
