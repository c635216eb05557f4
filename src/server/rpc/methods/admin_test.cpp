// Tests the admin_* methods and the errors of unsupported methods.
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using testing::member;

class AdminTest : public testing::RpcTest {
  protected:
    AdminTest() {
        restart({.modules = {"admin", "miner", "debug", "personal"}});
        backend.info = {.self = {.raft_id = 2,
                                 .node_id = OWN,
                                 .p2p_port = 30302,
                                 .raft_port = 50402,
                                 .hostname = "10.0.0.2",
                                 .role = "verifier"},
                        .listen_host = "::",
                        .listen_port = 30302,
                        .datadir = "/data"};
        backend.cluster = {backend.info.self,
                           {.raft_id = 3,
                            .node_id = PEER,
                            .p2p_port = 30303,
                            .raft_port = 50403,
                            .hostname = "node3",
                            .role = "minter"}};
    }
    static std::string url(const std::string& id) {
        return "[\"enode://" + id + "@127.0.0.1:30303?discport=0\"]";
    }

    const std::string OWN = std::string(128, 'a');
    const std::string PEER = std::string(128, 'b');
};

TEST_F(AdminTest, node_info_has_geths_members) {
    const std::string info = call("admin_nodeInfo");
    EXPECT_EQ(member(info, "enode"),
              "\"enode://" + OWN + "@10.0.0.2:30302?discport=0&raftport=50402\"");
    EXPECT_EQ(member(info, "id").size(), 66u) << "a hash without prefix";
    EXPECT_EQ(member(info, "name"), "\"Otento/test\"");
    EXPECT_EQ(member(info, "ip"), "\"10.0.0.2\"");
    EXPECT_EQ(member(info, "listenAddr"), "\"[::]:30302\"");
    EXPECT_EQ(member(info, "ports"), R"({"discovery":0,"listener":30302})");
    const std::string eth = member(member(info, "protocols"), "eth");
    EXPECT_EQ(member(eth, "network"), "10");
    EXPECT_EQ(member(eth, "genesis"), member(eth, "head"));
    EXPECT_EQ(member(member(eth, "config"), "chainId"), "7");
    EXPECT_EQ(member(member(eth, "config"), "londonBlock"), "0");
    EXPECT_EQ(call("admin_datadir"), "\"/data\"");
}

TEST_F(AdminTest, peers_are_the_members_it_is_connected_to) {
    EXPECT_EQ(call("admin_peers"), "[]");
    backend.connected = {
        {.member = backend.cluster[1], .remote = "10.0.0.3:41000", .inbound = true}};
    const std::string peers = call("admin_peers");
    const std::string peer = peers.substr(1, peers.size() - 2);
    EXPECT_EQ(member(peer, "enode"),
              "\"enode://" + PEER + "@node3:30303?discport=0&raftport=50403\"");
    EXPECT_EQ(member(peer, "network"),
              R"({"localAddress":"10.0.0.2:30302","remoteAddress":"10.0.0.3:41000",)"
              R"("inbound":true,"trusted":true,"static":true})");
    for (const char* key : {"id", "name", "caps", "protocols"}) {
        EXPECT_NE(member(peer, key), "absent") << key;
    }
}

TEST_F(AdminTest, connections_follow_the_membership) {
    const std::string stranger(128, 'c');
    for (const char* method : {"admin_addPeer", "admin_addTrustedPeer"}) {
        EXPECT_EQ(call(method, url(PEER)), "true");
        EXPECT_EQ(call(method, url(stranger)), "false");
    }
    for (const char* method : {"admin_removePeer", "admin_removeTrustedPeer"}) {
        EXPECT_EQ(call(method, url(PEER)), "false");
        EXPECT_EQ(call(method, url(stranger)), "true");
    }
    EXPECT_TRUE(call("admin_addPeer", "[\"x\"]").starts_with("error -32000 invalid enode: "));
    EXPECT_TRUE(backend.membership_calls.empty());
}

TEST_F(AdminTest, unsupported_methods_name_an_alternative) {
    EXPECT_EQ(call("miner_stop"),
              "error -32004 not supported: the elected leader creates the blocks; use "
              "otento_transferLeadership to change the leader");
    EXPECT_EQ(
        call("debug_setHead", R"(["0x1"])"),
        "error -32004 not supported: committed blocks are final, so the chain cannot be rewound");
    EXPECT_TRUE(call("admin_exportChain", R"(["/tmp/x"])").starts_with("error -32004 "));
    EXPECT_EQ(last_error_code, "METHOD_NOT_SUPPORTED");
    EXPECT_TRUE(call("personal_openWallet", R"(["ledger://"])").starts_with("error -32004 "));
    EXPECT_EQ(call("miner_getHashrate"), "\"0x0\"");
}

}  // namespace
}  // namespace otento::rpc
