// otento-fleet balance: runs HAProxy in front of nodes on other machines, without managing them.
#include <fleet/fleet_commands/commands.hpp>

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
    const std::string text =
        haproxy::configuration(options.balancer, std::string_view{}, options.arguments,
                               !machine::is_loopback_listener(options.balancer));
    if (options.print) {
        fmt::print("{}", text);
        return {};
    }
    options.stop.install();
    char folder[] = "/tmp/otento-balance-XXXXXX";
    if (mkdtemp(folder) == nullptr) {
        return Err(std::string(
            "cannot create a temporary directory in /tmp: check its permissions and free space"));
    }
    const std::string path = std::string(folder) + "/haproxy.cfg";
    std::ofstream(path) << text;
    TRY(const auto process, machine::start_attached({haproxy::program(), "-db", "-f", path}));
    std::optional<int> code;
    while (!(code = machine::exit_code(process)) && options.stop.pause_ms(1'000)) {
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
