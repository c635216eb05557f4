#include <fleet/cloud/node_task.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/format.h>

namespace otento::cloud {

using jsonrpc::elements_of;
using jsonrpc::number_of;
using jsonrpc::text_of;
using jsonrpc::Value;

Result<TaskSettings, std::string> read_task_settings(const aws::Environment& environment) {
    TaskSettings out;
    Variables variables(environment);
    read_fleet_names(variables, out.fleet);
    variables.read("ECS_CONTAINER_METADATA_URI_V4", out.metadata);
    variables.read("OTENTO_GENESIS", out.genesis);
    variables.read_if_set("OTENTO_ARCHIVE", out.archive);
    variables.read_if_set("OTENTO_RESTORE", out.restore);
    variables.read_if_set("OTENTO_ATTEST_DOMAIN", out.attest_domain);
    variables.read_if_set("OTENTO_CONTROL", out.control);
    variables.read_if_set("OTENTO_CLUSTER", out.cluster);
    variables.read_if_set("OTENTO_SERVICE", out.service);
    variables.read_number("OTENTO_REPORT_SECONDS", out.report_s, 1U, 60U);
    variables.read_number("OTENTO_SNAPSHOT_BYTES", out.snapshot_bytes, 0U, UINT32_MAX);
    variables.read_if_set("OTENTO_FOLDER", out.folder);
    variables.read_if_set("OTENTO_EVENT_SOURCE", out.event_source);
    variables.read_if_set("OTENTO_EVENT_TYPE", out.event_type);
    variables.read_number("OTENTO_NODES", out.nodes, 1U, 9U);
    if (std::string error = variables.error(); !error.empty()) {
        return Err(std::move(error));
    }
    if (out.fleet.token.empty()) {
        return Err(std::string("required environment variables are not set: OTENTO_JOIN_TOKEN"));
    }
    if (!out.restore.empty() && out.archive.empty()) {
        return Err(std::string("OTENTO_RESTORE needs OTENTO_ARCHIVE"));
    }
    return out;
}

Result<TaskIdentity, std::string> read_identity(std::string metadata) {
    const auto document = jsonrpc::parse(std::move(metadata));
    if (!document) {
        return Err(std::string("the ECS task metadata is not valid JSON"));
    }
    TaskIdentity out{.arn = std::string(text_of(document->root(), "TaskARN"))};
    for (const Value container : elements_of(document->root(), "Containers")) {
        for (const Value network : elements_of(container, "Networks")) {
            for (const Value address : elements_of(network, "IPv4Addresses")) {
                if (out.host.empty()) {
                    out.host = address.text();
                }
            }
        }
    }
    if (out.arn.empty() || out.host.empty()) {
        return Err(
            std::string("the ECS task metadata lacks the task's ARN or IP address: the task must "
                        "use the network mode awsvpc"));
    }
    return out;
}

std::string peer_list_file(const TaskSettings& settings) {
    return settings.folder + "/nodes.txt";
}

std::string token_file(const TaskSettings& settings) {
    return settings.folder + "/join.token";
}

std::string presented_token_file(const TaskSettings& settings) {
    return settings.folder + "/presented.token";
}

std::string genesis_file(const TaskSettings& settings) {
    return settings.folder + "/genesis.json";
}

std::vector<std::string> node_command_line(const TaskSettings& settings,
                                           const TaskIdentity& identity,
                                           const std::vector<std::string>& flags) {
    const FleetNames& fleet = settings.fleet;
    std::vector<std::string> out{"otento", "--leave-on-terminate", "--http", "--authrpc"};
    const auto add = [&out](std::string_view flag, std::string value) {
        out.emplace_back(flag);
        out.push_back(std::move(value));
    };
    add("--datadir", settings.folder + "/data");
    add("--genesis", genesis_file(settings));
    add("--bootstrap-expect", std::to_string(settings.nodes));
    add("--join", "file:" + peer_list_file(settings));
    add("--join-token", "file:" + presented_token_file(settings));
    add("--accept-join-token", "file:" + token_file(settings));
    add("--advertise", identity.host);
    add("--port", std::to_string(fleet.p2p_port));
    add("--raftport", std::to_string(fleet.raft_port));
    add("--http.addr", "0.0.0.0");
    add("--http.port", std::to_string(fleet.http_port));
    add("--http.vhosts", "*");  // Clients may reach the load balancer under any host name.
    out.emplace_back("--rpc.consistent");  // The load balancer sends each request to any node.
    add("--authrpc.addr", "0.0.0.0");
    add("--authrpc.port", std::to_string(fleet.operator_port));
    add("--authrpc.jwtsecret", settings.folder + "/operators");
    add("--shutdown.delay", "15");  // The load balancer checks health every five seconds.
    if (!settings.archive.empty()) {
        add("--archive", settings.archive);
    }
    if (!settings.attest_domain.empty()) {
        add("--attest.domain", settings.attest_domain);
        add("--http.api", "eth,net,web3,otento");
        // That namespace also has methods that change the cluster.
        add("--rpc.operator-token", "remote");
    }
    out.insert(out.end(), flags.begin(), flags.end());
    return out;
}

Result<void, aws::Failure> announce(aws::Service& events, const TaskSettings& settings,
                                    const TaskIdentity& identity, const reconcile::Entry& entry,
                                    std::string_view state) {
    jsonrpc::Writer detail;
    detail.begin_object();
    for (const auto& [name, value] : attributes_of(entry, settings.fleet)) {
        detail.key(name).string(value);
    }
    detail.key("state").string(state);
    detail.key("task").string(entry.task);
    detail.end_object();

    jsonrpc::Writer body;
    body.begin_object().key("Entries").begin_array().begin_object();
    body.key("Source").string(settings.event_source);
    body.key("DetailType").string(settings.event_type);
    body.key("Resources").begin_array().string(identity.arn).end_array();
    body.key("Detail").string(detail.view());
    body.end_object().end_array().end_object();
    TRY(const auto response, events.call("PutEvents", body.view()));
    // EventBridge reports a rejected event with HTTP status 200.
    if (number_of<uint32_t>(response.root(), "FailedEntryCount") == 0) {
        return {};
    }
    std::string reason = "no reason given";
    for (const Value rejected : elements_of(response.root(), "Entries")) {
        reason =
            fmt::format("{} {}", text_of(rejected, "ErrorCode"), text_of(rejected, "ErrorMessage"));
    }
    return Err(aws::Failure{.text = "EventBridge rejected the node's state event: " + reason,
                            .temporary = true});
}

}  // namespace otento::cloud
