// otento-fleet token: signs a token with which an operator can change the cluster.
#include <fleet/fleet_commands/commands.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <fleet/machine/client_access.hpp>

#include <fmt/core.h>

#include <fstream>

namespace otento::fleet_commands {

Result<void, std::string> print_operator_token(const FleetOptions& options) {
    TRY(const auto fleet, machine::read_fleet(options.folder));
    if (!fleet) {
        return Err(fmt::format("there is no fleet in {}: create one with 'otento-fleet up'",
                               options.folder));
    }
    const std::string path = machine::operator_secret_file(options.folder, *fleet);
    if (path.empty()) {
        return Err(
            std::string("the fleet cannot sign a token, because its nodes use --authrpc.jwks or "
                        "--authrpc.clientca: authenticate with a token from that key set's issuer "
                        "or with a client certificate"));
    }
    std::string text;
    std::ifstream(path) >> text;
    const auto secret = fixed_from_hex<32>(text);
    if (!secret) {
        return Err(fmt::format(
            "cannot read the JWT secret (64 hexadecimal digits) from {}: if the file is "
            "missing, the fleet creates it when it starts a node",
            path));
    }
    const auto now_s = static_cast<int64_t>(SystemClock().unix_ns() / NS_PER_SECOND);
    const std::string token = jwt::make_token(*secret, now_s);
    options.json ? fmt::print("\"{}\"\n", token) : fmt::print("{}\n", token);
    return {};
}

}  // namespace otento::fleet_commands
