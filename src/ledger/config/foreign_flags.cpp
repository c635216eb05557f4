// Flags of GoQuorum (up to 24.4) and geth that Otento does not implement. Each is either ignored
// with a notice or, if ignoring it would be unsafe, rejected.
#include <ledger/config/flags.hpp>

#include <utility>

namespace otento::config {
namespace {

using cli::Flag;
using cli::ValueKind;
using Names = std::vector<std::string_view>;

/// Adds flags that are accepted but ignored. Using one prints `notice`.
void add_ignored(std::vector<Flag>& out, ValueKind kind, std::string_view notice, Names names) {
    out.push_back({.names = std::move(names), .value = kind, .notice = notice});
}

void add_rejected(std::vector<Flag>& out, ValueKind kind, std::string_view why, Names names) {
    out.push_back({.names = std::move(names), .value = kind, .rejection = why});
}

void add_network(std::vector<Flag>& out) {
    constexpr std::string_view MEMBERS =
        "ignored: there is no peer discovery; members come from static-nodes.json, --join and "
        "raft_addPeer";
    add_ignored(out, ValueKind::text, MEMBERS,
                {"bootnodes", "bootnodesv4", "bootnodesv5", "discovery.dns", "discovery.port",
                 "maxpendpeers", "Node.P2P.StaticNodes", "Node.P2P.TrustedNodes"});
    add_ignored(out, ValueKind::text, "ignored: the node connects to every member of the cluster",
                {"maxpeers", "Node.P2P.MaxPeers"});
    add_ignored(out, ValueKind::toggle,
                "ignored: host names in enode URLs are always resolved on every connection attempt",
                {"raftdnsenable"});
    add_ignored(out, ValueKind::toggle, "ignored: there is no peer discovery",
                {"nodiscover", "no-discover", "v5disc", "discovery.v4", "discovery.v5",
                 "Node.P2P.NoDiscovery"});
    add_ignored(out, ValueKind::text,
                "ignored: the node does not map ports; use --advertise to set the host that other "
                "nodes connect to",
                {"nat"});
    add_ignored(
        out, ValueKind::text,
        "ignored: peers are authenticated by their node keys, regardless of their IP address",
        {"netrestrict"});
    constexpr std::string_view FULL =
        "ignored: a node executes every new block, and downloads the state if it is too far behind";
    add_ignored(out, ValueKind::text, FULL, {"syncmode", "Eth.SyncMode"});
    add_ignored(out, ValueKind::toggle, FULL, {"fast", "light", "snapshot"});
    constexpr std::string_view NO_LIGHT_CLIENTS = "ignored: light clients are not supported";
    add_ignored(out, ValueKind::text, NO_LIGHT_CLIENTS,
                {"lightserv", "lightpeers", "light.serve", "light.maxpeers", "light.ingress",
                 "light.egress", "ulc.servers", "ulc.fraction", "ulc.trusted"});
    add_ignored(out, ValueKind::toggle, NO_LIGHT_CLIENTS,
                {"light.nopruning", "light.nosyncserve", "ulc.onlyannounce"});
}

void add_consensus(std::vector<Flag>& out) {
    constexpr std::string_view NO_MINING = "ignored: Raft orders the blocks and there is no mining";
    add_ignored(out, ValueKind::text, NO_MINING,
                {"minerthreads", "miner.threads", "miner.notify", "miner.extradata", "extradata",
                 "miner.recommit", "miner.newpayload-timeout", "istanbul.blockperiod",
                 "istanbul.requesttimeout", "dev.period", "dev.gaslimit", "ethash.cachedir",
                 "ethash.cachesinmem", "ethash.cachesondisk", "ethash.dagdir", "ethash.dagsinmem",
                 "ethash.dagsondisk"});
    add_ignored(out, ValueKind::toggle, NO_MINING,
                {"mine", "miner.noverify", "miner.notify.full", "fakepow", "ethash.cacheslockmmap",
                 "ethash.dagslockmmap"});
    add_ignored(out, ValueKind::text, "ignored: the chain's rules fix the coinbase of a block",
                {"etherbase", "miner.etherbase"});
    add_ignored(
        out, ValueKind::text,
        "ignored: a node has no minimum gas price of its own, and its price suggestions are not "
        "configurable",
        {"gasprice", "miner.gasprice", "txpool.pricelimit", "gpoblocks", "gpopercentile",
         "gpo.blocks", "gpo.percentile", "gpo.maxprice", "gpo.ignoreprice"});
    add_ignored(out, ValueKind::text,
                "ignored: this limit belongs to IBFT, QBFT and Clique, and Raft orders the blocks",
                {"allowedfutureblocktime"});
    add_ignored(out, ValueKind::text,
                "ignored: committed blocks are final, so there are no forks to choose between",
                {"whitelist", "authorizationlist", "eth.requiredblocks"});
    add_ignored(out, ValueKind::toggle, "ignored: Otento does not use a beacon client",
                {"catalyst"});
    add_ignored(out, ValueKind::text, "ignored: contracts always run in the built-in EVM",
                {"vm.evm", "vm.ewasm", "vmtrace", "vmtrace.jsonconfig"});
}

void add_privacy(std::vector<Flag>& out) {
    constexpr std::string_view NO_PRIVACY =
        "ignored: private transactions are not supported, and the node uses no transaction manager";
    add_ignored(
        out, ValueKind::text, NO_PRIVACY,
        {"ptm.socket", "ptm.url", "ptm.timeout", "ptm.dialtimeout", "ptm.http.idletimeout",
         "ptm.http.writebuffersize", "ptm.http.readbuffersize", "ptm.tls.mode", "ptm.tls.rootca",
         "ptm.tls.clientcert", "ptm.tls.clientkey", "private.cache.trie.journal"});
    add_ignored(out, ValueKind::toggle, NO_PRIVACY,
                {"ptm.tls.insecureskipverify", "privatetriecache.enable", "privacymarker.enable"});
    constexpr std::string_view NO_QLIGHT = "ignored: qlight clients are not supported";
    add_ignored(
        out, ValueKind::text, NO_QLIGHT,
        {"qlight.server.p2p.port", "qlight.server.p2p.maxpeers", "qlight.server.p2p.netrestrict",
         "qlight.server.p2p.permissioning.prefix", "qlight.client.psi", "qlight.client.token.value",
         "qlight.client.token.management", "qlight.client.rpc.tls.cacert",
         "qlight.client.rpc.tls.cert", "qlight.client.rpc.tls.key", "qlight.client.serverNode",
         "qlight.client.serverNodeRPC", "qlight.tls.cert", "qlight.tls.key", "qlight.tls.cacerts",
         "qlight.tls.clientauth", "qlight.tls.ciphersuites"});
    add_ignored(
        out, ValueKind::toggle, NO_QLIGHT,
        {"qlight.server", "qlight.server.p2p.permissioning", "qlight.client.token.enabled",
         "qlight.client.rpc.tls", "qlight.client.rpc.tls.insecureskipverify", "qlight.tls"});
    constexpr std::string_view NO_PLUGINS = "ignored: plugins are not supported";
    add_ignored(out, ValueKind::text, NO_PLUGINS, {"plugins.publickey", "plugins.account.config"});
    add_ignored(out, ValueKind::toggle, NO_PLUGINS, {"plugins.skipverify", "plugins.localverify"});
}

void add_storage(std::vector<Flag>& out) {
    add_ignored(out, ValueKind::text,
                "ignored: the state of every block is kept unless --history sets a limit",
                {"gcmode"});
    add_ignored(out, ValueKind::text,
                "ignored: the pool always keeps accepted transactions until they are committed, "
                "and its journal is not configurable",
                {"txpool.journal", "txpool.rejournal", "txpool.locals", "txpool.blobpool.datadir"});
    add_ignored(out, ValueKind::toggle,
                "ignored: the pool treats transactions from all accounts alike",
                {"txpool.nolocals"});
    constexpr std::string_view ONE_CACHE =
        "ignored: use --cache to set the total size of all caches";
    add_ignored(out, ValueKind::text, ONE_CACHE,
                {"cache.database", "cache.gc", "cache.trie", "cache.trie.journal",
                 "cache.trie.rejournal", "cache.snapshot", "cache.blocklogs", "trie-cache-gens"});
    add_ignored(out, ValueKind::toggle, "ignored: Otento has no such cache option",
                {"cache.preimages", "cache.noprefetch"});
    add_ignored(out, ValueKind::text,
                "ignored: set the limit of open files in the shell or the service manager",
                {"fdlimit"});
    add_ignored(out, ValueKind::text, "ignored: the node indexes all transactions and logs",
                {"txlookuplimit", "history.transactions", "history.logs"});
    add_ignored(out, ValueKind::text, "ignored: use --history to limit the state that is kept",
                {"history.state"});
    add_ignored(out, ValueKind::text, "ignored: the database layout is not configurable",
                {"db.engine", "state.scheme", "datadir.ancient", "immutabilitythreshold",
                 "bloomfilter.size"});
    add_ignored(out, ValueKind::toggle, "ignored: the database manages compaction automatically",
                {"nocompaction"});
}

void add_interfaces(std::vector<Flag>& out) {
    add_ignored(out, ValueKind::text,
                "ignored: the log always has one line per event; use --verbosity to set its level",
                {"vmodule", "log.vmodule", "backtrace", "log.backtrace", "log.format",
                 "log.maxsize", "log.maxbackups", "log.maxage"});
    add_ignored(out, ValueKind::toggle,
                "ignored: the log always has one line per event; use --verbosity to set its level",
                {"debug", "log.debug", "log.json", "log.compress", "log.rotate"});
    add_ignored(out, ValueKind::toggle,
                "ignored: the debug_trace methods work without it, and preimages are not recorded",
                {"vmdebug"});
    constexpr std::string_view NO_PROFILES =
        "ignored: profiling and pushing metrics are not supported; see --metrics";
    add_ignored(out, ValueKind::text, NO_PROFILES,
                {"ethstats",
                 "Ethstats.URL",
                 "pprofaddr",
                 "pprof.addr",
                 "pprofport",
                 "pprof.port",
                 "memprofilerate",
                 "blockprofilerate",
                 "pprof.memprofilerate",
                 "pprof.blockprofilerate",
                 "cpuprofile",
                 "pprof.cpuprofile",
                 "trace",
                 "metrics.influxdb.endpoint",
                 "metrics.influxdb.database",
                 "metrics.influxdb.username",
                 "metrics.influxdb.password",
                 "metrics.influxdb.tags",
                 "metrics.influxdb.host.tag",
                 "metrics.influxdb.token",
                 "metrics.influxdb.bucket",
                 "metrics.influxdb.organization"});
    add_ignored(out, ValueKind::toggle, NO_PROFILES,
                {"pprof", "metrics.expensive", "metrics.influxdb", "metrics.influxdbv2"});
    add_ignored(out, ValueKind::text, "ignored: metrics are served at /metrics on the HTTP port",
                {"metrics.addr", "metrics.port"});
}

void add_features(std::vector<Flag>& out) {
    add_ignored(
        out, ValueKind::text, "ignored: Otento does not have this feature",
        {"graphql.addr", "graphql.port", "graphql.corsdomain", "graphql.vhosts", "docroot",
         "crypto.kzg", "datadir.minfreedisk", "shh.maxmessagesize", "shh.pow", "dashboard.addr",
         "dashboard.port", "dashboard.host", "dashboard.refresh", "dashboard.assets"});
    add_ignored(out, ValueKind::toggle, "ignored: Otento does not have this feature",
                {"graphql", "shh", "shh.restrict-light", "dashboard"});
    add_ignored(out, ValueKind::toggle, "ignored: hardware wallets are not supported",
                {"nousb", "usb"});
    add_ignored(out, ValueKind::text, "ignored: hardware wallets are not supported", {"pcscdpath"});
    add_ignored(
        out, ValueKind::text,
        "ignored: external signers are not supported; use --keystore, or sign in the client",
        {"signer"});
    constexpr std::string_view OF_CONSOLE =
        "ignored: this is a console flag; start the node, then pass it to 'otento attach'";
    add_ignored(out, ValueKind::text, OF_CONSOLE, {"jspath", "preload"});
    add_ignored(out, ValueKind::script, OF_CONSOLE, {"exec"});
    constexpr std::string_view NO_CREDENTIALS =
        "ignored: the console sends no token, and verifies certificates with the system's CA list "
        "or the file in the environment variable SSL_CERT_FILE";
    add_ignored(out, ValueKind::text, NO_CREDENTIALS,
                {"rpcclitoken", "rpcclitls.cert", "rpcclitls.cacert", "rpcclitls.ciphersuites"});
    add_ignored(out, ValueKind::toggle, NO_CREDENTIALS, {"rpcclitls.insecureskipverify"});
    add_ignored(out, ValueKind::toggle,
                "ignored: this flag belongs to a geth subcommand that Otento does not have",
                {"iterative", "nostorage", "nocode", "incompletes", "preload.disable"});
}

/// Adds the flags that are rejected because ignoring them would be unsafe.
void add_dangerous(std::vector<Flag>& out) {
    add_rejected(out, ValueKind::toggle,
                 "Otento runs private networks only; initialise it with your own genesis file",
                 {"mainnet", "testnet", "rinkeby", "ropsten", "goerli", "sepolia", "holesky",
                  "hoodi", "yolov2", "yolov3", "ottoman"});
    add_rejected(
        out, ValueKind::toggle,
        "every chain needs a genesis file; 'otento devnet' creates one with keys and accounts",
        {"dev"});
    add_rejected(out, ValueKind::text,
                 "all nodes must take the fork schedule from the genesis file; instead of this "
                 "flag, set the fork's block there and run 'otento init'",
                 {"override.istanbul", "override.berlin", "override.london", "Eth.OverrideIstanbul",
                  "Eth.OverrideBerlin", "Eth.OverrideLondon"});
    add_rejected(out, ValueKind::toggle,
                 "Otento does not isolate tenants, so each tenant would see the data of the others",
                 {"multitenancy", "Node.EnableMultitenancy", "Eth.EnableMultitenancy"});
    add_rejected(out, ValueKind::text,
                 "Otento does not load plugins, so any authentication or signing that they provide "
                 "would be missing",
                 {"plugins"});
    add_rejected(out, ValueKind::toggle,
                 "qlight clients are not supported, because every node stores the full chain; "
                 "start this node as a member or a learner",
                 {"qlight.client", "Eth.QuorumLightClient.Use"});
    add_rejected(
        out, ValueKind::toggle,
        "Otento cannot exit after syncing: a member of a Raft cluster runs until it is stopped",
        {"exitwhensynced"});
}

}  // namespace

void add_foreign_flags(std::vector<Flag>& out) {
    add_network(out);
    add_consensus(out);
    add_privacy(out);
    add_storage(out);
    add_interfaces(out);
    add_features(out);
    add_dangerous(out);
}

}  // namespace otento::config
