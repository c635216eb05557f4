// otento status: who a running node is, whether it is ready, and the members it knows.
#include <apps/otento/running_node.hpp>
#include <apps/shared/commands.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

using jsonrpc::result_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr std::string_view CALLS = R"([{"jsonrpc":"2.0","id":1,"method":"otento_status"},)"
                                   R"({"jsonrpc":"2.0","id":2,"method":"raft_cluster"}])";

std::string_view role_of(Value status) {
    const std::string_view role = text_of(status, "role");
    return role.empty() ? "no member" : role;
}

void print_status(Value status, Value members) {
    fmt::print("{}  raft ID {}, {}, block {}\n", shown(status, "version"), shown(status, "raftId"),
               printable(role_of(status)), shown(status, "number"));
    fmt::print("{}: {}\n", text_of(status, "ready") == "true" ? "ready" : "not ready",
               shown(status, "reason"));
    if (members.size() == 0) {
        return;
    }
    fmt::print("\n{:>7}  {:<9} {:<7} {:<40} {}\n", "raft ID", "role", "link", "address", "node id");
    for (const Value member : members) {
        const std::string address =
            fmt::format("{} {}/{}", shown(member, "hostname"), shown(member, "p2pPort"),
                        shown(member, "raftPort"));
        fmt::print("{:>7}  {:<9} {:<7} {:<40} {}…\n", shown(member, "raftId"),
                   shown(member, "role"), text_of(member, "nodeActive") == "true" ? "up" : "down",
                   address, shown(member, "nodeId").substr(0, 16));
    }
}

void copy_members(Value object, jsonrpc::Writer& out);

void copy(Value value, jsonrpc::Writer& out) {
    if (value.is_string()) {
        out.string(value.text());
    } else if (value.is_object()) {
        out.begin_object();
        copy_members(value, out);
        out.end_object();
    } else if (value.is_array()) {
        out.begin_array();
        for (const Value item : value) {
            copy(item, out);
        }
        out.end_array();
    } else {
        out.raw(value.raw());
    }
}

void copy_members(Value object, jsonrpc::Writer& out) {
    for (auto at = object.begin(); at != object.end(); ++at) {
        // No name of ours needs escapes, which the writer does not make.
        const std::string_view name = at.key();
        if (name.find_first_of("\"\\") == std::string_view::npos && printable(name) == name) {
            out.key(name);
            copy(*at, out);
        }
    }
}

/// The answer of otento_status with the cluster as `members`.
std::string json_of(Value status, Value members) {
    jsonrpc::Writer out;
    out.begin_object();
    copy_members(status, out);
    out.key("members");
    copy(members, out);
    out.end_object();
    return out.take();
}

}  // namespace

int run_status(const config::CommandLine& line) {
    const auto endpoint = endpoint_of(line);
    if (!endpoint) {
        return misused(endpoint.error(), line.command);
    }
    const auto answers = ask_node(*endpoint, CALLS, 5'000);
    if (!answers) {
        return fail(answers.error());
    }
    const auto status = result_of(answers->document.root(), "1");
    const auto members = result_of(answers->document.root(), "2");
    if (!status || !members) {
        return fail(fmt::format("{}: {}", answers->endpoint,
                                status ? members.error()
                                       : status.error() + "; over HTTP the modules otento and raft "
                                                          "must be on (--http.api)"));
    }
    if (line.tool.json) {
        print_json(json_of(*status, *members));
    } else {
        print_status(*status, *members);
    }
    return text_of(*status, "ready") == "true" ? 0 : 1;
}

}  // namespace otento::apps
