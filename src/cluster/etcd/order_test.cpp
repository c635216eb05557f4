#include <cluster/etcd/order.hpp>

#include <gtest/gtest.h>

namespace otento::etcd {
namespace {

TEST(Order, names_servers_and_a_key) {
    const auto order = parse_order("etcd://10.0.0.1:2379,etcd-2:2379/company/ledger/");
    ASSERT_TRUE(order) << order.error();
    EXPECT_EQ(order->access.endpoints,
              (std::vector<std::string>{"http://10.0.0.1:2379", "http://etcd-2:2379"}));
    EXPECT_EQ(order->prefix, "/company/ledger");
    EXPECT_EQ(parse_order("etcds://[::1]:2379/x")->access.endpoints[0], "https://[::1]:2379");
}

TEST(Order, rejects_invalid_urls) {
    for (const char* const text : {"", "raft", "http://a:1/x", "etcd://", "etcd://a:1",
                                   "etcd://a:1/", "etcd://a/x", "etcd://a:/x", "etcd://:1/x",
                                   "etcd://a:1,/x", "etcd://user:secret@a:1/x", "etcd://a:b/x"}) {
        EXPECT_FALSE(parse_order(text)) << text;
    }
}

}  // namespace
}  // namespace otento::etcd
