#include <cluster/consensus/member.hpp>

#include <gtest/gtest.h>

namespace otento::consensus {
namespace {

MemberAddress example() {
    MemberAddress member{.raft_id = 3,
                         .node_key = {},
                         .host = "node3.example.com",
                         .p2p_port = 30303,
                         .raft_port = 50400};
    member.node_key.bytes.fill(0x42);
    return member;
}

TEST(Member, round_trip) {
    const auto decoded = decode_member(encode_member(example()));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(*decoded, example());
}

TEST(Member, reads_the_old_form_with_an_ip) {
    const Bytes old_form = rlp::Writer()
                               .begin_list()
                               .uint(uint64_t{3})
                               .string(example().node_key)
                               .string(Bytes{10, 0, 0, 7})
                               .uint(uint64_t{30303})
                               .uint(uint64_t{50400})
                               .end_list()
                               .take();
    const auto decoded = decode_member(old_form);
    ASSERT_TRUE(decoded);
    EXPECT_EQ(decoded->host, "10.0.0.7");
}

TEST(Member, host_is_a_name_or_an_address_and_no_other_text) {
    for (const char* host :
         {"node3.example.com", "node_3", "10.0.0.7", "fd00::7", "fe80::1%eth0"}) {
        EXPECT_TRUE(is_host(host)) << host;
    }
    for (const std::string& host :
         {std::string(), std::string("n3\x1b[31m"), std::string("n3\n2026 error [ledger] forged"),
          std::string("n 3"), std::string("<b>"), std::string("n\0", 2), std::string("n\u202e"),
          std::string(256, 'n')}) {
        EXPECT_FALSE(is_host(host)) << host;
    }
}

TEST(Member, records_of_the_log_are_read_whatever_host_they_name) {
    MemberAddress odd = example();
    odd.host = "n3\x1b[31m\n";
    const auto decoded = decode_member(encode_member(odd));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(decoded->node_key, odd.node_key);
}

TEST(Member, refuses_every_truncation) {
    const Bytes good = encode_member(example());
    for (size_t n = 0; n < good.size(); ++n) {
        EXPECT_FALSE(decode_member(BytesView(good).first(n))) << n;
    }
}

}  // namespace
}  // namespace otento::consensus
