#include <fleet/machine/node_launch.hpp>

#include <common/base/random.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/sources/source_check.hpp>
#include <fleet/machine/client_access.hpp>

#include <fmt/format.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <thread>
#include <utility>

namespace otento::machine {
namespace {

namespace fs = std::filesystem;

std::string peer_list_file(const std::string& folder) {
    return folder + "/nodes.txt";
}

std::string token_file(const std::string& folder) {
    return folder + "/join.token";
}

/// Writes the join token to a private file, so that it does not appear on the nodes' command lines.
Result<void, std::string> write_token(const std::string& folder, const Fleet& fleet) {
    // A node that started a moment ago may be reading it. With an empty token it would never join.
    return replace_file(token_file(folder), fleet.token + '\n');
}

std::string read_all(const std::string& path) {
    std::ifstream file(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
}

std::string genesis_path(const std::string& folder, const Node& node) {
    return fmt::format("{}/{}/geth/genesis.json", folder, node.name);
}

/// Returns the chain ID and the fields of block 0 in a genesis file that `otento init` has written.
/// The other rules may differ between the nodes of one chain while a fork is being scheduled.
sources::LedgerIdentity ledger_of(const std::string& genesis) {
    constexpr std::string_view CHAIN_ID = "\"chainId\":";
    const size_t id = genesis.find(CHAIN_ID);
    const size_t block = genesis.find("\n  \"nonce\"");
    if (id == std::string::npos || block == std::string::npos) {
        return {.genesis_fields = genesis};
    }
    return {.chain_id = std::strtoull(&genesis[id + CHAIN_ID.size()], nullptr, 10),
            .genesis_fields = genesis.substr(block)};
}

/// Fails if the node's data directory belongs to another ledger than another node's.
Result<void, std::string> check_same_chain(const std::string& folder, const Fleet& fleet,
                                           const Node& node) {
    const sources::Source source{folder + "/" + node.name,
                                 ledger_of(read_all(genesis_path(folder, node)))};
    for (const Node& other : fleet.nodes) {
        const auto check =
            sources::check_source(source, ledger_of(read_all(genesis_path(folder, other))));
        if (check.is_foreign()) {
            return Err(
                fmt::format("{}, unlike {}: move that directory away, and the node will start with "
                            "an empty one",
                            check.problem, other.name));
        }
    }
    return {};
}

/// Returns the genesis file for a new node: the one that most nodes have, because an operator may
/// have scheduled a fork in theirs, or else the fleet's original one.
std::string current_genesis(const std::string& folder, const Fleet& fleet) {
    std::string out = folder + "/genesis.json";
    std::map<std::string, size_t> holders;
    size_t most = 0;
    for (const Node& node : fleet.nodes) {
        const std::string path = genesis_path(folder, node);
        if (const std::string text = read_all(path); !text.empty() && ++holders[text] > most) {
            most = holders[text];
            out = path;
        }
    }
    return out;
}

/// Waits up to two seconds for `port` to become free. A killed node's sockets stay open briefly,
/// and the cluster identifies the node by its port.
void wait_until_free(uint16_t port) {
    constexpr int TRIES = 100;
    constexpr std::chrono::milliseconds PAUSE{20};
    for (int i = 0; i < TRIES && port != 0 && !is_free(port); ++i) {
        std::this_thread::sleep_for(PAUSE);
    }
}

/// Writes accounts.js, a console script that gives names to the addresses in accounts.json.
Result<void, std::string> write_account_names(const std::string& folder) {
    constexpr size_t ADMINISTRATORS = 3;  // As many as `otento devnet` appoints.
    const auto accounts = jsonrpc::parse(read_all(folder + "/accounts.json"));
    if (!accounts) {
        return Err(fmt::format("{}/accounts.json is not valid JSON", folder));
    }
    std::string script = "// The addresses in accounts.json, for 'otento attach --preload'.\n";
    size_t count = 0;
    for (const jsonrpc::Value account : accounts->root()) {
        const bool admin = ++count <= ADMINISTRATORS;
        script += fmt::format("var {}_{} = \"{}\";\n", admin ? "ADMIN" : "USER",
                              admin ? count : count - ADMINISTRATORS,
                              jsonrpc::text_of(account, "address"));
    }
    return replace_file(folder + "/accounts.js", script);
}

}  // namespace

bool is_free(uint16_t port) {
    const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const int on = 1;
    setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const bool bound =
        ::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    ::close(socket);
    return bound;
}

std::vector<uint16_t> ports_of(const Fleet& fleet, std::string_view except) {
    std::vector<uint16_t> out;
    for (const Node& node : fleet.nodes) {
        out.insert(out.end(), {node.ws_port, node.auth_port});
        if (node.name != except) {
            out.insert(out.end(), {node.p2p_port, node.raft_port, node.http_port});
        }
    }
    for (const std::string& address : {fleet.balancer, fleet.plain_balancer, fleet.page,
                                       fleet.wallet, fleet.publisher.metrics}) {
        out.push_back(static_cast<uint16_t>(std::atoi(address.c_str() + (address.rfind(':') + 1))));
    }
    return out;
}

std::string log_of(const std::string& folder, const Node& node) {
    return fmt::format("{}/{}/otento.log", folder, node.name);
}

bool is_listening(const std::string& address) {
    const size_t colon = address.rfind(':');
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(static_cast<uint16_t>(std::atoi(address.c_str() + colon + 1)));
    const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const bool connected =
        inet_pton(AF_INET, address.substr(0, colon).c_str(), &to.sin_addr) == 1 &&
        ::connect(socket, reinterpret_cast<const sockaddr*>(&to), sizeof to) == 0;
    ::close(socket);
    return connected;
}

uint16_t free_port(uint16_t wanted, const std::vector<uint16_t>& taken) {
    Random random(random_seed());
    uint16_t port = wanted;
    while (port == 0 || std::ranges::find(taken, port) != taken.end() || !is_free(port)) {
        // Stay below the ephemeral ports, which start at 32768 on Linux and at 16000 on gVisor.
        // Stay above the ports that browsers and fetch() block, the highest of which is 10080.
        port = static_cast<uint16_t>(random.between(10'100, 11'999));
    }
    return port;
}

bool keep_free_ports(const Fleet& fleet, Node& node) {
    // This includes the ports of stopped nodes.
    std::vector<uint16_t> taken = ports_of(fleet, node.name);
    bool unchanged = true;
    for (uint16_t* const port : {&node.p2p_port, &node.raft_port, &node.http_port}) {
        wait_until_free(*port);
        const uint16_t wanted = std::exchange(*port, free_port(*port, taken));
        unchanged = unchanged && *port == wanted;
        taken.push_back(*port);
    }
    return unchanged;
}

std::string keep_free_port(const std::string& address) {
    const size_t colon = address.rfind(':');
    if (colon == std::string::npos) {
        return address;  // The address is "none" or empty.
    }
    const auto wanted = static_cast<uint16_t>(std::atoi(address.c_str() + colon + 1));
    return fmt::format("{}:{}", address.substr(0, colon), free_port(wanted));
}

Node make_node(Fleet& fleet, const std::string& name) {
    uint64_t index = fleet.nodes_created++;
    while (name.empty() && fleet.find(fmt::format("node{}", fleet.nodes_created)) != nullptr) {
        index = fleet.nodes_created++;
    }
    const auto port = [&](uint64_t default_port) {
        return fleet.any_ports ? uint16_t{0} : static_cast<uint16_t>(default_port);
    };
    Node out{.name = name.empty() ? fmt::format("node{}", fleet.nodes_created) : name,
             .p2p_port = port(30303 + index),
             .raft_port = port(50401 + index),
             .http_port = port(8545 + 2 * index)};
    // If a default port is taken, any free port will do.
    static_cast<void>(keep_free_ports(fleet, out));
    return out;
}

Result<void, std::string> create_genesis(const std::string& folder, const std::string& binary,
                                         const std::string& organisation) {
    // devnet also creates the directory node1. It is deleted, because nodes bootstrap themselves.
    std::vector<std::string> arguments{binary, "devnet", "--dir",
                                       folder, "--node", "127.0.0.1:30303:50400"};
    if (!organisation.empty()) {
        arguments.insert(arguments.end(), {"--organisation", organisation});
    }
    TRY_VOID(run(arguments));
    std::error_code error;
    fs::remove_all(folder + "/node1", error);
    return organisation.empty() ? Result<void, std::string>{} : write_account_names(folder);
}

Result<void, std::string> write_peer_list(const std::string& folder, const Fleet& fleet) {
    std::string names;
    for (const Node& node : fleet.nodes) {
        names += fmt::format("127.0.0.1:{}\n", node.p2p_port);
    }
    return replace_file(peer_list_file(folder), names);
}

Result<Process, std::string> start_node(const std::string& folder, const Fleet& fleet,
                                        const Node& node) {
    TRY_VOID(check_same_chain(folder, fleet, node));
    TRY_VOID(write_token(folder, fleet));
    const std::string datadir = fmt::format("{}/{}", folder, node.name);
    std::error_code error;
    if (!fs::exists(datadir + "/geth/chaindata", error)) {
        fs::create_directories(datadir, error);
        TRY_VOID(run({node.binary, "--datadir", datadir, "init", current_genesis(folder, fleet)}));
    }
    std::vector<std::string> arguments{
        node.binary, "--datadir", datadir, "--networkid", "1337", "--bootstrap-expect",
        std::to_string(fleet.initial_members), "--join", "file:" + peer_list_file(folder),
        "--join-token", "file:" + token_file(folder), "--accept-join-token",
        "file:" + token_file(folder), "--listen.addr", "127.0.0.1",
        // Without it, a node does not announce changed ports.
        "--advertise", "127.0.0.1", "--port", std::to_string(node.p2p_port), "--raftport",
        std::to_string(node.raft_port), "--raftblocktime", std::to_string(fleet.block_time_ms),
        "--http", "--http.addr", "127.0.0.1", "--http.port", std::to_string(node.http_port),
        "--http.api", "eth,net,web3,raft,otento,txpool,quorumPermission", "--http.corsdomain", "*"};
    TRY(const NodeFlags access, access_flags(folder, fleet, node));
    for (const NodeFlags& flags : {access, fleet.flags, listener_flags(node)}) {
        arguments.insert(arguments.end(), flags.begin(), flags.end());
    }
    return start(arguments, log_of(folder, node));
}

}  // namespace otento::machine
