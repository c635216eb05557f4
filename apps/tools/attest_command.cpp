// otento attest key, otento attest policy: create the files that publishing checkpoints needs.
#include <apps/shared/commands.hpp>
#include <apps/tools/failure.hpp>

#include <tools/attest/error_codes.hpp>
#include <tools/attest/node_client.hpp>
#include <tools/attest/setup.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::apps {
namespace {

/// Returns the origin that the first responding node reports.
ToolResult<tlog::Origin> query_origin(const std::string& endpoints) {
    TRY(auto nodes, attest::open_nodes(endpoints, {.accepts_stale = true}));
    auto response = nodes.front().attestation();
    for (size_t i = 1; !response && i < nodes.size(); ++i) {
        response = nodes[i].attestation();
    }
    TRY(const attest::NodeAttestation node, std::move(response));
    auto origin = tlog::parse_origin(node.origin);
    if (!origin) {
        return tool_failure(attest::ATTEST_NODE_UNAVAILABLE, "the node reports an invalid origin");
    }
    return *std::move(origin);
}

ToolResult<std::string> new_log_key(const config::ToolOptions& tool) {
    TRY(tlog::Origin origin, query_origin(tool.from));
    origin.generation = tool.attest.generation.value_or(origin.generation);
    TRY(const tlog::SignerKey key, attest::create_log_key(tool.attest.log_key, origin));
    if (origin.domain == tlog::DEFAULT_DOMAIN) {
        fmt::print(
            stderr,
            "notice: the log's name begins with {}; for a production ledger, start the nodes "
            "with --attest.domain and create the key again\n",
            tlog::DEFAULT_DOMAIN);
    }
    return tlog::format_verifier_key(key.verifier()) + "\n";
}

ToolResult<std::vector<tlog::VerifierKey>> query_member_keys(const std::string& endpoints,
                                                             const std::string& origin) {
    TRY(auto nodes, attest::open_nodes(endpoints, {.accepts_stale = true}));
    std::vector<tlog::VerifierKey> out;
    for (attest::NodeClient& node : nodes) {
        TRY(const attest::NodeAttestation response, node.attestation(origin));
        if (!response.key || std::ranges::find(out, *response.key) != out.end()) {
            return tool_failure(attest::ATTEST_SETUP_INVALID,
                                fmt::format("{} {}; list each member's own endpoint once in --from",
                                            node.endpoint(),
                                            response.key ? "repeats a member" : "is not a member"));
        }
        out.push_back(*response.key);
    }
    return out;
}

ToolResult<std::string> new_policy(const config::ToolOptions& tool) {
    TRY(const tlog::SignerKey key, attest::read_log_key(tool.attest.log_key));
    attest::PolicyPlan plan{.log = key.verifier(),
                            .witnesses = tool.attest.witnesses,
                            .witness_quorum = tool.attest.witness_quorum};
    if (!tool.from.empty()) {
        TRY(plan.members, query_member_keys(tool.from, plan.log.name));
    }
    return attest::format_policy(plan);
}

int print_result(const ToolResult<std::string>& text) {
    if (!text) {
        return report_failure(text.error());
    }
    fmt::print("{}", *text);
    return 0;
}

}  // namespace

int run_attest_key(const config::CommandLine& line) {
    if (line.tool.from.empty() || line.tool.attest.log_key.empty()) {
        return misused("--from and --log-key are required", line.command);
    }
    return print_result(new_log_key(line.tool));
}

int run_attest_policy(const config::CommandLine& line) {
    if (line.tool.attest.log_key.empty()) {
        return misused("--log-key is required", line.command);
    }
    return print_result(new_policy(line.tool));
}

}  // namespace otento::apps
