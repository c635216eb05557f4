#include <fleet/machine/node_flags.hpp>

#include <common/base/ascii.hpp>
#include <fleet/machine/node_launch.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::machine {
namespace {

/// Describes an optional server of a node (--ws or --authrpc): its flags and its port.
struct Listener {
    std::string_view toggle;
    std::string_view port_flag;
    std::string_view port_alias;
    uint16_t default_port;
    uint16_t Node::* port;
};
constexpr Listener LISTENERS[] = {
    {"ws", "ws.port", "wsport", 8546, &Node::ws_port},
    {"authrpc", "authrpc.port", "authrpc.port", 8551, &Node::auth_port},
};

/// Returns the rest of the command-line argument `word` after the flag `name`, such as "=8546".
/// Returns nothing if `word` is not that flag.
std::optional<std::string_view> after_flag(std::string_view word, std::string_view name) {
    const size_t begin = word.find_first_not_of('-');
    if (begin == 0 || begin == std::string_view::npos) {
        return std::nullopt;
    }
    const size_t end = std::min(word.find_first_of("= "), word.size());
    return equal_ignoring_case(word.substr(begin, end - begin), name)
               ? std::optional(word.substr(end))
               : std::nullopt;
}

bool is_switched_on(const NodeFlags& flags, std::string_view name) {
    const auto value = flag_value(flags, {name});
    return value && !equal_ignoring_case(*value, "false") && *value != "0";
}

/// Returns the port that the node flags set for an optional server (--ws or --authrpc), or 0 if
/// they set none.
uint16_t named_port(const NodeFlags& flags, const Listener& listener) {
    const std::string text =
        flag_value(flags, {listener.port_flag, listener.port_alias}).value_or("");
    uint16_t port = 0;
    std::from_chars(text.data(), text.data() + text.size(), port);
    return port;
}

uint16_t choose_port(const Fleet& fleet, const Node& node, const Listener& listener) {
    const uint16_t named = named_port(fleet.flags, listener);
    if (named == node.http_port && listener.port == &Node::ws_port) {
        return named;  // A node can serve HTTP and WebSocket on one port.
    }
    const std::vector<uint16_t> taken = ports_of(fleet);
    if (named == 0 && fleet.any_ports) {
        return free_port(0, taken);
    }
    for (uint16_t port = named == 0 ? listener.default_port : named; port != 0; ++port) {
        // If another program has the named port, the node reports that.
        if (std::ranges::find(taken, port) == taken.end() && (port == named || is_free(port))) {
            return port;
        }
    }
    return free_port(0, taken);
}

}  // namespace

std::optional<std::string> flag_value(const NodeFlags& flags,
                                      std::initializer_list<std::string_view> names) {
    std::optional<std::string> out;
    for (size_t i = 0; i < flags.size(); ++i) {
        for (const std::string_view name : names) {
            if (const auto rest = after_flag(flags[i], name)) {
                out = !rest->empty()         ? std::string(rest->substr(1))
                      : i + 1 < flags.size() ? flags[i + 1]
                                             : "";
            }
        }
    }
    return out;
}

Result<void, std::string> check_node_flags(const NodeFlags& flags, size_t nodes) {
    for (const std::string_view name : {"port", "http.port", "rpcport", "datadir"}) {
        if (flag_value(flags, {name})) {
            return Err(fmt::format(
                "the node flag --{} cannot be used, because the fleet chooses each node's ports "
                "and folder: remove it, and use --balancer HOST:PORT, --random-ports or --dir",
                name));
        }
    }
    if (flag_value(flags, {"rpc.operator-token"})) {
        return Err(
            std::string("the node flag --rpc.operator-token cannot be used, because the fleet sets "
                        "it: use 'up --operator-token'"));
    }
    if (flag_value(flags, {"http.tlscert", "http.tlskey"})) {
        return Err(std::string(
            "the node flags --http.tlscert and --http.tlskey cannot be used, because the fleet "
            "reaches its nodes on loopback without TLS: use 'up --tls-cert FILE --tls-key FILE'"));
    }
    const auto modules = flag_value(flags, {"http.api", "rpcapi"});
    if (modules && modules->find("otento") == std::string::npos) {
        return Err(
            std::string("the node flag --http.api lacks the module otento, through which the fleet "
                        "monitors its nodes: add otento and raft"));
    }
    for (const std::string_view name : {"raftport", "nodekey", "nodekeyhex", "raftlogdir"}) {
        if (nodes > 1 && flag_value(flags, {name})) {
            return Err(
                fmt::format("the node flag --{} cannot be used with {} nodes, because each node "
                            "needs its own value: remove it",
                            name, nodes));
        }
    }
    return {};
}

std::vector<std::string> unused_port_flags(const NodeFlags& flags) {
    std::vector<std::string> out;
    for (const Listener& listener : LISTENERS) {
        if (named_port(flags, listener) != 0 && !is_switched_on(flags, listener.toggle)) {
            out.push_back(fmt::format("the node flag --{} has no effect without --{}",
                                      listener.port_flag, listener.toggle));
        }
    }
    return out;
}

void assign_listener_ports(const Fleet& fleet, Node& node) {
    for (const Listener& listener : LISTENERS) {
        uint16_t& port = node.*listener.port;
        const bool movable = fleet.any_ports && named_port(fleet.flags, listener) == 0;
        if (!is_switched_on(fleet.flags, listener.toggle)) {
            port = 0;
        } else if (port == 0 || (movable && !is_free(port))) {
            port = choose_port(fleet, node, listener);
        }
    }
}

NodeFlags listener_flags(const Node& node) {
    NodeFlags out;
    for (const Listener& listener : LISTENERS) {
        if (const uint16_t port = node.*listener.port; port != 0) {
            out.push_back(fmt::format("--{}={}", listener.port_flag, port));
        }
    }
    return out;
}

}  // namespace otento::machine
