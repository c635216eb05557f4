// A flag from the --help of GoQuorum 24.4 (based on geth 1.10.3), with a typical value from a start
// script.
#include <ledger/config/flags.hpp>

#include <common/cli/parser.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

namespace otento::config {
namespace {

struct Example {
    std::string_view name;
    std::string_view value = {};  ///< Empty for a boolean flag.
};

constexpr Example GOQUORUM[] = {
    // Ethereum
    {"config", ""},
    {"datadir", "/data"},
    {"datadir.ancient", "/data/ancient"},
    {"datadir.minfreedisk", "512"},
    {"keystore", "/data/keystore"},
    {"nousb"},
    {"usb"},
    {"pcscdpath", "/run/pcscd/pcscd.comm"},
    {"networkid", "1337"},
    {"syncmode", "full"},
    {"gcmode", "archive"},
    {"snapshot"},
    {"txlookuplimit", "0"},
    {"ethstats", "node1:secret@stats:3000"},
    {"identity", "node1"},
    {"lightkdf"},
    {"whitelist", "100=0x00"},
    {"authorizationlist", "100=0x00"},
    {"bloomfilter.size", "2048"},
    // Light clients
    {"light.serve", "0"},
    {"light.ingress", "0"},
    {"light.egress", "0"},
    {"light.maxpeers", "100"},
    {"light.nopruning"},
    {"light.nosyncserve"},
    {"ulc.servers", "enode://00"},
    {"ulc.fraction", "75"},
    {"ulc.onlyannounce"},
    // Proof of work and development
    {"dev.period", "0"},
    {"ethash.cachedir", "ethash"},
    {"ethash.cachesinmem", "2"},
    {"ethash.cachesondisk", "3"},
    {"ethash.cacheslockmmap"},
    {"ethash.dagdir", "/root/.ethash"},
    {"ethash.dagsinmem", "1"},
    {"ethash.dagsondisk", "2"},
    {"ethash.dagslockmmap"},
    // Pool
    {"txpool.locals", "0xed9d02e382b34818e88b88a309c7fe71e65f419d"},
    {"txpool.nolocals"},
    {"txpool.journal", "transactions.rlp"},
    {"txpool.rejournal", "1h0m0s"},
    {"txpool.pricelimit", "1"},
    {"txpool.pricebump", "10"},
    {"txpool.accountslots", "16"},
    {"txpool.globalslots", "4096"},
    {"txpool.accountqueue", "64"},
    {"txpool.globalqueue", "1024"},
    {"txpool.lifetime", "3h0m0s"},
    // Cache
    {"cache", "1024"},
    {"cache.database", "50"},
    {"cache.trie", "15"},
    {"cache.trie.journal", "triecache"},
    {"cache.trie.rejournal", "1h0m0s"},
    {"cache.gc", "25"},
    {"cache.snapshot", "10"},
    {"cache.noprefetch"},
    {"cache.preimages"},
    {"private.cache.trie.journal", "privatetriecache"},
    // Accounts
    {"unlock", "0"},
    {"password", "passwords.txt"},
    {"signer", "http://localhost:8550"},
    {"allow-insecure-unlock"},
    // API and console
    {"ipcdisable"},
    {"ipcpath", "geth.ipc"},
    {"http"},
    {"http.addr", "0.0.0.0"},
    {"http.port", "8545"},
    {"http.api", "admin,db,eth,debug,miner,net,shh,txpool,personal,web3,quorum,raft"},
    {"http.rpcprefix", "/"},
    {"http.corsdomain", "*"},
    {"http.vhosts", "*"},
    {"ws"},
    {"ws.addr", "0.0.0.0"},
    {"ws.port", "8546"},
    {"ws.api", "eth,net"},
    {"ws.rpcprefix", "/"},
    {"ws.origins", "*"},
    {"graphql"},
    {"graphql.corsdomain", "*"},
    {"graphql.vhosts", "*"},
    {"rpc"},
    {"rpcaddr", "0.0.0.0"},
    {"rpcport", "22000"},
    {"rpcapi", "eth,raft"},
    {"rpccorsdomain", "*"},
    {"rpcvhosts", "*"},
    {"rpc.gascap", "25000000"},
    {"rpc.txfeecap", "1"},
    {"rpc.allow-unprotected-txs"},
    {"jspath", "."},
    {"exec", "eth.blockNumber"},
    {"preload", "a.js"},
    {"rpcclitoken", "bearer abc"},
    {"rpcclitls.insecureskipverify"},
    {"rpcclitls.cert", "cert.pem"},
    {"rpcclitls.cacert", "ca.pem"},
    {"rpcclitls.ciphersuites", "TLS_AES_128_GCM_SHA256"},
    // Network
    {"bootnodes", "enode://00@10.0.0.1:30303"},
    {"discovery.dns", "enrtree://x"},
    {"port", "30303"},
    {"maxpeers", "50"},
    {"maxpendpeers", "0"},
    {"nat", "extip:10.0.0.1"},
    {"nodiscover"},
    {"v5disc"},
    {"netrestrict", "10.0.0.0/8"},
    {"nodekey", "nodekey"},
    {"nodekeyhex", "4b0c9b9d685db17ac9f295cb12f9d7d2369f5bf524b3ce52ce424031cafda1ae"},
    // Miner, gas price, machine
    {"mine"},
    {"miner.threads", "1"},
    {"miner.notify", "http://localhost"},
    {"miner.notify.full"},
    {"miner.gasprice", "0"},
    {"miner.gastarget", "700000000"},
    {"miner.gaslimit", "800000000"},
    {"miner.etherbase", "0xed9d02e382b34818e88b88a309c7fe71e65f419d"},
    {"miner.extradata", "node1"},
    {"miner.recommit", "3s"},
    {"miner.noverify"},
    {"gpo.blocks", "20"},
    {"gpo.percentile", "60"},
    {"gpo.maxprice", "500000000000"},
    {"vmdebug"},
    {"vm.evm", "evm.so"},
    {"vm.ewasm", "hera.so"},
    {"vm.calltimeout", "5"},
    // Log and metrics
    {"fakepow"},
    {"nocompaction"},
    {"verbosity", "3"},
    {"vmodule", "eth/*=5"},
    {"log.json"},
    {"log.backtrace", "block.go:271"},
    {"log.debug"},
    {"debug"},
    {"backtrace", "block.go:271"},
    {"pprof"},
    {"pprof.addr", "127.0.0.1"},
    {"pprof.port", "6060"},
    {"pprof.memprofilerate", "524288"},
    {"pprof.blockprofilerate", "0"},
    {"pprof.cpuprofile", "cpu.out"},
    {"pprofaddr", "127.0.0.1"},
    {"pprofport", "6060"},
    {"memprofilerate", "524288"},
    {"blockprofilerate", "0"},
    {"cpuprofile", "cpu.out"},
    {"trace", "trace.out"},
    {"metrics"},
    {"metrics.expensive"},
    {"metrics.addr", "127.0.0.1"},
    {"metrics.port", "6060"},
    {"metrics.influxdb"},
    {"metrics.influxdb.endpoint", "http://localhost:8086"},
    {"metrics.influxdb.database", "geth"},
    {"metrics.influxdb.username", "test"},
    {"metrics.influxdb.password", "test"},
    {"metrics.influxdb.tags", "host=localhost"},
    {"catalyst"},
    // Quorum
    {"immutabilitythreshold", "3162240"},
    {"permissioned"},
    {"plugins.skipverify"},
    {"plugins.localverify"},
    {"plugins.publickey", "file:///opt/geth/pubkey.pgp.asc"},
    {"plugins.account.config", "{}"},
    {"allowedfutureblocktime", "1"},
    {"revertreason"},
    {"privatetriecache.enable"},
    {"privacymarker.enable"},
    {"ptm.socket", "qdata/c1/tm.ipc"},
    {"ptm.url", "http://127.0.0.1:9101"},
    {"ptm.timeout", "5"},
    {"ptm.dialtimeout", "1"},
    {"ptm.http.idletimeout", "10"},
    {"ptm.http.writebuffersize", "4096"},
    {"ptm.http.readbuffersize", "4096"},
    {"ptm.tls.mode", "off"},
    {"ptm.tls.rootca", "ca.pem"},
    {"ptm.tls.clientcert", "cert.pem"},
    {"ptm.tls.clientkey", "key.pem"},
    {"ptm.tls.insecureskipverify"},
    {"qlight.server"},
    {"qlight.server.p2p.port", "30305"},
    {"qlight.server.p2p.maxpeers", "10"},
    {"qlight.server.p2p.netrestrict", "10.0.0.0/8"},
    {"qlight.server.p2p.permissioning"},
    {"qlight.server.p2p.permissioning.prefix", "qlight"},
    {"qlight.client.psi", "private"},
    {"qlight.client.token.enabled"},
    {"qlight.client.token.value", "bearer abc"},
    {"qlight.client.token.management", "none"},
    {"qlight.client.rpc.tls"},
    {"qlight.client.rpc.tls.insecureskipverify"},
    {"qlight.client.rpc.tls.cacert", "ca.pem"},
    {"qlight.client.rpc.tls.cert", "cert.pem"},
    {"qlight.client.rpc.tls.key", "key.pem"},
    {"qlight.client.serverNode", "0xc35c3"},
    {"qlight.client.serverNodeRPC", "http://127.0.0.1:8888"},
    {"qlight.tls"},
    {"qlight.tls.cert", "cert.pem"},
    {"qlight.tls.key", "key.pem"},
    {"qlight.tls.cacerts", "ca.pem"},
    {"qlight.tls.clientauth", "0"},
    {"qlight.tls.ciphersuites", "A,B"},
    {"raft"},
    {"raftblocktime", "50"},
    {"raftjoinexisting", "4"},
    {"raftport", "50400"},
    {"raftdnsenable"},
    {"raftlogdir", "/data"},
    {"emitcheckpoints"},
    {"istanbul.requesttimeout", "10000"},
    {"istanbul.blockperiod", "1"},
};

/// Flags that must be rejected because ignoring them would be unsafe.
constexpr Example REJECTED[] = {
    {"mainnet"},
    {"ropsten"},
    {"rinkeby"},
    {"goerli"},
    {"yolov3"},
    {"dev"},
    {"override.berlin", "100"},
    {"override.istanbul", "100"},
    {"multitenancy"},
    {"plugins", "file:///opt/geth/plugins.json"},
    {"qlight.client"},
    {"exitwhensynced"},
};

Result<CommandLine, Error> parse_example(const Example& example) {
    std::vector<std::string> words{"--" + std::string(example.name)};
    if (!example.value.empty()) {
        words.emplace_back(example.value);
    }
    return parse_command_line(words);
}

TEST(ForeignFlags, every_flag_of_goquorum_is_served_or_says_what_it_means_here) {
    CommandLine defaults;
    const std::vector<cli::Flag> flags = flags_into(defaults);
    for (const Example& example : GOQUORUM) {
        const cli::Flag* const flag = cli::find_flag(flags, example.name, *find_subcommand(""));
        ASSERT_NE(flag, nullptr) << example.name;
        if (example.name == "config") {
            continue;  // This flag needs an existing file.
        }
        const auto line = parse_example(example);
        ASSERT_TRUE(line) << example.name << ": " << line.error().message;
        EXPECT_TRUE(line->positional.empty()) << example.name << " takes no value";
        // Each flag is either listed in the help or prints a notice.
        EXPECT_EQ(line->notices.size(), flag->help.empty() ? 1u : 0u) << example.name;
    }
}

TEST(ForeignFlags, flags_that_are_unsafe_to_ignore_are_rejected_with_the_reason) {
    for (const Example& example : REJECTED) {
        const auto line = parse_example(example);
        ASSERT_FALSE(line) << example.name;
        EXPECT_TRUE(
            line.error().message.starts_with(fmt::format("--{} is not supported: ", example.name)))
            << line.error().message;
    }
    EXPECT_TRUE(parse_command_line(std::vector<std::string>{"--multitenancy=false"}));
}

/// Returns true if one of several sample values makes the flag `name` change the node's options.
bool changes_options(std::string_view name) {
    for (const char* value :
         {"true", "false", "7", "70", "0", "7000000000", "/x", "remote", "a:7"}) {
        CommandLine line;
        const std::vector<cli::Flag> flags = flags_into(line);
        const cli::Flag* const flag = cli::find_flag(flags, name, *find_subcommand(""));
        if (cli::apply_flag(*flag, name, value, line.notices) && settle_raft_times(line) &&
            (line.options != NodeOptions{} || !line.notices.empty())) {
            return true;
        }
    }
    return false;
}

// The test lint.settings checks that the node reads every field of NodeOptions.
TEST(ForeignFlags, every_flag_and_key_of_the_node_is_applied_reported_or_rejected) {
    CommandLine defaults;
    for (const cli::Flag& flag : flags_into(defaults)) {
        if (!flag.commands.empty() || flag.is_file || flag.names[0] == "raft") {
            continue;  // --raft has one valid value, which is its default.
        }
        for (const std::string_view name : flag.names) {
            const bool reported = !flag.notice.empty() || !flag.rejection.empty();
            EXPECT_TRUE(reported || (flag.value.store && changes_options(name))) << name;
        }
    }
}

}  // namespace
}  // namespace otento::config
