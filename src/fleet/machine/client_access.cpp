#include <fleet/machine/client_access.hpp>

#include <common/base/hex.hpp>
#include <common/base/random.hpp>

#include <fmt/format.h>

#include <arpa/inet.h>

#include <array>
#include <filesystem>
#include <fstream>

namespace otento::machine {
namespace {

constexpr std::string_view TOKEN_FLAG = "--rpc.operator-token";
constexpr std::string_view SESSIONS_FLAG = "--rpc.consistent";
constexpr std::string_view KEYS_FLAG = "--permissioned.keys";

bool is_loopback_host(const std::string& host) {
    std::array<uint8_t, 4> address{};
    return host == "localhost" || host == "::1" || host == "[::1]" ||
           (inet_pton(AF_INET, host.c_str(), address.data()) == 1 && address[0] == 127);
}

/// Returns true if the node program lists `flag` in its help. Earlier releases lack some flags.
bool supports_flag(const std::string& program, std::string_view flag) {
    const auto help = output_of({program, "--help"});
    return help && help->find(flag) != std::string::npos;
}

Result<void, std::string> create_secret(const std::string& path, const std::string& datadir) {
    std::error_code error;
    if (std::filesystem::exists(path, error)) {
        return {};
    }
    // Reuse a secret that the node has created for --authrpc, so that existing tokens stay valid.
    std::string secret;
    std::ifstream(datadir + "/geth/jwtsecret") >> secret;
    if (secret.empty()) {
        std::array<uint8_t, 32> bytes{};
        secure_random(bytes);
        secret = to_hex(bytes);
    }
    return replace_file(path, secret + '\n');
}

}  // namespace

bool is_loopback_listener(std::string_view address) {
    return is_loopback_host(std::string(address.substr(0, address.rfind(':'))));
}

bool balancer_requires_token(const Fleet& fleet) {
    return fleet.operator_token == "all" ||
           (fleet.operator_token != "browsers" && !is_loopback_listener(fleet.balancer));
}

bool enforces_operator_token(const std::string& program) {
    // If --help fails, assume that the flag is supported, so that no node starts unprotected.
    const auto help = output_of({program, "--help"});
    return !help || help->find(TOKEN_FLAG) != std::string::npos;
}

std::string operator_secret_file(const std::string& folder, const Fleet& fleet) {
    if (auto own = flag_value(fleet.flags, {"authrpc.jwtsecret"})) {
        return *std::move(own);
    }
    return flag_value(fleet.flags, {"authrpc.jwks", "authrpc.clientca"}) ? ""
                                                                         : folder + "/jwtsecret";
}

Result<NodeFlags, std::string> access_flags(const std::string& folder, const Fleet& fleet,
                                            const Node& node) {
    NodeFlags out;
    if (const std::string path = operator_secret_file(folder, fleet); !path.empty()) {
        TRY_VOID(create_secret(path, folder + "/" + node.name));
        out = {"--authrpc.jwtsecret", path};
    }
    if (node.guarded) {
        out.emplace_back(TOKEN_FLAG);
        out.emplace_back(fleet.operator_token == "browsers" ? "browsers" : "remote");
    }
    if (supports_flag(node.binary, SESSIONS_FLAG)) {
        out.emplace_back(SESSIONS_FLAG);
    }
    const std::string keys = folder + "/accounts.json";
    if (std::error_code error; fleet.signs_permissions && std::filesystem::exists(keys, error) &&
                               supports_flag(node.binary, KEYS_FLAG)) {
        out.insert(out.end(), {std::string(KEYS_FLAG), keys});
    }
    return out;
}

std::vector<std::string> access_warnings(const Fleet& fleet) {
    std::string exposed =
        fleet.balancer.empty() || is_loopback_listener(fleet.balancer) ? "" : fleet.balancer;
    for (const auto& host : {flag_value(fleet.flags, {"http.addr", "rpcaddr"}),
                             flag_value(fleet.flags, {"ws.addr", "wsaddr"})}) {
        if (exposed.empty() && host && !is_loopback_host(*host)) {
            exposed = *host;
        }
    }
    std::vector<std::string> out;
    if (!exposed.empty() && fleet.operator_token == "browsers") {
        out.push_back(fmt::format(
            "any program that reaches {} can change the cluster's members without a token: run "
            "'otento-fleet down', then 'otento-fleet up --operator-token remote'",
            exposed));
    }
    std::string unguarded;
    for (const Node& node : fleet.nodes) {
        if (!node.guarded && runs(node.process)) {
            unguarded += (unguarded.empty() ? "" : ", ") + node.name;
        }
    }
    if (!unguarded.empty()) {
        out.push_back(fmt::format(
            "any client can change the cluster's members through {}, where --operator-token is not "
            "enforced: restart the nodes named here, or upgrade them if their otento release lacks "
            "operator tokens",
            unguarded));
    }
    return out;
}

}  // namespace otento::machine
