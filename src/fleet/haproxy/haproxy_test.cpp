#include <fleet/haproxy/haproxy.hpp>

#include <gtest/gtest.h>

namespace otento::haproxy {
namespace {

using State = reconcile::Target::State;

TEST(Haproxy, reads_its_table_by_the_names_of_columns) {
    const auto servers = read_stat(
        "# pxname,svname,qcur,scur,status,lastchg,\n"
        "nodes,127.0.0.1:8545,0,2,UP,7,\n"
        "nodes,127.0.0.1:8547,0,0,DRAIN (agent),61,\n"
        "nodes,127.0.0.1:8549,0,0,DOWN 1/2,0,\n"
        "nodes,127.0.0.1:8551,0,0,UP 1/2,0,\n"
        "\n");
    ASSERT_TRUE(servers) << servers.error();
    ASSERT_EQ(servers->size(), 4u);
    EXPECT_EQ(servers->at(0).address, "127.0.0.1:8545");
    EXPECT_EQ(servers->at(0).sessions, 2u);
    EXPECT_EQ(servers->at(0).unchanged_s, 7u);
    const State states[] = {State::serving, State::leaving, State::starting, State::serving};
    for (size_t i = 0; i < 4; ++i) {
        EXPECT_EQ(servers->at(i).state, states[i]) << i;
    }
}

TEST(Haproxy, rejects_an_unknown_table_format) {
    EXPECT_FALSE(read_stat(""));
    EXPECT_FALSE(read_stat("Unknown command."));
    EXPECT_EQ(read_stat("# svname,status,scur\n").error(),
              "HAProxy's 'show stat' output has no column lastchg");
}

TEST(Haproxy, names_the_socket_that_it_cannot_reach) {
    Haproxy nobody("/nonexistent/haproxy.sock", 60);
    EXPECT_EQ(nobody.targets().error(), "HAProxy does not respond at /nonexistent/haproxy.sock");
    EXPECT_FALSE(nobody.add("127.0.0.1:1"));
}

}  // namespace
}  // namespace otento::haproxy
