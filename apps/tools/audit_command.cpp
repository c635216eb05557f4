// otento audit: checks that blocks form one chain, and reports who minted each block.
#include <apps/shared/commands.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/jsonrpc/writer.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/static_nodes.hpp>
#include <server/node/datadir.hpp>
#include <tools/migrate/audit.hpp>
#include <tools/migrate/block_file.hpp>
#include <tools/migrate/chain_audit.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <functional>

namespace otento::apps {
namespace {

/// Blocks of a chain, to be walked through more than once.
using Visit = std::function<void(const types::Block&)>;
using Walk = std::function<Result<void, std::string>(const Visit&)>;

Result<void, std::string> walk_files(const std::vector<std::string>& files, const Visit& visit) {
    for (const std::string& path : files) {
        const auto named = [&](const std::string& why) {
            return Err(fmt::format("{}: {}", path, why));
        };
        const auto file = migrate::BlockFile::open(path);
        if (!file) {
            return named(file.error());
        }
        while (true) {
            const auto encoded = (*file)->next();
            if (!encoded) {
                return named(encoded.error());
            }
            if (!*encoded) {
                break;
            }
            const auto block = types::decode_block(**encoded, {.quorum_private = true});
            if (!block) {
                return named(fmt::format("entry {} in the file: {}", (*file)->blocks(),
                                         to_string(block.error())));
            }
            visit(*block);
        }
    }
    return {};
}

Result<void, std::string> walk_chain(const chain::ChainView& view, const Visit& visit) {
    for (uint64_t number = 0; number <= view.head_number(); ++number) {
        const auto block = view.block(number);
        if (!block) {
            return Err(block.error().text);
        }
        visit(*(*block)->block);
    }
    return {};
}

void add_members(migrate::MemberList& out, const std::vector<config::Enode>& nodes) {
    uint64_t raft_id = 0;
    for (const config::Enode& node : nodes) {
        out.nodes.emplace(++raft_id, node.node_id);
    }
}

/// Lists that are named count as complete; that of the data directory is only a help.
Result<migrate::MemberList, std::string> load_members(const std::vector<std::string>& paths,
                                                      const std::string& datadir) {
    migrate::MemberList out;
    if (paths.empty()) {
        if (!datadir.empty()) {
            const auto nodes = config::load_static_nodes(datadir);
            if (!nodes) {
                return Err(nodes.error().message);
            }
            add_members(out, *nodes);
        }
        return out;
    }
    out.complete = true;
    for (const std::string& path : paths) {
        const auto nodes = config::read_static_nodes(path);
        if (!nodes) {
            return Err(nodes.error().message);
        }
        add_members(out, *nodes);
    }
    return out;
}

void write_node(jsonrpc::Writer& out, const std::optional<crypto::PublicKey>& node) {
    out.key("nodeKey");
    if (node) {
        out.hex(*node);
    } else {
        out.null();
    }
}

void print_block(const migrate::BlockAudit& audit) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("number").number(audit.number);
    out.key("hash").data(audit.hash);
    out.key("raftId").number(audit.raft_id);
    write_node(out, audit.node);
    out.key("verdict").string(to_string(audit.verdict));
    if (!audit.why.empty()) {
        out.key("why").string(audit.why);
    }
    out.end_object();
    print_json(out.view());
}

struct Totals {
    uint64_t blocks = 0;
    uint64_t verified = 0;
    uint64_t unverifiable = 0;
    uint64_t forged = 0;
    uint64_t unlisted = 0;
};

Totals sum(const migrate::SealAudit& audit) {
    Totals out;
    for (const auto& [id, minter] : audit.minters()) {
        out.blocks += minter.blocks;
        out.verified += minter.verified;
        out.unverifiable += minter.unverifiable;
        out.forged += minter.forged;
        out.unlisted += minter.unlisted;
    }
    return out;
}

/// The results of the checks of numbers, parents and bodies.
struct ChainReport {
    struct Error {
        uint64_t number = 0;
        std::string text;
    };
    std::optional<uint64_t> first;  ///< Lowest block number; empty without blocks.
    uint64_t last = 0;
    std::vector<Error> errors;
    std::vector<bool> repeated;  ///< For each block in the order of the input.

