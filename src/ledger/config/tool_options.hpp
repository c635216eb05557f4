// What the subcommands can be told beyond what a node can.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::config {

/// A member of a cluster for development: HOST:P2PPORT:RAFTPORT.
struct MemberEndpoint {
    std::string host;
    uint16_t p2p_port = 0;
    uint16_t raft_port = 0;
};

/// `otento bench`.
struct BenchOptions {
    // Programs.
    std::vector<std::string> vectors;
    std::optional<std::string> code_hex;
    std::string input_hex;
    std::string filter;
    uint64_t gas = 100'000'000'000;
    uint32_t samples = 7;
    double min_time_s = 0.15;
    // Blocks.
    std::string blocks;  ///< File of blocks; empty: blocks of `kind` are made.
    std::string kind;
    uint32_t repeat = 1;
    uint64_t accounts = 10'000;
    uint64_t count = 10;
    uint64_t transactions = 1'000;  ///< In each block.
    uint64_t seed = 1;
    bool sync = false;
};

struct ToolOptions {
    bool json = false;
    std::string fork;  ///< Of tests and benchmarks; empty: as their files say.

    bool public_rules = false;  ///< Of init.
    std::string yes;            ///< Of recover: the chain id, in place of an answer.
    /// Lets `recover` continue although the archive is ahead, differs or cannot be read.
    bool ignore_archive = false;

    // genesis
    uint64_t chain_id = 1337;
    std::vector<std::string> funded;  ///< Addresses.
    std::string organisation;         ///< Whose administrator says who may do what; also of devnet.
    /// Addresses of the network administrators; empty: the first funded account.
    std::vector<std::string> administrators;

    // import
    std::string rules = "auto";
    std::vector<std::string> code_sizes;  ///< BLOCK:KIB; empty: as the genesis says.
    bool any_seal = false;

    // export
    std::optional<uint64_t> first_block;
    std::optional<uint64_t> last_block;

    // audit
    std::vector<std::string> static_nodes;  ///< Files; empty: that of the data directory.

    // follow and cutover
    std::string from;  ///< Endpoint of the source.
    std::optional<uint64_t> height;
    uint32_t poll_ms = 250;
    uint32_t quiet_ms = 2'000;
    uint32_t wait_timeout_ms = 60'000;
    bool leave_behind = false;

    // archive, archive verify and restore
    std::string archive_location;  ///< A folder, or s3://BUCKET/PREFIX.
    std::string endpoint;
    std::string region;
    bool once = false;
    bool repair = false;  ///< `archive` rewrites missing and damaged files, then exits.
    std::optional<uint64_t> to_block;
    std::optional<uint64_t> to_time_ns;
    std::optional<uint64_t> if_ends_at;

    // attach
    std::optional<std::string> script;
    std::vector<std::string> preload;
    std::string script_folder;

    // devnet
    std::string folder;
    std::vector<MemberEndpoint> members;

    uint32_t jobs = 1;                ///< Of statetest.
    std::vector<std::string> only;    ///< Parts of names of statetest's files; empty: all.
    std::vector<std::string> except;  ///< Parts of names, too.
    BenchOptions bench;
};

}  // namespace otento::config
