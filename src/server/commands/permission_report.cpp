#include <server/commands/permission_report.hpp>

#include <common/base/printable.hpp>
#include <common/cli/completion.hpp>
#include <server/commands/node_client.hpp>

#include <fmt/core.h>

namespace otento::commands {

namespace {

using jsonrpc::elements_of;
using jsonrpc::text_of;
using jsonrpc::Value;

std::string format_organisation(Value all, Value organisation) {
    const std::string_view name = text_of(organisation, "fullOrgId");
    std::string out =
        fmt::format("\n{}  {}{}\n", printable(name), printable_field(organisation, "state"),
                    name == text_of(all, "administrators") ? ", administers the network" : "");
    for (const Value role : elements_of(all, "roles")) {
        if (text_of(role, "orgId") == name) {
            out += fmt::format("  role     {:<16} {}{}\n", printable_field(role, "roleId"),
                               text_of(role, "isAdmin") == "true" ? "administrator: full access"
                                                                  : printable_field(role, "allows"),
                               text_of(role, "active") == "true" ? "" : ", removed");
        }
    }
    for (const Value account : elements_of(all, "accounts")) {
        if (text_of(account, "orgId") == name) {
            out +=
                fmt::format("  account  {}  {}, {}\n", printable_field(account, "acctId"),
                            printable_field(account, "roleId"), printable_field(account, "state"));
        }
    }
    for (const Value node : elements_of(all, "nodes")) {
        if (text_of(node, "orgId") == name) {
            out += fmt::format("  node     {}  {}\n", printable_field(node, "url"),
                               printable_field(node, "state"));
        }
    }
    return out;
}

/// Describes the change that awaits approval, with the shell command that approves it.
std::string format_pending(Value pending, const std::string& endpoint) {
    std::string arguments;
    for (const Value argument : elements_of(pending, "params")) {
        arguments.append(argument.raw()).append(", ");
    }
    const std::string call = fmt::format("quorumPermission.{}({}{{from: \"YOUR ADDRESS\"}})",
                                         printable_field(pending, "method"), printable(arguments));
    return fmt::format(
        "\na permission change waits for approval: {}, organisation {}: {} of {} administrators "
        "have approved, and it needs a majority. "
        "To approve:\n"
        "  otento attach '{}' --exec '{}'\n",
        printable_field(pending, "what"), printable_field(pending, "orgId"),
        printable_field(pending, "votes"), printable_field(pending, "voters"),
        cli::quoted(printable(endpoint)), cli::quoted(call));
}

}  // namespace

std::string format_permissions(jsonrpc::Value permissions, const std::string& endpoint) {
    if (permissions.is_null()) {
        return "every account has full access: this chain has no permission contracts\n";
    }
    std::string out;
    for (const Value organisation : elements_of(permissions, "organisations")) {
        out += format_organisation(permissions, organisation);
    }
    if (const auto pending = permissions.find("pending"); pending && !pending->is_null()) {
        out += format_pending(*pending, endpoint);
    }
    return out;
}

Result<std::string, std::string> fetch_permissions(const std::string& endpoint) {
    TRY(const auto node, open_node(endpoint, 30'000));
    const auto response = client::call(*node, "otento_permissions");
    if (!response) {
        return call_failure(
            *node, response.error(),
            "; if the endpoint is an HTTP URL, the node's --http.api must include otento");
    }
    return format_permissions(response->result(), endpoint);
}

}  // namespace otento::commands
