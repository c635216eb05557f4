#include <fleet/machine/orphans.hpp>

#include <unistd.h>

#include <charconv>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace otento::machine {
namespace {

/// If `process` is not running, looks for a session leader whose command line contains `arguments`
/// in sequence, and stores it in `process`.
void adopt(Process& process, const std::vector<std::string>& arguments) {
    if (runs(process)) {
        return;
    }
    std::string wanted(1, '\0');
    for (const std::string& argument : arguments) {
        wanted += argument + '\0';
    }
    std::error_code error;
    for (std::filesystem::directory_iterator at("/proc", error), end; !error && at != end;
         at.increment(error)) {
        const std::string name = at->path().filename().string();
        int32_t pid = 0;
        std::from_chars(name.data(), name.data() + name.size(), pid);
        if (pid <= 0 || ::getsid(pid) != pid || ::kill(pid, 0) != 0) {
            continue;
        }
        std::stringstream line;
        line << std::ifstream(at->path() / "cmdline").rdbuf();
        if (line.str().find(wanted) != std::string::npos) {
            process = process_now(pid);
            return;
        }
    }
}

}  // namespace

void adopt_orphans(const std::string& folder, Fleet& fleet) {
    for (Node& node : fleet.nodes) {
        adopt(node.process, {"--datadir", folder + "/" + node.name, "--networkid"});
    }
    adopt(fleet.haproxy, {"-db", "-f", folder + "/haproxy.cfg"});
    adopt(fleet.wallet_process, {"serve", "--demo", "--dir", folder + "/wallet"});
    adopt(fleet.publisher.process, {"--attest", folder + "/attest/policy"});
}

}  // namespace otento::machine
