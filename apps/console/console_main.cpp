// otento-console: the JavaScript console, apart from the node so that no JavaScript engine is in
// it. `otento attach` runs it.
#include <apps/shared/run_main.hpp>
#include <common/base/printable.hpp>
#include <common/cli/read_arguments.hpp>
#include <common/cli/version.hpp>
#include <ledger/config/command_line.hpp>
#include <tools/console/console.hpp>

#include <fmt/core.h>

#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

namespace otento::apps {
namespace {

std::string home_folder() {
    const char* const home = std::getenv("HOME");
    return home != nullptr ? home : ".";
}

/// What the user named, else the socket of the data directory.
std::string endpoint_of(const config::CommandLine& line) {
    if (!line.positional.empty()) {
        return line.positional[0];
    }
    const config::NodeOptions& options = line.options;
    const bool bare = options.ipc_path.find('/') == std::string::npos;
    const std::string folder = options.datadir.empty() ? "." : options.datadir;
    return bare ? folder + "/" + options.ipc_path : options.ipc_path;
}

std::string history_of(const std::string& datadir) {
    struct stat info{};
    if (!datadir.empty() && stat(datadir.c_str(), &info) == 0) {
        return datadir + "/history";
    }
    return home_folder() + "/.otento_history";
}

int fail(std::string_view message) {
    std::fflush(stdout);
    fmt::print(stderr, "error: {}\n", printable(message));
    return 1;
}

int run(const std::vector<std::string>& arguments) {
    const auto line = config::parse_command_line(arguments, "attach");
    if (!line) {
        return cli::misused(line.error().message);
    }
    if (line->help || line->version) {
        fmt::print("{}", line->help ? config::help_text(*line->command) : cli::version_text());
        return 0;
    }
    for (const std::string& notice : line->notices) {
        fmt::print(stderr, "{}\n", printable(notice));
    }
    const config::ToolOptions& tool = line->tool;
    auto transport =
        client::open_transport(endpoint_of(*line), {.interrupted = console::interrupted});
    if (!transport) {
        return fail(transport.error().detail);
    }
    auto console = console::Console::create(*std::move(transport),
                                            {.script_folder = tool.script_folder,
                                             .history = history_of(line->options.datadir),
                                             .colors = isatty(STDOUT_FILENO) != 0 && !tool.script});
    if (!console) {
        return fail(console.error());
    }
    if (const auto connected = (*console)->connect(); !connected) {
        return fail(fmt::format("unable to attach: {}", connected.error()));
    }
    for (const std::string& file : tool.preload) {
        if (const auto loaded = (*console)->run_file(file); !loaded) {
            // As the console prints it, over several lines.
            fmt::print(stderr, "error: failed to execute JavaScript file {}: {}\n", printable(file),
                       loaded.error());
            return 1;
        }
    }
    if (!tool.script) {
        return (*console)->interact();
    }
    const console::Evaluation result = (*console)->evaluate(*tool.script);
    fmt::print("{}\n", result.text);
    return result.failed ? 1 : 0;
}

}  // namespace
}  // namespace otento::apps

int main(int argc, char** argv) {
    return otento::apps::run_main(argc, argv, otento::apps::run);
}
