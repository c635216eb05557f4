// otento-fleet balance: runs HAProxy in front of nodes on other machines, without managing them.
#include <fleet/fleet_commands/commands.hpp>

#include <common/base/printable.hpp>
#include <fleet/fleet_commands/settings.hpp>
#include <fleet/haproxy/haproxy.hpp>
#include <fleet/machine/client_access.hpp>
#include <fleet/machine/process.hpp>

#include <fmt/core.h>

#include <csignal>
#include <filesystem>
#include <fstream>

namespace otento::fleet_commands {

Result<void, std::string> run_balancer(const FleetOptions& options) {
    if (options.arguments.empty()) {
        return Err(
            std::string("no nodes were given: list their addresses, as in 'otento-fleet balance "
                        "node1:8545 node2:8545 …'"));
    }
    TRY(auto tls, tls_files(options));
    const bool require_token = !machine::is_loopback_listener(options.balancer);
    if (options.print && !tls.certificate.empty()) {
        return Err(
            std::string("--print cannot be combined with --tls-cert: add 'ssl crt FILE' to "
                        "the bind line of the printed configuration"));
    }
    if (options.print) {
        fmt::print("{}", haproxy::configuration(options.balancer, std::string_view{},
                                                options.arguments, require_token));
        return {};
    }
    options.stop.install();
    char folder[] = "/tmp/otento-balance-XXXXXX";
    if (mkdtemp(folder) == nullptr) {
        return Err(std::string(
            "cannot create a temporary directory in /tmp: check its permissions and free space"));
    }
    const std::string path = std::string(folder) + "/haproxy.cfg";
    const std::string socket = std::string(folder) + "/haproxy.sock";
    tls.folder = folder;
    machine::BalancerCertificate certificate(std::move(tls));
    TRY_VOID(certificate.install());
    std::ofstream(path) << haproxy::configuration(options.balancer, socket, options.arguments,
                                                  require_token, {.pem = certificate.path()});
    TRY(const auto process, machine::start_attached({haproxy::program(), "-db", "-f", path}));
    std::optional<int> code;
    while (!(code = machine::exit_code(process)) && options.stop.pause_ms(1'000)) {
        if (const auto renewal = certificate.renew({socket, 0}); !renewal.empty()) {
            fmt::print(stderr, "{}\n", printable(renewal));
        }
    }
    machine::send_signal(process, SIGTERM);
    const int ended = code.value_or(0);
    if (!code) {
        static_cast<void>(machine::exit_code(process, true));
    }
    std::error_code ignored;
    std::filesystem::remove_all(folder, ignored);
    return ended == 0
               ? Result<void, std::string>{}
               : Err(fmt::format("HAProxy exited with code {}: see its output above for the cause",
                                 ended));
}

}  // namespace otento::fleet_commands
