#include <fleet/machine/client_access.hpp>

#include <gtest/gtest.h>

namespace otento::machine {
namespace {

TEST(ClientAccess, programs_need_the_token_on_a_listener_that_is_not_on_loopback) {
    for (const char* address : {"0.0.0.0:8500", ":8500", "*:8500", "[::]:8500", "192.0.2.1:8500",
                                "127.example:8500", "127.0.0.1:1,0.0.0.0:2"}) {
        const Fleet fleet{.balancer = address, .operator_token = "remote"};
        EXPECT_TRUE(balancer_requires_token(fleet)) << address;
        EXPECT_TRUE(access_warnings(fleet).empty());
    }
    for (const char* address : {"127.0.0.1:8500", "localhost:8500", "[::1]:8500"}) {
        EXPECT_FALSE(balancer_requires_token({.balancer = address, .operator_token = "remote"}));
        EXPECT_TRUE(balancer_requires_token({.balancer = address, .operator_token = "all"}));
    }
}

TEST(ClientAccess, a_fleet_of_release_ec390ea_keeps_working_with_a_warning) {
    auto fleet = from_json(R"({"version":1,"balancer":"0.0.0.0:8500"})");
    ASSERT_TRUE(fleet);
    EXPECT_FALSE(balancer_requires_token(*fleet));
    ASSERT_EQ(access_warnings(*fleet).size(), 1u);
    EXPECT_NE(access_warnings(*fleet)[0].find("--operator-token remote"), std::string::npos);
    fleet->balancer = "127.0.0.1:8500";
    EXPECT_TRUE(access_warnings(*fleet).empty());
    fleet->flags = {"--http.addr", "0.0.0.0"};
    EXPECT_EQ(access_warnings(*fleet).size(), 1u);
}

}  // namespace
}  // namespace otento::machine
