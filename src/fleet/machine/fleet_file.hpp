// The desired state and the processes of a local fleet. They are stored in fleet.json, so that the
// host process can be killed at any time and a new one can continue.
#pragma once

#include <fleet/machine/process.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::machine {

struct Node {
    std::string name{};  ///< Name of the node and of its data directory. Names are never reused.
    uint16_t p2p_port = 0;
    uint16_t raft_port = 0;
    uint16_t http_port = 0;
    std::string binary{};  ///< Path of the program that the node runs, or ran last.
    Process process{};
    uint64_t started_ms = 0;  ///< Time of the node's last start, in Unix milliseconds.
    /// Number of starts since the node was last in sync. It determines the restart backoff.
    uint32_t failed_starts = 0;
    bool leaving = false;  ///< True if the node is to be removed from the cluster and then stopped.
    /// Name of the node that replaces this one, or empty. Once the replacement serves clients, this
    /// node leaves and its data directory is deleted.
    std::string successor{};
    /// True once the fleet has begun to remove the node, which then never starts again.
    bool retired = false;
    /// True if the node is due to be restarted with the program that all nodes should run
    /// (Fleet::binary), as part of an upgrade or a rollback.
    bool switching = false;
    bool guarded = false;  ///< True if the node's process enforces the operator token.
    uint16_t ws_port = 0;  ///< WebSocket port. 0 if the node flags do not include --ws.
    /// Authenticated RPC port. 0 if the node flags do not include --authrpc.
    uint16_t auth_port = 0;
    /// Size of the node's log file in bytes when its process last started.
    uint64_t log_offset = 0;
    friend bool operator==(const Node&, const Node&) = default;
};

/// The state of the latest rolling upgrade of the nodes' program. See upgrade.hpp.
struct Upgrade {
    enum class State : uint8_t { none, running, done, rolling_back, rolled_back };
    static constexpr uint32_t DEFAULT_TIMEOUT_S = 60;

    State state = State::none;
    /// Path of the program that the nodes ran before the upgrade. A rollback restores it.
    std::string from{};
    std::string to{};
    /// Why the upgrade was rolled back. Empty if it was not rolled back.
    std::string error{};
    /// Seconds that an upgraded node may stay unready before the upgrade is rolled back.
    uint32_t timeout_s = DEFAULT_TIMEOUT_S;
    /// Number of times that nodes exited unexpectedly while running the upgrade's new program.
    uint32_t exits = 0;
    friend bool operator==(const Upgrade&, const Upgrade&) = default;
};

/// Returns the name that fleet.json and the fleet's status use for this state of an upgrade.
[[nodiscard]] std::string_view to_string(Upgrade::State state);

/// The archiver that publishes checkpoints of the fleet's chain. See host_publisher.cpp.
struct Publisher {
    bool enabled = false;
    /// The outside witnesses, each as a verifier key and a URL with a space between them.
    std::vector<std::string> witnesses{};
    std::string metrics{};  ///< HOST:PORT at which the process serves its metrics.
    std::string nodes{};    ///< The comma-separated node URLs with which the process was started.
    Process process{};
    friend bool operator==(const Publisher&, const Publisher&) = default;
};

struct Fleet {
    std::vector<Node> nodes{};
    /// Number of nodes ever created. It determines the next node's default name and ports.
    uint64_t nodes_created = 0;
    uint32_t initial_members = 3;
    std::string binary{};  ///< Path of the program that all nodes should run.
    /// HOST:PORT of the load balancer. Empty means that the fleet has none.
    std::string balancer{};
    std::string page{};    ///< HOST:PORT of the status page. "none" disables the page.
    std::string wallet{};  ///< HOST:PORT of the demo wallet. Empty means that the fleet has none.
    Process wallet_process{};
    uint32_t drain_s = 60;  ///< Seconds that clients may stay connected to a leaving node.
    Process haproxy{};
    Process host{};       ///< The host process, which supervises the fleet.
    std::string token{};  ///< Secret token that a new node presents to join the cluster.
    uint32_t block_time_ms = 50;
    /// If true, the fleet uses random free ports, so that several fleets can run on one machine.
    bool any_ports = false;
    std::vector<std::string> flags{};  ///< Additional command-line flags for every node.
    /// True if the user chose the load balancer's address, so that `any_ports` never changes it.
    bool fixed_balancer = false;
    /// True if the user chose the status page's address, so that `any_ports` never changes it.
    bool fixed_page = false;
    /// Selects the clients that need the operator token to change the cluster: "browsers", "remote"
    /// or "all". See client_access.hpp.
    std::string operator_token = "browsers";
    Upgrade upgrade{};
    /// Path of the load balancer's TLS certificate. Empty means that it does not use TLS.
    std::string tls_certificate{};
    std::string tls_key{};
    /// HOST:PORT on loopback at which a load balancer with TLS serves the demo wallet without it.
    std::string plain_balancer{};
    /// If true, the nodes sign quorumPermission changes with the keys in accounts.json.
    bool signs_permissions = false;
    Publisher publisher{};
    friend bool operator==(const Fleet&, const Fleet&) = default;

    [[nodiscard]] Node* find(std::string_view name);
};

[[nodiscard]] std::string to_json(const Fleet& fleet);
[[nodiscard]] Result<Fleet, std::string> from_json(std::string text);

/// Reads fleet.json in `folder`. Returns nothing if the file does not exist.
[[nodiscard]] Result<std::optional<Fleet>, std::string> read_fleet(const std::string& folder);
/// Replaces fleet.json in `folder` atomically.
[[nodiscard]] Result<void, std::string> write_fleet(const std::string& folder, const Fleet& fleet);

/// Replaces a file atomically, so that a reader never sees it empty. Only its owner can read it.
[[nodiscard]] Result<void, std::string> replace_file(const std::string& path,
                                                     std::string_view content);

}  // namespace otento::machine
