// otento init: block 0 from a genesis document.
#include <apps/shared/commands.hpp>

#include <common/base/logger.hpp>
#include <server/datadir/init.hpp>

namespace otento::apps {

int run_init(const config::CommandLine& line) {
    const auto hash =
        datadir::init_datadir(line.options, line.positional[0], line.tool.public_rules);
    if (!hash) {
        return fail(hash.error());
    }
    logger::info("init", "wrote genesis block {} in {}", *hash, line.options.datadir);
    logger::flush();
    return 0;
}

}  // namespace otento::apps
