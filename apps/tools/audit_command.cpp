// otento audit: checks that blocks form one chain, and reports who minted each block.
#include <apps/shared/commands.hpp>
#include <apps/tools/failure.hpp>
#include <apps/tools/policy_flags.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/jsonrpc/writer.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/static_nodes.hpp>
#include <server/datadir/datadir.hpp>
#include <tools/migrate/audit_run.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

using migrate::AuditReport;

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

void print_json_summary(const AuditReport& report, const std::optional<PolicyCheck>& check) {
    const migrate::MinterTotals totals = report.totals();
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
    for (const AuditReport::ChainError& error : report.chain_errors) {
        out.begin_object();
        out.key("number").number(error.number);
        out.key("why").string(error.text);
        out.end_object();
    }
    out.end_array();
    out.key("minters").begin_array();
    for (const auto& [id, minter] : report.minters) {
        out.begin_object();
        out.key("raftId").number(uint64_t{id});
        write_node(out, minter.node);
        write_counts(minter);
        out.end_object();
    }
    out.end_array();
    write_policy_check(out, check);
    print_json(out.end_object().view());
}

void print_table(const AuditReport& report) {
    for (const AuditReport::ChainError& error : report.chain_errors) {
        fmt::print("block {}: broken chain: {}\n", error.number, error.text);
    }
    if (report.first) {
        fmt::print("Checked the numbers, parents, bodies and seals of blocks {} to {}\n",
                   *report.first, report.last);
    }
    fmt::print("{:>8} {:>9} {:>9} {:>13} {:>7} {:>9}  {}\n", "raft id", "blocks", "verified",
               "unverifiable", "forged", "unlisted", "node key");
    for (const auto& [id, minter] : report.minters) {
        fmt::print("{:>8} {:>9} {:>9} {:>13} {:>7} {:>9}  {}\n",
                   id == 0 ? std::string("none") : std::to_string(id), minter.blocks,
                   minter.verified, minter.unverifiable, minter.forged, minter.unlisted,
                   minter.node ? to_hex(*minter.node) : std::string("not known"));
    }
    const migrate::MinterTotals totals = report.totals();
    fmt::print("{:>8} {:>9} {:>9} {:>13} {:>7} {:>9}\n", "all", totals.blocks, totals.verified,
               totals.unverifiable, totals.forged, totals.unlisted);
}

/// Adds `header` to the history if it is the next block. The audit itself reports gaps and repeated
/// blocks that differ.
void add_audited_block(attest::HistoryCheck& history, const types::Header& header) {
    if (history.size() == 0 && header.number == 1) {
        history.add(header.parent_hash);  // An export may omit the genesis block.
    }
    if (header.number == history.size()) {
        history.add(types::header_hash(header));
    }
}

int audit_all(const migrate::BlockWalk& walk, const types::ChainConfig& config,
              const migrate::MemberList& members, const config::ToolOptions& tool) {
    const bool json = tool.json;
    auto begun = begin_policy_check(tool, nullptr, "the audited input");
    if (!begun) {
        return report_failure(begun.error(), json);
    }
    std::optional<PolicyCheck>& check = *begun;
    const auto checked_walk = [&](const migrate::BlockCallback& visit) {
        return walk([&](const types::Block& block) {
            if (check) {
                add_audited_block(check->history, block.header);
            }
            visit(block);
        });
    };
    const AuditReport report = migrate::audit_blocks(
        checked_walk, config, members, [json](const migrate::BlockAudit& verdict) {
            if (json) {
                print_block(verdict);
            } else if (verdict.verdict != migrate::Verdict::verified) {
                fmt::print("block {} {}: {}: {}\n", verdict.number, to_hex0x(verdict.hash),
                           to_string(verdict.verdict), verdict.why);
            }
        });
    const bool is_chain = !report.read_error && report.chain_errors.empty();
    const auto attested = is_chain ? finish_policy_check(tool, check) : ToolResult<void>();
    const bool refuted = check && (!is_chain || !attested);
    if (refuted) {
        check.reset();
    }
    json ? print_json_summary(report, check) : print_table(report);
    if (!refuted) {
        fmt::print(json ? stderr : stdout, "{}", describe_policy_check(check, report.last));
    }
    if (!attested) {
        return report_failure(attested.error(), json);
    }
    const auto failure = report.failure();
    return failure ? fail(*failure) : 0;
}

}  // namespace

int run_audit(const config::CommandLine& line) {
    const config::NodeOptions& options = line.options;
    if (line.positional.empty() && options.datadir.empty()) {
        return misused(
            "audit needs files of blocks or a data directory: pass exported chain files as "
            "arguments, or pass --datadir",
            line.command);
    }
    const auto members = load_members(line.tool.static_nodes, options.datadir);
    if (!members) {
        return fail(members.error());
    }
    if (line.positional.empty()) {
        const auto chain = datadir::open_existing_chain(options);
        if (!chain) {
            return fail(chain.error());
        }
        const auto view = (*chain)->view();
        return audit_all(
            [&](const migrate::BlockCallback& visit) { return migrate::walk_chain(*view, visit); },
            view->config(), *members, line.tool);
    }
    // Without a genesis file, the audit takes the first of Otento's seals as the switch.
    types::ChainConfig config;
    config.rule_set = types::RuleSet::classic;
    if (!options.genesis.empty()) {
        const auto genesis = config::load_genesis(options.genesis);
        if (!genesis) {
            return fail(genesis.error().message);
        }
        config = genesis->config;
    }
    return audit_all(
        [&](const migrate::BlockCallback& visit) {
            return migrate::walk_files(line.positional, visit);
        },
        config, *members, line.tool);
}

}  // namespace otento::apps
