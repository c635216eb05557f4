#include <fleet/machine/fleet_file.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace otento::machine {
namespace {

using jsonrpc::number_of;
using jsonrpc::text_of;
using jsonrpc::Value;
using jsonrpc::Writer;

constexpr std::array<std::string_view, 5> UPGRADE_STATES{"none", "running", "done", "rollingBack",
                                                         "rolledBack"};

std::string file_of(const std::string& folder) {
    return folder + "/fleet.json";
}

void write_process(Writer& out, const Process& process) {
    out.begin_object();
    out.key("pid").number(static_cast<uint64_t>(process.pid));
    out.key("begun").number(process.start_ticks);
    out.end_object();
}

void write_node(Writer& out, const Node& node) {
    out.begin_object();
    out.key("name").string(node.name);
    out.key("p2pPort").number(uint64_t{node.p2p_port});
    out.key("raftPort").number(uint64_t{node.raft_port});
    out.key("httpPort").number(uint64_t{node.http_port});
    out.key("binary").string(node.binary);
    out.key("process");
    write_process(out, node.process);
    out.key("startedMs").number(node.started_ms);
    out.key("failedStarts").number(uint64_t{node.failed_starts});
    out.key("leaves").boolean(node.leaving);
    out.key("successor").string(node.successor);
    out.key("retired").boolean(node.retired);
    out.key("switching").boolean(node.switching);
    out.key("guarded").boolean(node.guarded);
    out.key("wsPort").number(uint64_t{node.ws_port});
    out.key("authPort").number(uint64_t{node.auth_port});
    out.key("logOffset").number(node.log_offset);
    out.end_object();
}

void write_upgrade(Writer& out, const Upgrade& upgrade) {
    out.begin_object();
    out.key("state").string(to_string(upgrade.state));
    out.key("from").string(upgrade.from);
    out.key("to").string(upgrade.to);
    out.key("error").string(upgrade.error);
    out.key("timeoutSeconds").number(uint64_t{upgrade.timeout_s});
    out.key("exits").number(uint64_t{upgrade.exits});
    out.end_object();
}

void write_publisher(Writer& out, const Publisher& publisher) {
    out.begin_object();
    out.key("witnesses").begin_array();
    for (const std::string& witness : publisher.witnesses) {
        out.string(witness);
    }
    out.end_array();
    out.key("metrics").string(publisher.metrics);
    out.key("nodes").string(publisher.nodes);
    out.key("process");
    write_process(out, publisher.process);
    out.end_object();
}

std::string string_of(Value object, std::string_view key) {
    return std::string(text_of(object, key));
}

Process process_of(Value object, std::string_view key) {
    const auto process = object.find(key);
    return process ? Process{.pid = number_of<int32_t>(*process, "pid"),
                             .start_ticks = number_of<uint64_t>(*process, "begun")}
                   : Process{};
}

Node node_of(Value value) {
    return {.name = string_of(value, "name"),
            .p2p_port = number_of<uint16_t>(value, "p2pPort"),
            .raft_port = number_of<uint16_t>(value, "raftPort"),
            .http_port = number_of<uint16_t>(value, "httpPort"),
            .binary = string_of(value, "binary"),
            .process = process_of(value, "process"),
            .started_ms = number_of<uint64_t>(value, "startedMs"),
            .failed_starts = number_of<uint32_t>(value, "failedStarts"),
            .leaving = text_of(value, "leaves") == "true",
            .successor = string_of(value, "successor"),
            .retired = text_of(value, "retired") == "true",
            .switching = text_of(value, "switching") == "true",
            .guarded = text_of(value, "guarded") == "true",
            .ws_port = number_of<uint16_t>(value, "wsPort"),
            .auth_port = number_of<uint16_t>(value, "authPort"),
            .log_offset = number_of<uint64_t>(value, "logOffset")};
}

Publisher publisher_of(Value value) {
    Publisher out{.enabled = true,
                  .metrics = string_of(value, "metrics"),
                  .nodes = string_of(value, "nodes"),
                  .process = process_of(value, "process")};
    for (const Value witness : jsonrpc::elements_of(value, "witnesses")) {
        out.witnesses.emplace_back(witness.text());
    }
    return out;
}

Upgrade upgrade_of(Value value) {
    const auto* const state = std::ranges::find(UPGRADE_STATES, text_of(value, "state"));
    return {.state = state == UPGRADE_STATES.end()
                         ? Upgrade::State::none
                         : static_cast<Upgrade::State>(state - UPGRADE_STATES.begin()),
            .from = string_of(value, "from"),
            .to = string_of(value, "to"),
            .error = string_of(value, "error"),
            .timeout_s = number_of<uint32_t>(value, "timeoutSeconds"),
            .exits = number_of<uint32_t>(value, "exits")};
}

}  // namespace

std::string_view to_string(Upgrade::State state) {
    return UPGRADE_STATES.at(static_cast<size_t>(state));
}

Node* Fleet::find(std::string_view name) {
    const auto found = std::ranges::find(nodes, name, &Node::name);
    return found == nodes.end() ? nullptr : &*found;
}