    void add(uint64_t number, const migrate::BlockFindings& findings) {
        first = std::min(first.value_or(number), number);
        last = std::max(last, number);
        repeated.push_back(findings.repeated);
        for (const std::string& text : findings.errors) {
            errors.push_back({.number = number, .text = text});
        }
    }
};

void print_json_summary(const migrate::SealAudit& audit, const ChainReport& report) {
    const Totals totals = sum(audit);
    jsonrpc::Writer out;
    const auto write_counts = [&out](const auto& counts) {
        out.key("blocks").number(counts.blocks);
        out.key("verified").number(counts.verified);
        out.key("unverifiable").number(counts.unverifiable);
        out.key("forged").number(counts.forged);
        out.key("unlisted").number(counts.unlisted);
    };
    out.begin_object();
    write_counts(totals);
    out.key("first");
    report.first ? out.number(*report.first) : out.null();
    out.key("last");
    report.first ? out.number(report.last) : out.null();
    out.key("chainErrors").begin_array();
    for (const ChainReport::Error& error : report.errors) {
        out.begin_object();
        out.key("number").number(error.number);
        out.key("why").string(error.text);
        out.end_object();
    }
    out.end_array();
    out.key("minters").begin_array();
    for (const auto& [id, minter] : audit.minters()) {
        out.begin_object();
        out.key("raftId").number(uint64_t{id});
        write_node(out, minter.node);
        write_counts(minter);
        out.end_object();
    }
    out.end_array().end_object();
    print_json(out.view());
}

void print_table(const migrate::SealAudit& audit, const ChainReport& report) {
    for (const ChainReport::Error& error : report.errors) {
        fmt::print("block {}: broken chain: {}\n", error.number, error.text);
    }
    if (report.first) {
        fmt::print("Checked the numbers, parents, bodies and seals of blocks {} to {}\n",
                   *report.first, report.last);
    }
    fmt::print("{:>8} {:>9} {:>9} {:>13} {:>7} {:>9}  {}\n", "raft id", "blocks", "verified",
               "unverifiable", "forged", "unlisted", "node key");
    for (const auto& [id, minter] : audit.minters()) {
        fmt::print("{:>8} {:>9} {:>9} {:>13} {:>7} {:>9}  {}\n",
                   id == 0 ? std::string("none") : std::to_string(id), minter.blocks,
                   minter.verified, minter.unverifiable, minter.forged, minter.unlisted,
                   minter.node ? to_hex(*minter.node) : std::string("not known"));
    }
    const Totals totals = sum(audit);
    fmt::print("{:>8} {:>9} {:>9} {:>13} {:>7} {:>9}\n", "all", totals.blocks, totals.verified,
               totals.unverifiable, totals.forged, totals.unlisted);
}

/// Returns why the audit fails, or an empty string if it passes.
std::string audit_failure(const Totals& totals, const ChainReport& report) {
    std::string out;
    const auto add = [&out](const std::string& text) { out += (out.empty() ? "" : "; ") + text; };
    if (!report.errors.empty()) {
        add(fmt::format("the blocks do not form one chain (block {}: {})",
                        report.errors.front().number, report.errors.front().text));
    }
    if (totals.forged != 0) {
        add(fmt::format("found {} forged seals", totals.forged));
    }
    if (totals.unlisted != 0) {
        add(fmt::format(
            "{} blocks were signed by nodes outside --static-nodes; if those nodes were members, "
            "add them to the list",
            totals.unlisted));
    }
    return out;
}

int audit_all(const Walk& walk, const types::ChainConfig& config,
              const migrate::MemberList& members, bool json) {
    migrate::SealAudit audit(config, members);
    migrate::ChainAudit chain_audit;
    ChainReport report;
    const auto first_pass = walk([&](const types::Block& block) {
        const migrate::BlockFindings findings = chain_audit.check(block);
        report.add(block.header.number, findings);
        if (!findings.repeated) {
            audit.learn(block.header);
        }
    });
    size_t position = 0;
    const auto second_pass = walk([&](const types::Block& block) {
        const bool repeated = position < report.repeated.size() && report.repeated[position];
        ++position;
        if (block.header.number == 0 || repeated) {
            return;
        }
        const migrate::BlockAudit verdict =
            audit.judge(block.header, migrate::has_private_transaction(block));
        if (json) {
            print_block(verdict);
        } else if (verdict.verdict != migrate::Verdict::verified) {
            fmt::print("block {} {}: {}: {}\n", verdict.number, to_hex0x(verdict.hash),
                       to_string(verdict.verdict), verdict.why);
        }
    });
    if (json) {
        print_json_summary(audit, report);
    } else {
        print_table(audit, report);
    }
    if (!first_pass || !second_pass) {
        return fail(first_pass ? second_pass.error() : first_pass.error());
    }
    if (position != report.repeated.size()) {
        return fail("the input changed between the audit's two passes; name files, not a pipe");
    }
    const std::string failure = audit_failure(sum(audit), report);
    return failure.empty() ? 0 : fail(failure);
}

}  // namespace

int run_audit(const config::CommandLine& line) {
    const config::NodeOptions& options = line.options;
    const bool json = line.tool.json;
    if (line.positional.empty() && options.datadir.empty()) {
        return misused("audit needs files of blocks or a data directory", line.command);
    }
    const auto members = load_members(line.tool.static_nodes, options.datadir);
    if (!members) {
        return fail(members.error());
    }
    if (line.positional.empty()) {
        const auto chain = node::open_existing_chain(options);
        if (!chain) {
            return fail(chain.error());
        }
        const auto view = (*chain)->view();
        return audit_all([&](const Visit& visit) { return walk_chain(*view, visit); },
                         view->config(), *members, json);
    }
    // Without a genesis a file holds classic blocks throughout.
    types::ChainConfig config;
    config.rule_set = types::RuleSet::classic;
    if (!options.genesis.empty()) {
        const auto genesis = config::load_genesis(options.genesis);
        if (!genesis) {
            return fail(genesis.error().message);
        }
        config = genesis->config;
    }
    return audit_all([&](const Visit& visit) { return walk_files(line.positional, visit); }, config,
                     *members, json);
}

}  // namespace otento::apps
