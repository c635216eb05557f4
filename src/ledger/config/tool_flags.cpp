// Flags that only subcommands have.
#include <ledger/config/flags.hpp>

#include <common/base/clock.hpp>
#include <common/base/utc_time.hpp>
#include <ledger/config/permission_rules.hpp>

#include <fmt/core.h>

namespace otento::config {
namespace {

using cli::Flag;
using cli::Wrong;
using enum cli::ValueKind;
using Names = std::vector<std::string_view>;

/// Parses HOST:P2PPORT:RAFTPORT and appends the member. Each part is validated like the value of a
/// host or port flag.
Wrong add_member(std::vector<MemberEndpoint>& members, std::string_view value) {
    const size_t raft = value.rfind(':');
    const size_t p2p = raft == std::string_view::npos || raft == 0 ? std::string_view::npos
                                                                   : value.rfind(':', raft - 1);
    if (p2p == std::string_view::npos || p2p == 0) {
        return "must be HOST:P2PPORT:RAFTPORT";
    }
    MemberEndpoint member;
    const auto set = [](cli::ValueKind kind, auto& out, std::string_view part) -> Wrong {
        const auto clean = cli::clean_value(kind, part);
        const Wrong wrong = clean ? cli::assign(out, clean->text) : Wrong(clean.error());
        return wrong ? Wrong(fmt::format("{} {}", part, *wrong)) : wrong;
    };
    Wrong wrong = set(host, member.host, value.substr(0, p2p));
    wrong = wrong ? wrong : set(port, member.p2p_port, value.substr(p2p + 1, raft - p2p - 1));
    wrong = wrong ? wrong : set(port, member.raft_port, value.substr(raft + 1));
    if (!wrong && (member.p2p_port == 0 || member.raft_port == 0)) {
        wrong =
            "a member's peer port and Raft port must not be 0, because other members connect to "
            "them";
    }
    if (!wrong) {
        members.push_back(std::move(member));
    }
    return wrong;
}

/// Parses a time in ISO 8601 format or in Unix seconds, and stores it in Unix nanoseconds.
Wrong set_time(std::optional<uint64_t>& out, std::string_view value) {
    uint64_t seconds = 0;
    if (!cli::assign(seconds, value) && seconds <= UINT64_MAX / NS_PER_SECOND) {
        out = seconds * NS_PER_SECOND;
    } else {
        out = parse_utc_time(value);
    }
    return out ? Wrong()
               : Wrong(
                     "the time must be a timestamp such as 2026-12-23T16:05:00Z, or Unix seconds");
}

}  // namespace

void add_tool_flags(std::vector<Flag>& out, ToolOptions& tool) {
    const auto add = [&out](Names commands, Names names, cli::Value value, std::string_view help) {
        out.push_back({.names = std::move(names),
                       .value = std::move(value),
                       .help = help,
                       .commands = std::move(commands)});
    };
    const Names followers = {"follow", "cutover"};

    add({"import", "audit", "status", "follow", "cutover", "archive", "archive head",
         "archive verify", "restore", "statetest", "bench evm", "bench block", "fork status",
         "fork schedule", "fork cancel"},
        {"json"}, {toggle, tool.json}, "Print results as JSON on standard output");

    add({"init"}, {"public-rules"}, {toggle, tool.public_rules},
        "Also accept the genesis file of a public Ethereum client, so that you can import and "
        "query its chain. The node does not add blocks to such a chain");
    add({"genesis"}, {"chainid"},
        {number, tool.chain_id, [](uint64_t id) { return id > 1; },
         "the chain ID must be 2 or more"},
        "Chain ID that transactions must be signed for");
    add({"genesis"}, {"fund"}, each(words, tool.funded),
        "Addresses of accounts that start with one billion ether");
    add({"genesis", "devnet"}, {"organisation"},
        {text, tool.organisation, is_organisation_name,
         "the organisation name must contain only letters, digits, - and _"},
        "Enable on-chain permissions, with this organisation as the network's administrator");
    add({"genesis"}, {"admin"}, each(words, tool.administrators),
        "Addresses of the network administrators for --organisation. Name at least three to "
        "survive the loss of a key (default: the first address of --fund)");
    add({"import"}, {"rules"}, {word, tool.rules},
        "GoQuorum rules under which the blocks were minted: auto (detect them), q1818 (before "
        "GoQuorum 2.6), q19plus (2.6 or later) or mixed:BLOCK (2.6 or later from BLOCK on)");
    add({"import"}, {"code-size"}, {words, tool.code_sizes},
        "Contract size limits as BLOCK:KIB,…, each applying from that block on (default: the "
        "limits in the genesis file)");
    add({"import"}, {"any-seal"}, {toggle, tool.any_seal},
        "Accept the last imported block even if its seal (GoQuorum's signature in extraData) was "
        "not signed by the Raft member that the seal names");

    add({"export"}, {"FIRST"}, {number, tool.first_block}, "Number of the first block to export");
    add({"export"}, {"LAST"}, {number, tool.last_block}, "Number of the last block to export");

    add({"audit"}, {"static-nodes"}, {paths, tool.static_nodes},
        "static-nodes.json files that list the members in the order of their Raft IDs. A signer "
        "outside these lists fails the audit (default: the data directory's list, which may be "
        "incomplete)");

    add(followers, {"from"}, {text, tool.from},
        "Node to copy blocks from: a URL, HOST:PORT or an IPC socket path");
    add(followers, {"until", "height"}, {number, tool.height}, "Number of the last block to copy");
    add(followers, {"poll"}, {milliseconds, tool.poll_ms},
        "Interval at which the node named by --from is polled for new blocks");
    add(followers, {"quiet-period", "quiet"}, {milliseconds, tool.quiet_ms},
        "How long the GoQuorum network must create no block before 'otento cutover' accepts that "
        "it has stopped");
    add(followers, {"wait-timeout", "patience"}, {milliseconds, tool.wait_timeout_ms},
        "How long 'otento cutover' waits for the GoQuorum node to deliver missing blocks, and for "
        "a running 'otento follow' to exit; also how long --policy waits for attested blocks");
    add(followers, {"discard-later-blocks", "leave-behind"}, {toggle, tool.leave_behind},
        "Let 'otento cutover' succeed even if the GoQuorum node has blocks after the last block to "
        "migrate. Those blocks are not copied");

    ForkOptions& fork = tool.schedule;
    const Names schedulers = {"fork schedule"};
    add(schedulers, {"fork"}, {word, fork.name},
        "The fork to activate, such as osaka. A GoQuorum chain also switches to Otento's rules");
    add(schedulers, {"at"},
        {text, [&fork](std::string_view value) { return set_time(fork.time_ns, value); }},
        "Activate the fork at this time, given as 2027-01-09T02:00:00Z or in Unix seconds");
    add(schedulers, {"at-block"}, {number, fork.block},
        "Activate the fork at this block. The switch from GoQuorum's rules and the forks up to "
        "Paris start at a block");
    add(schedulers, {"now"}, {toggle, fork.now}, "Activate the fork as soon as possible");
    add(schedulers, {"seconds"}, {toggle, fork.seconds},
        "At the switch from GoQuorum's rules, change timestamps from nanoseconds to seconds. This "
        "breaks contracts that have stored a time");
    add(schedulers, {"cap-gas"}, {toggle, fork.caps_gas},
        "With Osaka, reject transactions whose gas limit is above 16,777,216, as Ethereum does");
    add(schedulers, {"confirm"}, {toggle, fork.confirmed},
        "Schedule the fork. Without this flag, the command only shows what would change");
    add({"fork status", "fork schedule", "fork cancel"}, {"jwtsecret"}, {path, fork.jwt_secret},
        "File with the operator secret, for an endpoint that requires an operator token");

    add({"recover"}, {"yes"}, {word, tool.yes},
        "Confirm the recovery without a prompt. The value must be the chain ID");
    add({"recover"}, {"ignore-archive"}, {toggle, tool.ignore_archive},
        "Recover even if the archive named by --archive has other blocks, records a later recovery "
        "or restore, or cannot be read. Blocks that only the archive has are lost");

    add({"archive"}, {"from"}, {text, tool.from},
        "Comma-separated nodes to copy blocks from: URLs, HOST:PORT or IPC socket paths. One node "
        "is used at a time, and the others serve as fallbacks");
    add({"archive"}, {"to"}, {path, tool.archive_location},
        "Location of the archive: a directory or s3://BUCKET/PREFIX");
    add({"archive"}, {"once"}, {toggle, tool.once},
        "Archive the blocks up to the current head of the node named by --from, then exit");
    add({"archive"}, {"repair"}, {toggle, tool.repair},
        "Fetch the archive's missing and damaged files again, verify the archive and exit");
    add({"archive"}, {"snapshot-bytes"}, {number, tool.snapshot_bytes},
        "Write a state snapshot after this many bytes of new blocks; 0 writes none (default: 16 "
        "MB, "
        "or the size of the last snapshot if that is larger)");
    add({"restore"}, {"execute-all"}, {toggle, tool.execute_all},
        "Execute every block instead of starting from a snapshot, so that the restored node has "
        "its whole history and does not need the archive afterwards");
    add({"restore"}, {"require-snapshot"}, {toggle, tool.require_snapshot},
        "Fail instead of executing every block if the archive has no usable snapshot");
    add({"restore"}, {"from"}, {path, tool.archive_location},
        "Location of the archive: a directory or s3://BUCKET/PREFIX");
    add({"restore"}, {"to-block"}, {number, tool.to_block},
        "Number of the last block to restore (default: the newest archived block)");
    add({"restore"}, {"if-ends-at"}, {number, tool.if_ends_at},
        "Restore only if the archive's newest block has this number; otherwise exit with code 3");
    add({"restore"}, {"to-time"},
        {text, [&tool](std::string_view value) { return set_time(tool.to_time_ns, value); }},
        "Restore only blocks created up to this time, given as 2026-12-23T16:05:00Z or in Unix "
        "seconds");
    add({"archive head", "archive verify"}, {"LOCATION"}, {path, tool.archive_location},
        "Location of the archive: a directory or s3://BUCKET/PREFIX");
    const Names archivers = {"archive", "archive head", "archive verify", "restore"};
    add(archivers, {"endpoint"}, {text, tool.endpoint},
        "URL of an S3-compatible server to use instead of Amazon S3, such as http://HOST:PORT");
    add(archivers, {"region"}, {word, tool.region},
        "AWS region of the S3 bucket (default: from AWS_REGION or ~/.aws/config)");

    add({"attach"}, {"exec"}, {script, tool.script},
        "Evaluate this JavaScript, print the result and exit. The exit code is 1 if it throws");
    add({"attach"}, {"preload"}, each(paths, tool.preload),
        "JavaScript files to load before the console starts");
    add({"attach"}, {"jspath"}, {path, tool.script_folder},
        "Directory against which relative script paths are resolved");

    add({"devnet"}, {"dir"}, {path, tool.folder},
        "Directory in which the cluster's files are created");
    cli::Value member(text,
                      [&tool](std::string_view value) { return add_member(tool.members, value); });
    member.adds = true;
    add({"devnet"}, {"node"}, std::move(member),
        "Address of a member as HOST:P2PPORT:RAFTPORT. Repeat the flag for each member");

    add({"statetest", "bench evm", "bench block"}, {"fork"}, {text, tool.fork},
        "Run the tests or benchmarks only under the rules of this Ethereum fork (default: the "
        "forks that the input files specify)");
    add({"statetest"}, {"jobs"},
        {number, tool.jobs, [](uint32_t jobs) { return jobs >= 1 && jobs <= 64; },
         "the number of parallel jobs must be from 1 to 64"},
        "Number of test files to run in parallel");
    add({"statetest"}, {"only"}, {words, tool.only},
        "Run only files whose names contain one of these comma-separated strings");
    add({"statetest"}, {"except"}, {words, tool.except},
        "Skip files whose names contain one of these comma-separated strings");

    BenchOptions& bench = tool.bench;
    add({"bench evm"}, {"vectors", "FILE"}, each(path, bench.vectors),
        "JSON file of EVM programs to benchmark. Files may also be given without the flag");
    add({"bench evm"}, {"code-hex"}, {word, bench.code_hex},
        "Benchmark this EVM bytecode, given in hex, instead of files");
    add({"bench evm"}, {"input-hex"}, {word, bench.input_hex}, "Call data for --code-hex, in hex");
    add({"bench evm"}, {"gas"}, {number, bench.gas}, "Gas limit for --code-hex");
    add({"bench evm"}, {"filter"}, {text, bench.filter},
        "Run only programs whose names contain this string");
    add({"bench evm"}, {"samples", "runs"},
        {number, bench.samples, [](uint32_t count) { return count >= 1 && count <= 1'000'000; },
         "the number of samples must be from 1 to 1000000"},
        "Number of timing samples per program");
    add({"bench evm"}, {"min-time"},
        {decimal, bench.min_time_s, [](double s) { return s <= 3600; },
         "the measuring time must be 3600 seconds or less"},
        "Minimum time in seconds for which each program is measured");

    add({"bench block"}, {"blocks"}, {path, bench.blocks},
        "JSON file with the blocks to benchmark");
    add({"bench block"}, {"kind"}, {word, bench.kind},
        "Generate blocks of this kind of transfer instead of reading --blocks: native, erc20 or "
        "mixed");
    add({"bench block"}, {"accounts"}, {number, bench.accounts},
        "Number of funded accounts in the generated chain");
    add({"bench block"}, {"count"}, {number, bench.count}, "Number of blocks to generate");
    add({"bench block"}, {"txs"}, {number, bench.transactions},
        "Number of transactions per generated block");
    add({"bench block"}, {"seed"}, {number, bench.seed},
        "Random seed. The same seed generates the same blocks");
    add({"bench block"}, {"repeat"},
        {number, bench.repeat, std::identity{}, "the number of runs must be 1 or more"},
        "Number of runs. The run with the median CPU time is reported");
    add({"bench block"}, {"sync"}, {toggle, bench.sync},
        "Write and sync each block to a log before committing it, as a Raft node does");
}

}  // namespace otento::config
