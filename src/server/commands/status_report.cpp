#include <server/commands/status_report.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/writer.hpp>
#include <server/commands/node_client.hpp>

#include <fmt/core.h>

namespace otento::commands {

namespace {

std::string member_table(jsonrpc::Value members) {
    if (members.size() == 0) {
        return {};
    }
    std::string out = fmt::format("\n{:>7}  {:<9} {:<7} {:<40} {}\n", "raft ID", "role", "link",
                                  "address", "node id");
    for (const jsonrpc::Value member : members) {
        const auto field = [member](std::string_view key) { return printable_field(member, key); };
        const std::string address =
            fmt::format("{} {}/{}", field("hostname"), field("p2pPort"), field("raftPort"));
        out += fmt::format("{:>7}  {:<9} {:<7} {:<40} {}…\n", field("raftId"), field("role"),
                           field("nodeActive") == "true" ? "up" : "down", address,
                           field("nodeId").substr(0, 16));
    }
    return out;
}

}  // namespace

StatusReport format_status(jsonrpc::Value status, jsonrpc::Value members) {
    const auto field = [status](std::string_view key) { return printable_field(status, key); };
    StatusReport out;
    out.ready = field("ready") == "true";
    const std::string role = field("role");
    out.text = fmt::format("{}  raft ID {}, {}, block {}\n", field("version"), field("raftId"),
                           role.empty() ? "not a member" : role, field("number"));
    out.text += fmt::format("{}: {}\n", out.ready ? "ready" : "not ready", field("reason"));
    out.text += member_table(members);

    jsonrpc::Writer json;
    json.begin_object();
    copy_members(status, json);
    json.key("members");
    copy_value(members, json);
    json.end_object();
    out.json = json.take();
    return out;
}

Result<StatusReport, std::string> fetch_status(const std::string& endpoint) {
    TRY(const auto node, open_node(endpoint, 5'000));
    const auto response =
        client::batch(*node, client::Batch().add("otento_status").add("raft_cluster"));
    if (!response) {
        return call_failure(*node, response.error());
    }
    const auto status = response->result(0);
    if (!status) {
        return call_failure(*node, status.error(),
                            "; if the endpoint is an HTTP URL, the node's --http.api must "
                            "include otento; its data directory always works as the endpoint");
    }
    const auto members = response->result(1);
    if (members) {
        return format_status(*status, *members);
    }
    const auto none = jsonrpc::parse("[]");
    StatusReport out = format_status(*status, none->root());
    out.text +=
        fmt::format("The members are not shown, because the node's --http.api lacks raft: {}\n",
                    printable(members.error().message));
    return out;
}

}  // namespace otento::commands
