// Flags of GoQuorum (up to 24.4) and geth that have nothing to do here, with the line that says so,
// and those without which a start would be dangerous.
#include <ledger/config/flags.hpp>

#include <utility>

namespace otento::config {
namespace {

using cli::Flag;
using cli::ValueKind;
using Names = std::vector<std::string_view>;

/// Accepted with a word on what they mean here.
void add_ignored(std::vector<Flag>& out, ValueKind kind, std::string_view notice, Names names) {
    out.push_back({.names = std::move(names), .value = kind, .notice = notice});
}

void add_refused(std::vector<Flag>& out, ValueKind kind, std::string_view why, Names names) {
    out.push_back({.names = std::move(names), .value = kind, .refusal = why});
}

void add_network(std::vector<Flag>& out) {
    constexpr std::string_view MEMBERS =
        "members are named by static-nodes.json and raft_addPeer; there is no discovery";
    add_ignored(out, ValueKind::text, MEMBERS,
                {"bootnodes", "bootnodesv4", "bootnodesv5", "discovery.dns", "discovery.port",
                 "maxpendpeers"});
    add_ignored(out, ValueKind::text, "every member is a peer, however many there are",
                {"maxpeers", "Node.P2P.MaxPeers"});
    add_ignored(out, ValueKind::toggle, "names in enode URLs are always resolved, at every dial",
                {"raftdnsenable"});
    add_ignored(out, ValueKind::toggle, "there is no discovery, so nothing to switch off",
                {"nodiscover", "no-discover", "v5disc", "discovery.v4", "discovery.v5",
                 "Node.P2P.NoDiscovery"});
    add_ignored(out, ValueKind::text,
                "ports are not mapped; --advertise names the host others dial", {"nat"});
    add_ignored(out, ValueKind::text,
                "whoever has no member's key is refused, from whatever address", {"netrestrict"});
    constexpr std::string_view FULL = "every node executes every block (full)";
    add_ignored(out, ValueKind::text, FULL, {"syncmode", "Eth.SyncMode"});
    add_ignored(out, ValueKind::toggle, FULL, {"fast", "light", "snapshot"});
    constexpr std::string_view NO_LIGHT_CLIENTS = "light clients are not served";
    add_ignored(out, ValueKind::text, NO_LIGHT_CLIENTS,
                {"lightserv", "lightpeers", "light.serve", "light.maxpeers", "light.ingress",
                 "light.egress", "ulc.servers", "ulc.fraction", "ulc.trusted"});
    add_ignored(out, ValueKind::toggle, NO_LIGHT_CLIENTS,
                {"light.nopruning", "light.nosyncserve", "ulc.onlyannounce"});
}

void add_consensus(std::vector<Flag>& out) {
    constexpr std::string_view NO_MINING = "blocks are ordered by Raft, nothing is mined";
    add_ignored(out, ValueKind::text, NO_MINING,
                {"minerthreads", "miner.threads", "miner.notify", "miner.extradata", "extradata",
                 "miner.recommit", "miner.newpayload-timeout", "istanbul.blockperiod",
                 "istanbul.requesttimeout", "dev.period", "dev.gaslimit", "ethash.cachedir",
                 "ethash.cachesinmem", "ethash.cachesondisk", "ethash.dagdir", "ethash.dagsinmem",
                 "ethash.dagsondisk"});
    add_ignored(out, ValueKind::toggle, NO_MINING,
                {"mine", "miner.noverify", "miner.notify.full", "fakepow", "ethash.cacheslockmmap",
                 "ethash.dagslockmmap"});
    add_ignored(out, ValueKind::text, "the coinbase of a block is fixed by the rules of the chain",
                {"etherbase", "miner.etherbase"});
    add_ignored(
        out, ValueKind::text, "gas prices are set by the genesis",
        {"gasprice", "miner.gasprice", "txpool.pricelimit", "txpool.pricebump", "gpoblocks",
         "gpopercentile", "gpo.blocks", "gpo.percentile", "gpo.maxprice", "gpo.ignoreprice"});
    add_ignored(out, ValueKind::text, "a block is not judged by this machine's clock",
                {"allowedfutureblocktime"});
    add_ignored(out, ValueKind::text, "a committed block is final, whatever its hash",
                {"whitelist", "authorizationlist", "eth.requiredblocks"});
    add_ignored(out, ValueKind::toggle, "there is no beacon client to talk to", {"catalyst"});
    add_ignored(out, ValueKind::text, "contracts run in the built-in interpreter",
                {"vm.evm", "vm.ewasm", "vmtrace", "vmtrace.jsonconfig"});
}

void add_privacy(std::vector<Flag>& out) {
    constexpr std::string_view NO_PRIVACY =
        "there are no private transactions; this node talks to no transaction manager";
    add_ignored(
        out, ValueKind::text, NO_PRIVACY,
        {"ptm.socket", "ptm.url", "ptm.timeout", "ptm.dialtimeout", "ptm.http.idletimeout",
         "ptm.http.writebuffersize", "ptm.http.readbuffersize", "ptm.tls.mode", "ptm.tls.rootca",
         "ptm.tls.clientcert", "ptm.tls.clientkey", "private.cache.trie.journal"});
    add_ignored(out, ValueKind::toggle, NO_PRIVACY,
                {"ptm.tls.insecureskipverify", "privatetriecache.enable", "privacymarker.enable"});
    constexpr std::string_view NO_QLIGHT = "qlight clients are not served";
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
    constexpr std::string_view NO_PLUGINS = "plugins are not loaded";
    add_ignored(out, ValueKind::text, NO_PLUGINS, {"plugins.publickey", "plugins.account.config"});
    add_ignored(out, ValueKind::toggle, NO_PLUGINS, {"plugins.skipverify", "plugins.localverify"});
}

void add_storage(std::vector<Flag>& out) {
    add_ignored(out, ValueKind::text,
                "states are kept for every block unless --history bounds them", {"gcmode"});
    add_ignored(out, ValueKind::text,
                "the pool keeps what it accepted until it is committed; there is no journal file",
                {"txpool.journal", "txpool.rejournal", "txpool.locals", "txpool.blobpool.datadir"});
    add_ignored(out, ValueKind::toggle, "transactions of all accounts are treated alike",
                {"txpool.nolocals"});
    constexpr std::string_view ONE_CACHE = "one cache, sized by --cache, serves all";
    add_ignored(out, ValueKind::text, ONE_CACHE,
                {"cache.database", "cache.gc", "cache.trie", "cache.trie.journal",
                 "cache.trie.rejournal", "cache.snapshot", "cache.blocklogs", "trie-cache-gens",
                 "bloomfilter.size", "fdlimit", "crypto.kzg"});
    add_ignored(out, ValueKind::toggle, ONE_CACHE, {"cache.preimages", "cache.noprefetch"});
    add_ignored(out, ValueKind::text, "the store has one layout",
                {"db.engine", "state.scheme", "datadir.ancient", "datadir.minfreedisk",
                 "history.transactions", "history.state", "history.logs", "immutabilitythreshold",
                 "txlookuplimit"});
    add_ignored(out, ValueKind::toggle, "the store looks after itself", {"nocompaction"});
}

void add_interfaces(std::vector<Flag>& out) {
    add_ignored(out, ValueKind::text, "use --verbosity; the log is one line an event",
                {"vmodule", "log.vmodule", "backtrace", "log.backtrace", "log.format",
                 "log.maxsize", "log.maxbackups", "log.maxage", "ethstats", "Ethstats.URL"});
    add_ignored(out, ValueKind::toggle, "use --verbosity; the log is one line an event",
                {"debug", "log.debug", "log.json", "log.compress", "log.rotate", "vmdebug"});
    constexpr std::string_view NO_PROFILES =
        "profiling and pushed metrics are not offered; see --metrics";
    add_ignored(out, ValueKind::text, NO_PROFILES,
                {"pprofaddr",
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
    add_ignored(out, ValueKind::text, "metrics are served at /metrics of the HTTP port",
                {"metrics.addr", "metrics.port"});
    add_ignored(out, ValueKind::text,
                "eth_call ends with its gas, not with a time: see --rpc.gascap",
                {"rpc.evmtimeout", "vm.calltimeout"});
    add_ignored(out, ValueKind::text, "JSON-RPC is served on every path of its port",
                {"http.rpcprefix", "ws.rpcprefix"});
    add_ignored(out, ValueKind::text, "not offered",
                {"graphql.addr", "graphql.port", "graphql.corsdomain", "graphql.vhosts", "docroot",
                 "rpc.logquerylimit", "shh.maxmessagesize", "shh.pow", "dashboard.addr",
                 "dashboard.port", "dashboard.host", "dashboard.refresh", "dashboard.assets"});
    add_ignored(out, ValueKind::toggle, "not offered",
                {"graphql", "shh", "shh.restrict-light", "dashboard"});
    add_ignored(out, ValueKind::toggle, "hardware wallets are not used", {"nousb", "usb"});
    add_ignored(out, ValueKind::text, "hardware wallets are not used", {"pcscdpath"});
    add_ignored(out, ValueKind::text,
                "keys are in --keystore, or with the client that signs by itself", {"signer"});
    add_ignored(out, ValueKind::toggle,
                "an unprotected transaction is accepted where the rules of the chain accept it",
                {"rpc.allow-unprotected-txs"});
    add_ignored(out, ValueKind::toggle, "a revert always carries its data", {"revertreason"});
    constexpr std::string_view OF_CONSOLE = "of the console: start the node, then 'otento attach'";
    add_ignored(out, ValueKind::text, OF_CONSOLE, {"jspath", "preload"});
    add_ignored(out, ValueKind::script, OF_CONSOLE, {"exec"});
    constexpr std::string_view NO_CREDENTIALS =
        "a node is asked without a token, and its certificate checked by the system's list";
    add_ignored(out, ValueKind::text, NO_CREDENTIALS,
                {"rpcclitoken", "rpcclitls.cert", "rpcclitls.cacert", "rpcclitls.ciphersuites"});
    add_ignored(out, ValueKind::toggle, NO_CREDENTIALS, {"rpcclitls.insecureskipverify"});
    add_ignored(out, ValueKind::toggle, "of a subcommand of geth that is not here",
                {"iterative", "nostorage", "nocode", "incompletes", "preload.disable"});
}

/// Better to stop than to go on without them.
void add_dangerous(std::vector<Flag>& out) {
    add_refused(out, ValueKind::toggle, "this is a private ledger; give it a genesis file",
                {"mainnet", "testnet", "rinkeby", "ropsten", "goerli", "sepolia", "holesky",
                 "hoodi", "yolov2", "yolov3", "ottoman"});
    add_refused(out, ValueKind::toggle,
                "a chain needs a genesis file; 'otento devnet' makes one with keys and accounts",
                {"dev"});
    add_refused(out, ValueKind::text,
                "the rules of a chain are those of its genesis document on every node: write the "
                "fork's block into it and run 'otento init'",
                {"override.istanbul", "override.berlin", "override.london"});
    add_refused(out, ValueKind::toggle,
                "tenants are not kept apart here, each would see what belongs to the others",
                {"multitenancy"});
    add_refused(out, ValueKind::text,
                "plugins are not loaded, and what they guard or sign would be left to nobody",
                {"plugins"});
    add_refused(out, ValueKind::toggle,
                "a node holds the whole chain here; start it as a member, or as a learner",
                {"qlight.client"});
    add_refused(out, ValueKind::toggle, "a member of a raft cluster runs until it is stopped",
                {"exitwhensynced"});
}

}  // namespace

void add_foreign_flags(std::vector<Flag>& out) {
    add_network(out);
    add_consensus(out);
    add_privacy(out);
    add_storage(out);
    add_interfaces(out);
    add_dangerous(out);
}

}  // namespace otento::config
