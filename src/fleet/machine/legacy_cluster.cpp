#include <fleet/machine/legacy_cluster.hpp>

#include <common/jsonrpc/response.hpp>

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace otento::machine {
namespace {

using jsonrpc::elements_of;
using jsonrpc::number_of;
using jsonrpc::text_of;
using jsonrpc::Value;

/// Returns the running process `pid` if its command line contains `datadir`, or else an empty
/// Process. cluster.json stores only the PID, which may have been reused.
Process legacy_process(int32_t pid, const std::string& datadir) {
    std::ifstream file(fmt::format("/proc/{}/cmdline", pid));
    std::stringstream arguments;
    arguments << file.rdbuf();
    const bool is_node = pid > 0 && arguments.str().find(datadir) != std::string::npos;
    return is_node ? process_now(pid) : Process{};
}

}  // namespace

Result<Fleet, std::string> from_legacy_json(std::string text) {
    const auto document = jsonrpc::parse(std::move(text));
    if (!document || !document->root().find("nodes")) {
        return Err(std::string("lists no nodes"));
    }
    const Value root = document->root();
    Fleet out{.block_time_ms = number_of<uint32_t>(root, "raftblocktime"),
              .any_ports = text_of(root, "anyPorts") == "true"};
    for (const Value flag : elements_of(root, "flags")) {
        out.flags.emplace_back(flag.text());
    }
    for (const Value node : elements_of(root, "nodes")) {
        out.nodes.push_back({.name = std::string(text_of(node, "name")),
                             .p2p_port = number_of<uint16_t>(node, "p2pPort"),
                             .raft_port = number_of<uint16_t>(node, "raftPort"),
                             .http_port = number_of<uint16_t>(node, "rpcPort"),
                             .process = legacy_process(number_of<int32_t>(node, "pid"),
                                                       std::string(text_of(node, "datadir")))});
        if (out.nodes.back().name.empty() || out.nodes.back().p2p_port == 0) {
            return Err(std::string("lists a node without a name or peer-to-peer port"));
        }
    }
    out.nodes_created = out.nodes.size();
    out.initial_members = static_cast<uint32_t>(out.nodes.size());
    return out;
}

Result<std::optional<Fleet>, std::string> read_legacy_cluster(const std::string& folder) {
    const std::string path = folder + "/cluster.json";
    std::error_code error;
    if (!std::filesystem::exists(path, error)) {
        return std::optional<Fleet>{};
    }
    std::ifstream file(path);
    std::stringstream text;
    text << file.rdbuf();
    auto fleet = from_legacy_json(text.str());
    if (!fleet) {
        return Err(fmt::format("{} {}", path, fleet.error()));
    }
    return std::optional(*std::move(fleet));
}

}  // namespace otento::machine
