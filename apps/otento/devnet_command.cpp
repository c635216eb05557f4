// otento devnet: keys, genesis and member list of a cluster for development.
#include <apps/shared/commands.hpp>

#include <server/datadir/devnet.hpp>

namespace otento::apps {

int run_devnet(const config::CommandLine& line) {
    datadir::DevnetOptions options;
    options.directory = line.tool.folder;
    options.nodes = line.tool.members;
    options.organisation = line.tool.organisation;
    if (options.directory.empty() || options.nodes.empty()) {
        return misused("this command needs --dir and at least one --node", line.command);
    }
    const auto written = datadir::write_devnet(options);
    return written ? 0 : fail(written.error());
}

}  // namespace otento::apps
