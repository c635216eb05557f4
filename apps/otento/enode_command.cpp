// otento enode: prints the enode URL by which other nodes reach this one. The node need not be
// running.
#include <apps/shared/commands.hpp>

#include <common/crypto/secp256k1.hpp>
#include <ledger/config/enode.hpp>
#include <server/datadir/datadir.hpp>

#include <fmt/core.h>

namespace otento::apps {

int run_enode(const config::CommandLine& line) {
    const config::NodeOptions& options = line.options;
    const auto key = datadir::find_node_key(options);
    if (!key) {
        return fail(key.error());
    }
    if (!*key) {
        return fail(
            fmt::format("{0} has no node key yet: start the node once to create one, or run: "
                        "openssl rand -hex 32 > {0}/geth/nodekey",
                        options.datadir));
    }
    if (options.advertise_host.empty()) {
        fmt::print(
            stderr,
            "notice: the enode URL uses 127.0.0.1; give --advertise HOST with the address at "
            "which other machines reach this node\n");
    }
    fmt::print("{}\n",
               config::to_string(
                   {.node_id = *crypto::public_key(**key),
                    .host = options.advertise_host.empty() ? "127.0.0.1" : options.advertise_host,
                    .tcp_port = options.p2p_port,
                    .discport = 0,
                    .raft_port = options.raft_port}));
    return 0;
}

}  // namespace otento::apps
