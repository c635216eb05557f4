// otento permission: organisations with their roles, accounts and nodes, and what waits for
// approval.
#include <apps/otento/running_node.hpp>
#include <apps/shared/commands.hpp>

#include <common/base/printable.hpp>
#include <common/cli/completion.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

using jsonrpc::elements_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr std::string_view QUESTION = R"([{"jsonrpc":"2.0","id":1,"method":"otento_permissions"}])";

void print_organisation(Value all, Value organisation) {
    const std::string_view name = text_of(organisation, "fullOrgId");
    fmt::print("\n{}  {}{}\n", printable(name), shown(organisation, "state"),
               name == text_of(all, "administrators") ? ", administers the network" : "");
    for (const Value role : elements_of(all, "roles")) {
        if (text_of(role, "orgId") == name) {
            fmt::print("  role     {:<16} {}{}\n", shown(role, "roleId"),
                       text_of(role, "isAdmin") == "true" ? "administers: everything"
                                                          : shown(role, "allows"),
                       text_of(role, "active") == "true" ? "" : ", given up");
        }
    }
    for (const Value account : elements_of(all, "accounts")) {
        if (text_of(account, "orgId") == name) {
            fmt::print("  account  {}  {}, {}\n", shown(account, "acctId"),
                       shown(account, "roleId"), shown(account, "state"));
        }
    }
    for (const Value node : elements_of(all, "nodes")) {
        if (text_of(node, "orgId") == name) {
            fmt::print("  node     {}  {}\n", shown(node, "url"), shown(node, "state"));
        }
    }
}

/// With the line that approves of it.
void print_pending(Value pending, const std::string& endpoint) {
    std::string words;
    for (const Value word : elements_of(pending, "params")) {
        words.append(word.raw()).append(", ");
    }
    const std::string call = fmt::format("quorumPermission.{}({}{{from: \"YOUR ADDRESS\"}})",
                                         shown(pending, "method"), printable(words));
    fmt::print(
        "\nwaits for approval: {}, {}: {} of {} administrators have approved, a majority decides. "
        "To approve:\n"
        "  otento attach '{}' --exec '{}'\n",
        shown(pending, "what"), shown(pending, "orgId"), shown(pending, "votes"),
        shown(pending, "voters"), cli::quoted(printable(endpoint)), cli::quoted(call));
}

}  // namespace

int run_permission(const config::CommandLine& line) {
    const auto endpoint = endpoint_of(line);
    if (!endpoint) {
        return misused(endpoint.error(), line.command);
    }
    const auto answers = ask_node(*endpoint, QUESTION, 30'000);
    if (!answers) {
        return fail(answers.error());
    }
    const auto all = jsonrpc::result_of(answers->document.root(), "1");
    if (!all) {
        return fail(fmt::format("{}: {}; over HTTP the module otento must be on (--http.api)",
                                answers->endpoint, all.error()));
    }
    if (all->is_null()) {
        fmt::print("everybody may do everything: this ledger has no permission contracts\n");
        return 0;
    }
    for (const Value organisation : elements_of(*all, "organisations")) {
        print_organisation(*all, organisation);
    }
    if (const auto pending = all->find("pending"); pending && !pending->is_null()) {
        print_pending(*pending, *endpoint);
    }
    return 0;
}

}  // namespace otento::apps
