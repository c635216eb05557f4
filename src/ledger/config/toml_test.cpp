#include <ledger/config/command_line.hpp>

#include <gtest/gtest.h>

namespace otento::config {
namespace {

std::string toml_error(std::string_view text) {
    CommandLine line;
    const auto applied = apply_toml(line, text);
    return applied ? "none" : applied.error().message;
}

TEST(Toml, keys_are_the_names_of_flags) {
    CommandLine line;
    const auto applied = apply_toml(line, R"(
networkid = 10
raftblocktime = 20
[http]
enabled = true
port = 22000
api = ["eth", "raft"]
[txpool]
accountslots = 3
)");
    ASSERT_TRUE(applied) << applied.error().message;
    EXPECT_EQ(line.options.network_id, 10u);
    EXPECT_EQ(line.options.block_time_ms, 20u);
    EXPECT_TRUE(line.options.http.enabled);
    EXPECT_EQ(line.options.http.port, 22000);
    EXPECT_EQ(line.options.http.modules, (std::vector<std::string>{"eth", "raft"}));
    EXPECT_EQ(line.options.pool.account_slots, 3u);
}

TEST(Toml, reads_what_geth_dumps) {
    CommandLine line;
    const auto applied = apply_toml(line, R"(
[Eth]
NetworkId = 10
SyncMode = "full"
RaftMode = true
DatabaseCache = 768
[Eth.TxPool]
GlobalSlots = 9
[Node]
DataDir = "/d"
HTTPHost = "0.0.0.0"
HTTPPort = 22000
HTTPModules = ["net", "raft"]
[Node.P2P]
MaxPeers = 50
ListenAddr = ":21000"
)");
    ASSERT_TRUE(applied) << applied.error().message;
    EXPECT_EQ(line.options.network_id, 10u);
    EXPECT_EQ(line.options.datadir, "/d");
    EXPECT_TRUE(line.options.http.enabled);
    EXPECT_EQ(line.options.http.host, "0.0.0.0");
    EXPECT_EQ(line.options.http.port, 22000);
    EXPECT_EQ(line.options.pool.global_slots, 9u);
    EXPECT_EQ(line.options.p2p_port, 21000);
    EXPECT_EQ(line.options.listen_host, "0.0.0.0");
    EXPECT_EQ(line.notices.size(), 2u);  // SyncMode and MaxPeers.
    EXPECT_EQ(line.options.cache_mb, 768u);
}

TEST(Toml, reads_what_goquorum_24_dumps) {
    CommandLine line;
    // Lists with quotes within quotes, floats with an exponent and times in nanoseconds are its
    // own.
    const auto applied = apply_toml(line, R"(
[Eth]
RPCTxFeeCap = 2e+00
EVMCallTimeOut = 5000000000
[Eth.TxPool]
Lifetime = 7200000000000
[Eth.Istanbul]
ProposerPolicy = "id = 0\n"
[Node]
RaftLogDir = ""
HTTPCors = ["'*'"]
HTTPVirtualHosts = ["'*'"]
HTTPModules = ["admin", "eth"]
[Node.HTTPTimeouts]
ReadTimeout = 30000000000
[Ethstats]
URL = ""
)");
    ASSERT_TRUE(applied) << applied.error().message;
    EXPECT_EQ(line.options.rpc_tx_fee_cap_wei, uint256{2'000'000'000'000'000'000});
    EXPECT_EQ(line.options.pool.lifetime_s, 7200u);
    EXPECT_EQ(line.options.raft_log_dir, "");
    EXPECT_EQ(line.options.http.origins, std::vector<std::string>{"*"});
    EXPECT_EQ(line.options.http_virtual_hosts, std::vector<std::string>{"*"});
    EXPECT_EQ(line.notices.size(), 2u);  // ProposerPolicy and URL.
    EXPECT_EQ(line.options.rpc_call_timeout_ms, 5000u);
}

TEST(Toml, errors_name_line_or_key) {
    EXPECT_TRUE(toml_error("a = ").starts_with("line 1: "));
    EXPECT_EQ(toml_error("netwrkid = 1"), "unknown key netwrkid; did you mean networkid?");
    EXPECT_EQ(toml_error("rules = \"auto\""), "unknown key rules") << "a flag of 'otento import'";
    EXPECT_EQ(toml_error("port = \"x\""),
              "invalid value \"x\" for port: must be a number from 0 to 65535");
    EXPECT_EQ(toml_error("unlock = [[1]]"),
              "unlock: this setting's list must not contain lists or tables");
    EXPECT_EQ(toml_error("port = 1979-05-27"),
              "port: this setting must be a string, a number, true, false or a list");
    EXPECT_EQ(toml_error("config = \"other.toml\""),
              "config: a settings file cannot include another settings file");
    EXPECT_EQ(toml_error("[Node.P2P]\nListenAddr = \"x\""),
              "invalid value \"x\" for Node.P2P.ListenAddr: the listen address must be HOST:PORT "
              "or :PORT");
}

TEST(Toml, applies_the_cache_sizes_and_client_settings_of_goquorum) {
    CommandLine line;
    const auto applied = apply_toml(line, R"(
[Eth]
DatabaseCache = 512
TrieCleanCache = 154
TrieDirtyCache = 256
SnapshotCache = 102
[Node]
HTTPPathPrefix = "/Node1"
AllowUnprotectedTxs = false
EnableMultitenancy = false
[Node.HTTPTimeouts]
ReadTimeout = 0
WriteTimeout = 90000000000
)");
    ASSERT_TRUE(applied) << applied.error().message;
    EXPECT_EQ(line.notices, std::vector<std::string>{});
    EXPECT_EQ(line.options.cache_mb, 1024u);
    EXPECT_EQ(line.options.http.path_prefix, "/Node1");
    EXPECT_FALSE(line.options.rpc_allow_unprotected);
    EXPECT_EQ(line.options.http_read_timeout_ms, 30'000u);
    EXPECT_EQ(line.options.http_write_timeout_ms, 90'000u);
}

TEST(Toml, rejects_the_keys_of_flags_that_are_unsafe_to_ignore) {
    for (const char* text :
         {"Node.EnableMultitenancy = true", "Eth.OverrideBerlin = 100",
          "Eth.QuorumLightClient.Use = true", "Node.Plugins.Providers.security.Name = \"x\""}) {
        EXPECT_NE(toml_error(text).find(" is not supported: "), std::string::npos) << text;
    }
}

}  // namespace
}  // namespace otento::config
