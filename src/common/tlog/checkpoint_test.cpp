#include <common/tlog/checkpoint.hpp>

#include <common/base/base64.hpp>
#include <common/tlog/origin.hpp>
#include <common/tlog/testing/signers.hpp>

#include <gtest/gtest.h>

namespace otento::tlog {
namespace {

TEST(Checkpoint, accepts_only_the_canonical_three_lines) {
    const std::string root = to_base64(testing::filled(7)) + '\n';
    const Checkpoint checkpoint{"a.example/log", {TREE_SIZE_MAX, testing::filled(7)}};
    EXPECT_EQ(format_checkpoint(checkpoint), "a.example/log\n9223372036854775807\n" + root);
    EXPECT_EQ(parse_checkpoint(format_checkpoint(checkpoint)).value(), checkpoint);
    for (const char* start : {"", "o\n", "\n1\n", "o o\n1\n", "o\n\n", "o\n01\n", "o\n+1\n",
                              "o\n-1\n", "o\n1 \n", "o\n9223372036854775808\n", "o\n1\nAAAA"}) {
        EXPECT_FALSE(parse_checkpoint(start + root)) << start;
    }
    EXPECT_FALSE(parse_checkpoint("o\n1\n" + root + "extension\n"));
    EXPECT_FALSE(parse_checkpoint("o\n1\n" + to_base64(testing::filled(7))));
}

TEST(Origin, has_one_spelling) {
    const std::string hash(64, 'a');
    const Origin origin{"ledger.example", testing::filled(0xaa), 2};
    EXPECT_EQ(format_origin(origin), "ledger.example/" + hash + "/2");
    EXPECT_EQ(parse_origin(format_origin(origin)), origin);
    for (const std::string& wrong :
         {std::string(), "d/" + hash, "/" + hash + "/0", "d/0x" + hash + "/0", "d/" + hash + "/00",
          "d/" + std::string(64, 'A') + "/0", "d\n1/" + hash + "/0", "d/e/" + hash + "/0"}) {
        EXPECT_FALSE(parse_origin(wrong)) << wrong;
    }
}

TEST(Origin, member_names_belong_to_one_origin) {
    EXPECT_EQ(member_key_name("d/ab/1", 7), "d/ab/1/member/7");
    EXPECT_EQ(member_id("d/ab/1", "d/ab/1/member/7"), 7U);
    EXPECT_FALSE(member_id("d/ab/1", "d/ab/11/member/7"));
    EXPECT_FALSE(member_id("d/ab/1", "d/ab/1/member/"));
}

}  // namespace
}  // namespace otento::tlog
