#include <cluster/etcd/records.hpp>

#include <gtest/gtest.h>

namespace otento::etcd {
namespace {

KeyValue stored(std::initializer_list<uint8_t> head, std::string_view rest) {
    KeyValue out{.key = "/ledger/log/0000000000000102", .value = head};
    append(out.value, bytes_of(rest));
    return out;
}

TEST(EtcdRecords, an_entry_holds_its_payload_or_the_prefix_of_its_parts) {
    const auto complete = decode_entry(stored({1, 0, 0, 0, 0, 0, 0, 0, 7}, "block"));
    ASSERT_TRUE(complete);
    EXPECT_EQ(complete->entry.index, 0x102U);
    EXPECT_EQ(complete->entry.term, 7U);
    EXPECT_EQ(as_text(*complete->entry.payload), "block");
    const auto split = decode_entry(stored({IN_PARTS | 1, 0, 0, 0, 0, 0, 0, 0, 7}, "part/102/ab/"));
    ASSERT_TRUE(split);
    EXPECT_EQ(split->parts, "part/102/ab/");
}

TEST(EtcdRecords, foreign_values_are_rejected) {
    EXPECT_FALSE(decode_entry(stored({0, 0, 0, 0, 0, 0, 0, 0}, "")));
    EXPECT_FALSE(decode_entry(stored({9, 0, 0, 0, 0, 0, 0, 0, 7}, "block")));
    EXPECT_FALSE(decode_entry(stored({IN_PARTS, 0, 0, 0, 0, 0, 0, 0, 7}, "")));
    EXPECT_FALSE(decode_live_member(stored({1, 2, 3}, "")));
    EXPECT_EQ(decode_leader(stored({}, "nobody")), Leader{});
    EXPECT_FALSE(decode_range(jsonrpc::parse(R"({"kvs":[{"key":"?"}]})")->root()));
}

}  // namespace
}  // namespace otento::etcd
