// What a fleet of one machine is to be, and which processes it has: kept in fleet.json, so that its
// host can end at any moment and go on.
#pragma once

#include <fleet/machine/process.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::machine {

struct Node {
    std::string name{};  ///< Of its folder, too. Never used again.
    uint16_t p2p_port = 0;
    uint16_t raft_port = 0;
    uint16_t http_port = 0;
    std::string binary{};  ///< What runs, or ran last.
    Process process{};
    uint64_t started_ms = 0;     ///< Unix time.
    uint32_t failed_starts = 0;  ///< In a row.
    bool leaving = false;        ///< Is to be no member any more, and then to end.
    std::string successor{};     ///< It leaves once that one serves, and its folder goes.
    bool retired = false;        ///< The host has begun to remove it and never starts it again.
    bool switching = false;      ///< It stops, and then starts with Fleet::binary.
    bool guarded = false;        ///< Its process enforces the operator's token.
    uint16_t ws_port = 0;        ///< 0: the node flags do not include --ws.
    uint16_t auth_port = 0;      ///< 0: the node flags do not include --authrpc.
    uint64_t log_offset = 0;     ///< Size of its log file when the last process started.
    friend bool operator==(const Node&, const Node&) = default;
};

/// The latest change of the nodes' program; see upgrade.hpp.
struct Upgrade {
    enum class State : uint8_t { none, running, done, rolling_back, rolled_back };
    static constexpr uint32_t DEFAULT_TIMEOUT_S = 60;

    State state = State::none;
    std::string from{};  ///< The program that a rollback restores.
    std::string to{};
    std::string error{};                     ///< Cause of the rollback.
    uint32_t timeout_s = DEFAULT_TIMEOUT_S;  ///< Longest time that an upgraded node may be unready.
    uint32_t exits = 0;                      ///< Unexpected exits of the new program.
    friend bool operator==(const Upgrade&, const Upgrade&) = default;
};

/// Returns the name of the state in fleet.json and in the status.
[[nodiscard]] std::string_view to_string(Upgrade::State state);

struct Fleet {
    std::vector<Node> nodes{};
    uint64_t nodes_created = 0;  ///< Nodes that there ever were.
    uint32_t initial_members = 3;
    std::string binary{};    ///< What nodes are to run.
    std::string balancer{};  ///< HOST:PORT for clients; empty: no balancer.
    std::string page{};      ///< HOST:PORT of the fleet's page; "none": it has none.
    std::string wallet{};    ///< HOST:PORT of a wallet for demonstrations; empty: there is none.
    Process wallet_process{};
    uint32_t drain_s = 60;  ///< For what clients have open at a node that leaves.
    Process haproxy{};
    Process host{};       ///< Whoever keeps all this in step.
    std::string token{};  ///< By which a node joins.
    uint32_t block_time_ms = 50;
    bool any_ports = false;  ///< Not the usual ones, so that other fleets can run beside it.
    std::vector<std::string> flags{};  ///< Further ones of every node.
    bool fixed_balancer = false;  ///< The user chose the address, so `any_ports` never changes it.
    bool fixed_page = false;      ///< Likewise for the page.
    /// Who needs the operator's token: "browsers", "remote" or "all"; see client_access.hpp.
    std::string operator_token = "browsers";
    Upgrade upgrade{};
    friend bool operator==(const Fleet&, const Fleet&) = default;

    [[nodiscard]] Node* find(std::string_view name);
};

[[nodiscard]] std::string to_json(const Fleet& fleet);
[[nodiscard]] Result<Fleet, std::string> from_json(std::string text);

/// Empty: there is no fleet in that folder.
[[nodiscard]] Result<std::optional<Fleet>, std::string> read_fleet(const std::string& folder);
/// All or nothing.
[[nodiscard]] Result<void, std::string> write_fleet(const std::string& folder, const Fleet& fleet);

/// Replaces a file atomically, so that a reader never sees it empty. Only its owner can read it.
[[nodiscard]] Result<void, std::string> replace_file(const std::string& path,
                                                     std::string_view content);

}  // namespace otento::machine
