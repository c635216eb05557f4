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

/// HOST:P2PPORT:RAFTPORT; each part is read as the value of a flag of its own would be.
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
        wrong = "must have ports that others can dial, not 0";
    }
    if (!wrong) {
        members.push_back(std::move(member));
    }
    return wrong;
}

/// A moment in ISO 8601, or Unix seconds.
Wrong set_moment(std::optional<uint64_t>& out, std::string_view value) {
    uint64_t seconds = 0;
    if (!cli::assign(seconds, value) && seconds <= UINT64_MAX / NS_PER_SECOND) {
        out = seconds * NS_PER_SECOND;
    } else {
        out = parse_utc_time(value);
    }
    return out ? Wrong() : Wrong("must be a moment such as 2026-12-23T16:05:00Z, or Unix seconds");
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
         "archive verify", "restore", "statetest", "bench evm", "bench block"},
        {"json"}, {toggle, tool.json}, "Answers as JSON on standard output");

    add({"init"}, {"public-rules"}, {toggle, tool.public_rules},
        "Takes a genesis of Ethereum's public clients too, to import a chain of theirs and ask it: "
        "this node adds no blocks to one");
    add({"genesis"}, {"chainid"},
        {number, tool.chain_id, [](uint64_t id) { return id > 1; }, "must be 2 or more"},
        "Chain id, which transactions are signed for");
    add({"genesis"}, {"fund"}, each(words, tool.funded),
        "Addresses of accounts that begin with a billion ether");
    add({"genesis", "devnet"}, {"organisation"},
        {text, tool.organisation, is_organisation_name, "must be letters, digits, - and _"},
        "Enables on-chain permissions, with this organisation as the network's administrator");
    add({"genesis"}, {"admin"}, each(words, tool.administrators),
        "Addresses of the network administrators for --organisation. Name at least three to "
        "survive the loss of a key (default: the first address of --fund)");
    add({"import"}, {"rules"}, {word, tool.rules},
        "Rules of the blocks: auto, q1818, q19plus or mixed:BLOCK");
    add({"import"}, {"code-size"}, {words, tool.code_sizes},
        "Steps of the contract size limit, BLOCK:KIB,… (default: as the genesis says)");
    add({"import"}, {"any-seal"}, {toggle, tool.any_seal},
        "Takes a last block that lacks its minter's signature");

    add({"export"}, {"FIRST"}, {number, tool.first_block}, "Number of the first block");
    add({"export"}, {"LAST"}, {number, tool.last_block}, "Number of the last one");

    add({"audit"}, {"static-nodes"}, {paths, tool.static_nodes},
        "Lists of the members, in the order of their raft ids. A signer outside these lists fails "
        "the audit (default: the data directory's list, which may be incomplete)");

    add(followers, {"from"}, {text, tool.from}, "Node to copy: a URL, HOST:PORT or a local socket");
    add(followers, {"until", "height"}, {number, tool.height}, "Last block to copy");
    add(followers, {"poll"}, {milliseconds, tool.poll_ms}, "Pause between questions for news");
    add(followers, {"quiet"}, {milliseconds, tool.quiet_ms},
        "Time without a new block that counts as standstill");
    add(followers, {"patience"}, {milliseconds, tool.patience_ms},
        "Time to wait for a standstill, and for a follower to end");
    add(followers, {"leave-behind"}, {toggle, tool.leave_behind},
        "Passes though the source has blocks that are left out");

    add({"recover"}, {"yes"}, {word, tool.yes},
        "The ledger's chain id, for scripts: nothing is asked");
    add({"recover"}, {"ignore-archive"}, {toggle, tool.ignore_archive},
        "Recovers even if the archive of --archive has other blocks or a later generation, or "
        "cannot be read. Blocks that only the archive has are lost");

    add({"archive"}, {"from"}, {text, tool.from},
        "Nodes to copy, separated by commas: URLs, HOST:PORT or local sockets. One is asked, the "
        "others stand in for it");
    add({"archive"}, {"to"}, {path, tool.place},
        "Where the archive lies: a folder, or s3://BUCKET/PREFIX");
    add({"archive"}, {"once"}, {toggle, tool.once}, "Copies to the newest block and ends");
    add({"archive"}, {"repair"}, {toggle, tool.repair},
        "Fetches the archive's missing and damaged files again, verifies it and exits");
    add({"restore"}, {"from"}, {path, tool.place}, "The archive: a folder, or s3://BUCKET/PREFIX");
    add({"restore"}, {"to-block"}, {number, tool.to_block}, "Last block (default: the newest)");
    add({"restore"}, {"if-ends-at"}, {number, tool.if_ends_at},
        "Only while this is the archive's last block; exit code 3 if it is not");
    add({"restore"}, {"to-time"},
        {text, [&tool](std::string_view value) { return set_moment(tool.to_time_ns, value); }},
        "No block made later than this: 2026-12-23T16:05:00Z, or Unix seconds");
    add({"archive head", "archive verify"}, {"PLACE"}, {path, tool.place},
        "The archive: a folder, or s3://BUCKET/PREFIX");
    const Names archivers = {"archive", "archive head", "archive verify", "restore"};
    add(archivers, {"endpoint"}, {text, tool.endpoint},
        "Server of an object store that is not Amazon's: http://HOST:PORT");
    add(archivers, {"region"}, {word, tool.region},
        "Region of the bucket (default: as AWS_REGION and ~/.aws/config say)");

    add({"attach"}, {"exec"}, {script, tool.script},
        "Evaluates, prints the result and ends; exit code 1 if it throws");
    add({"attach"}, {"preload"}, each(paths, tool.preload), "Scripts to load first");
    add({"attach"}, {"jspath"}, {path, tool.script_folder},
        "Folder where relative names of scripts are looked up");

    add({"devnet"}, {"dir"}, {path, tool.folder}, "Folder for the files of the cluster");
    cli::Value member(text,
                      [&tool](std::string_view value) { return add_member(tool.members, value); });
    member.adds = true;
    add({"devnet"}, {"node"}, std::move(member),
        "HOST:P2PPORT:RAFTPORT of a member; once for each");

    add({"statetest", "bench evm", "bench block"}, {"fork"}, {text, tool.fork},
        "Only this fork (default: as the files say)");
    add({"statetest"}, {"jobs"},
        {number, tool.jobs, [](uint32_t jobs) { return jobs >= 1 && jobs <= 64; },
         "must be a number from 1 to 64"},
        "Files judged at the same time");
    add({"statetest"}, {"only"}, {words, tool.only},
        "Only files with one of these in the name, TEXT,…");
    add({"statetest"}, {"except"}, {words, tool.except},
        "Leaves out files with one of these in the name, TEXT,…");

    BenchOptions& bench = tool.bench;
    add({"bench evm"}, {"vectors", "FILE"}, each(path, bench.vectors),
        "File of programs; the flag may be left out");
    add({"bench evm"}, {"code-hex"}, {word, bench.code_hex}, "One program, in hex");
    add({"bench evm"}, {"input-hex"}, {word, bench.input_hex}, "Its call data");
    add({"bench evm"}, {"gas"}, {number, bench.gas}, "Its gas");
    add({"bench evm"}, {"filter"}, {text, bench.filter}, "Only programs with this in the name");
    add({"bench evm"}, {"samples", "runs"},
        {number, bench.samples, [](uint32_t count) { return count >= 1 && count <= 1'000'000; },
         "must be a number from 1 to 1000000"},
        "Samples to take");
    add({"bench evm"}, {"min-time"},
        {decimal, bench.min_time_s, [](double s) { return s <= 3600; }, "must be 3600 or less"},
        "Least seconds for each program");

    add({"bench block"}, {"blocks"}, {path, bench.blocks}, "File of blocks");
    add({"bench block"}, {"kind"}, {word, bench.kind},
        "Blocks made here instead: native, erc20 or mixed transfers");
    add({"bench block"}, {"accounts"}, {number, bench.accounts}, "Accounts that have funds");
    add({"bench block"}, {"count"}, {number, bench.count}, "Blocks to make");
    add({"bench block"}, {"txs"}, {number, bench.transactions}, "Transactions in each");
    add({"bench block"}, {"seed"}, {number, bench.seed}, "Same seed, same blocks");
    add({"bench block"}, {"repeat"}, {number, bench.repeat, std::identity{}, "must be 1 or more"},
        "Runs, of which the median counts");
    add({"bench block"}, {"sync"}, {toggle, bench.sync},
        "Each block goes to a synced log first, as under Raft");
}

}  // namespace otento::config
