#include <fleet/fleet_commands/host_client.hpp>

#include <fleet/fleet_commands/wait.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <fleet/machine/control.hpp>

#include <fmt/core.h>

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>

namespace otento::fleet_commands {
namespace {

using jsonrpc::elements_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr uint32_t HOST_CALL_TIMEOUT_MS = 40'000;

/// Copies the parsed JSON `value`, including nested values, to the JSON writer `out`.
void copy_json(jsonrpc::Writer& out, Value value) {
    if (value.is_object()) {
        out.begin_object();
        for (auto member = value.begin(); member != value.end(); ++member) {
            out.key(member.key());
            copy_json(out, *member);
        }
        out.end_object();
    } else if (value.is_array()) {
        out.begin_array();
        for (const Value item : value) {
            copy_json(out, item);
        }
        out.end_array();
    } else {
        out.raw(value.raw());
    }
}

void print_problems(Value status) {
    for (const Value node : elements_of(status, "nodes")) {
        if (const std::string_view reason = text_of(node, "reason"); !reason.empty()) {
            fmt::print("  {:<9} {}\n", printable(text_of(node, "name")), printable(reason));
        }
    }
    if (const std::string upgrade = describe_upgrade(status); !upgrade.empty()) {
        fmt::print("  upgrade   {}\n", printable(upgrade));
    }
    for (const Value warning : elements_of(status, "warnings")) {
        fmt::print("  warning   {}\n", printable(warning.text()));
    }
}

void print_table(Value status) {
    constexpr std::array<std::string_view, 8> HEAD{"node", "state",   "role",    "block",
                                                   "lag",  "clients", "RPC URL", "pid"};
    constexpr std::array<std::string_view, 8> KEYS{"name", "state",  "role", "block",
                                                   "lag",  "target", "rpc",  "pid"};
    std::vector<std::array<std::string, HEAD.size()>> rows(1);
    std::ranges::copy(HEAD, rows[0].begin());
    for (const Value node : elements_of(status, "nodes")) {
        auto& row = rows.emplace_back();
        for (size_t i = 0; i < KEYS.size(); ++i) {
            const std::string_view cell = text_of(node, KEYS[i]);
            row[i] = cell.empty() ? "-" : printable(cell);
        }
    }
    for (const auto& row : rows) {
        std::string line;
        for (size_t i = 0; i < row.size(); ++i) {
            const auto width =
                std::ranges::max(rows, {}, [i](const auto& one) { return one[i].size(); })[i]
                    .size();
            line += fmt::format("  {:<{}} ", row[i], width);
        }
        fmt::print("{}\n", line);
    }
    if (const std::string_view url = text_of(status, "balancer"); !url.empty()) {
        fmt::print("\n  clients   {}  (HTTP and WebSocket)\n", url);
    }
    if (const std::string_view url = text_of(status, "wallet"); !url.empty()) {
        fmt::print("  wallet    {}\n", url);
    }
    if (const auto attestation = status.find("attestation")) {
        fmt::print("  archive   {}\n  policy    {}  (for auditors)\n  publisher {}\n",
                   printable(text_of(*attestation, "archive")),
                   printable(text_of(*attestation, "policy")), text_of(*attestation, "metrics"));
    }
    if (const std::string_view url = text_of(status, "page"); !url.empty()) {
        fmt::print("  page      {}  (status page for browsers)\n", url);
    }
    if (const std::string_view waits = text_of(status, "waits"); !waits.empty()) {
        fmt::print("  waiting   {}\n", printable(waits));
    }
    print_problems(status);
}

}  // namespace

Result<client::Response, std::string> call_host(const FleetOptions& options,
                                                std::string_view method, std::string_view argument,
                                                std::string_view option) {
    const std::string socket = machine::socket_of(options.folder);
    std::error_code error;
    if (!std::filesystem::exists(socket, error)) {
        return Err(fmt::format("no fleet is running in {}: start one with 'otento-fleet up'",
                               options.folder));
    }
    const auto transport = client::open_transport(socket, {.timeout_ms = HOST_CALL_TIMEOUT_MS});
    if (!transport) {
        return Err(transport.error().detail);
    }
    jsonrpc::Writer params;
    for (const std::string_view text : {argument, option}) {
        if (!text.empty()) {
            params.string(text);
        }
    }
    auto response = client::call(**transport, method, params.view());
    if (!response && response.error().transport) {
        return Err(
            fmt::format("the host process of the fleet in {} does not respond: run 'otento-fleet "
                        "up' to restart it",
                        options.folder));
    }
    if (!response) {
        return Err(response.error().message);
    }
    return *std::move(response);
}

void print_json(Value value) {
    jsonrpc::Writer out;
    copy_json(out, value);
    fmt::print("{}\n", out.view());
}

Result<void, std::string> show_status(const FleetOptions& options) {
    const bool on_screen = options.watch && !options.json && ::isatty(STDOUT_FILENO) == 1;
    do {
        TRY(const client::Response response, call_host(options, "fleet_status"));
        if (on_screen) {
            fmt::print("\x1b[H\x1b[2J");  // ECMA-48: move the cursor home and clear the screen.
        }
        options.json ? print_json(response.result()) : print_table(response.result());
        std::fflush(stdout);
    } while (options.watch && options.stop.pause_ms(1'000));
    return {};
}

}  // namespace otento::fleet_commands
