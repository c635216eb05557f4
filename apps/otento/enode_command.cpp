// otento enode: by which URL others know a node, also before its first start.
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
            fmt::format("{0} has no node key yet: the first start makes one, or you do: "
                        "openssl rand -hex 32 > {0}/geth/nodekey",
                        options.datadir));
    }
    if (options.advertise_host.empty()) {
        fmt::print(stderr,
                   "notice: 127.0.0.1 stands for this machine; --advertise HOST says how "
                   "others reach it\n");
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