std::string to_json(const Fleet& fleet) {
    Writer out;
    out.begin_object();
    out.key("version").number(uint64_t{1});
    out.key("made").number(fleet.nodes_created);
    out.key("founders").number(uint64_t{fleet.initial_members});
    out.key("binary").string(fleet.binary);
    out.key("balancer").string(fleet.balancer);
    out.key("page").string(fleet.page);
    out.key("wallet").string(fleet.wallet);
    out.key("walletProcess");
    write_process(out, fleet.wallet_process);
    out.key("drainSeconds").number(uint64_t{fleet.drain_s});
    out.key("haproxy");
    write_process(out, fleet.haproxy);
    out.key("host");
    write_process(out, fleet.host);
    out.key("token").string(fleet.token);
    out.key("blockTimeMs").number(uint64_t{fleet.block_time_ms});
    out.key("anyPorts").boolean(fleet.any_ports);
    out.key("fixedBalancer").boolean(fleet.fixed_balancer);
    out.key("fixedPage").boolean(fleet.fixed_page);
    out.key("operatorToken").string(fleet.operator_token);
    out.key("tlsCertificate").string(fleet.tls_certificate);
    out.key("tlsKey").string(fleet.tls_key);
    out.key("plainBalancer").string(fleet.plain_balancer);
    out.key("signsPermissions").boolean(fleet.signs_permissions);
    out.key("upgrade");
    write_upgrade(out, fleet.upgrade);
    if (fleet.publisher.enabled) {
        out.key("publisher");
        write_publisher(out, fleet.publisher);
    }
    out.key("flags").begin_array();
    for (const std::string& flag : fleet.flags) {
        out.string(flag);
    }
    out.end_array();
    out.key("nodes").begin_array();
    for (const Node& node : fleet.nodes) {
        write_node(out, node);
    }
    out.end_array().end_object();
    return out.take();
}

Result<Fleet, std::string> from_json(std::string text) {
    const auto document = jsonrpc::parse(std::move(text));
    if (!document || !document->root().is_object()) {
        return Err(
            std::string("the fleet's state file is not a JSON object: restore it from a backup"));
    }
    const Value root = document->root();
    if (text_of(root, "version") != "1") {
        return Err(std::string(
            "the fleet's state file was written by a later release: use a newer otento-fleet"));
    }
    Fleet out{.nodes = {},
              .nodes_created = number_of<uint64_t>(root, "made"),
              .initial_members = number_of<uint32_t>(root, "founders"),
              .binary = string_of(root, "binary"),
              .balancer = string_of(root, "balancer"),
              .page = string_of(root, "page"),
              .wallet = string_of(root, "wallet"),
              .wallet_process = process_of(root, "walletProcess"),
              .drain_s = number_of<uint32_t>(root, "drainSeconds"),
              .haproxy = process_of(root, "haproxy"),
              .host = process_of(root, "host"),
              .token = string_of(root, "token"),
              .block_time_ms = number_of<uint32_t>(root, "blockTimeMs"),
              .any_ports = text_of(root, "anyPorts") == "true",
              .flags = {},
              .fixed_balancer = text_of(root, "fixedBalancer") == "true",
              .fixed_page = text_of(root, "fixedPage") == "true",
              .tls_certificate = string_of(root, "tlsCertificate"),
              .tls_key = string_of(root, "tlsKey"),
              .plain_balancer = string_of(root, "plainBalancer"),
              .signs_permissions = text_of(root, "signsPermissions") == "true"};
    if (root.find("operatorToken")) {
        out.operator_token = string_of(root, "operatorToken");
    }
    if (const auto publisher = root.find("publisher")) {
        out.publisher = publisher_of(*publisher);
    }
    if (const auto upgrade = root.find("upgrade")) {
        out.upgrade = upgrade_of(*upgrade);
    }
    if (const auto flags = root.find("flags")) {
        for (const Value flag : *flags) {
            out.flags.emplace_back(flag.text());
        }
    }
    if (const auto nodes = root.find("nodes")) {
        for (const Value node : *nodes) {
            out.nodes.push_back(node_of(node));
        }
    }
    return out;
}

Result<std::optional<Fleet>, std::string> read_fleet(const std::string& folder) {
    std::error_code error;
    if (!std::filesystem::exists(file_of(folder), error)) {
        return std::optional<Fleet>{};
    }
    std::ifstream file(file_of(folder));
    std::stringstream text;
    text << file.rdbuf();
    auto fleet = from_json(text.str());
    if (!fleet) {
        return Err(fmt::format("{}: {}", file_of(folder), fleet.error()));
    }
    return std::optional(*std::move(fleet));
}

Result<void, std::string> write_fleet(const std::string& folder, const Fleet& fleet) {
    return replace_file(file_of(folder), to_json(fleet) + '\n');
}

Result<void, std::string> replace_file(const std::string& path, std::string_view content) {
    const std::string fresh = path + ".new";
    std::ofstream file(fresh, std::ios::trunc);
    std::error_code error;
    std::filesystem::permissions(
        fresh, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write, error);
    file << content;
    file.close();
    if (file) {
        std::filesystem::rename(fresh, path, error);
    }
    if (!file || error) {
        return Err(fmt::format("cannot write the file {}: {}", path,
                               error ? error.message() : std::strerror(errno)));
    }
    return {};
}

}  // namespace otento::machine
