// Options that only the subcommands of `otento` accept.
#pragma once

#include <ledger/config/attest_options.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::config {

/// The address of a member of a development cluster, given as HOST:P2PPORT:RAFTPORT.
struct MemberEndpoint {
    std::string host;
    uint16_t p2p_port = 0;
    uint16_t raft_port = 0;
};

/// Options of `otento bench evm` and `otento bench block`.
struct BenchOptions {
    // bench evm
    std::vector<std::string> vectors;
    std::optional<std::string> code_hex;
    std::string input_hex;
    std::string filter;
    uint64_t gas = 100'000'000'000;
    uint32_t samples = 7;
    double min_time_s = 0.15;
    // bench block
    /// Path of the file with the blocks to benchmark. If it is empty, blocks of `kind` are
    /// generated.
    std::string blocks;
    std::string kind;
    uint32_t repeat = 1;
    uint64_t accounts = 10'000;
    uint64_t count = 10;
    uint64_t transactions = 1'000;  ///< Number of transactions per generated block.
    uint64_t seed = 1;
    bool sync = false;
};

/// The options of `otento fork`.
struct ForkOptions {
    std::string name;
    std::optional<uint64_t> time_ns;
    std::optional<uint64_t> block;
    bool now = false;
    bool seconds = false;
    bool caps_gas = false;
    bool confirmed = false;
    std::string jwt_secret;  ///< The file with the secret that signs the operator token.
};

/// The values of all subcommand flags. tool_flags.cpp has the help text of each.
struct ToolOptions {
    bool json = false;
    std::string fork;  ///< Fork for tests and benchmarks; empty uses the forks in their files.

    /// Lets `init` accept the genesis file of a public Ethereum client.
    bool public_rules = false;
    std::string yes;  ///< Chain ID that confirms `recover`; empty prompts the user for it.
    /// Lets `otento recover` continue even if the chain's archive is ahead of this node, differs
    /// from its chain or cannot be read.
    bool ignore_archive = false;

    // genesis
    uint64_t chain_id = 1337;
    std::vector<std::string> funded;  ///< Addresses of the accounts that the genesis funds.
    /// Name of the organisation that administers on-chain permissions, for `genesis` and `devnet`.
    /// Empty disables them.
    std::string organisation;
    /// Addresses of the network administrators. Empty selects the first funded account.
    std::vector<std::string> administrators;

    // import
    std::string rules = "auto";
    /// Contract size limits as BLOCK:KIB; empty uses the limits in the genesis.
    std::vector<std::string> code_sizes;
    bool any_seal = false;

    // export
    std::optional<uint64_t> first_block;
    std::optional<uint64_t> last_block;

    // audit
    /// Paths of the static-nodes.json files that list the cluster's members. If there are none, the
    /// file in the data directory is used.
    std::vector<std::string> static_nodes;

    // follow and cutover
    std::string from;  ///< Endpoint of the node to copy blocks from.
    std::optional<uint64_t> height;
    uint32_t poll_ms = 250;
    uint32_t quiet_ms = 2'000;
    uint32_t wait_timeout_ms = 60'000;
    bool leave_behind = false;

    // archive, archive verify and restore
    std::string archive_location;  ///< The archive's directory, or s3://BUCKET/PREFIX.
    std::string endpoint;
    std::string region;
    bool once = false;
    /// If true, `otento archive` fetches the archive's missing and damaged files again, then exits.
    bool repair = false;
    std::optional<uint64_t> to_block;
    std::optional<uint64_t> to_time_ns;
    std::optional<uint64_t> if_ends_at;
    bool execute_all = false;
    bool require_snapshot = false;
    std::optional<uint64_t> snapshot_bytes;

    // attach
    std::optional<std::string> script;
    std::vector<std::string> preload;
    std::string script_folder;

    // devnet
    std::string folder;
    std::vector<MemberEndpoint> members;

    uint32_t jobs = 1;  ///< Number of files that `statetest` runs in parallel.
    /// If not empty, `statetest` runs only files whose names contain one of these strings.
    std::vector<std::string> only;
    /// `statetest` skips files whose names contain one of these strings.
    std::vector<std::string> except;
    ForkOptions schedule;
    BenchOptions bench;
    AttestOptions attest;
};

}  // namespace otento::config
