#include <common/cli/flag_values.hpp>

#include <gtest/gtest.h>

namespace otento::cli {
namespace {

TEST(FlagValues, ether_has_up_to_18_decimals) {
    EXPECT_EQ(parse_ether("1"), uint256{1'000'000'000'000'000'000});
    EXPECT_EQ(parse_ether("0"), uint256{0});
    EXPECT_EQ(parse_ether("0.25"), uint256{250'000'000'000'000'000});
    EXPECT_EQ(parse_ether("2.000000000000000001"), uint256{2'000'000'000'000'000'001});
    for (const char* text : {"", ".", ".5", "1.", "1.0000000000000000001", "-1", "1e3", "0x1",
                             "1.2.3", "99999999999999999999"}) {
        EXPECT_FALSE(parse_ether(text)) << text;
    }
}

TEST(FlagValues, go_durations) {
    EXPECT_EQ(parse_duration_ms("3h0m0s"), 10'800'000u);
    EXPECT_EQ(parse_duration_ms("1.5s"), 1500u);
    EXPECT_EQ(parse_duration_ms("250ms"), 250u);
    EXPECT_EQ(parse_duration_ms("0"), 0u);
    for (const char* text : {"", "5", "s", "-1s", "1.2.3s", "1y", "99999999999999999999h"}) {
        EXPECT_FALSE(parse_duration_ms(text)) << text;
    }
}

TEST(FlagValues, numbers_have_the_range_of_their_variable) {
    uint16_t port = 0;
    EXPECT_FALSE(assign(port, "65535"));
    EXPECT_EQ(port, 65535);
    EXPECT_FALSE(assign(port, "0x10"));
    EXPECT_EQ(port, 16);
    for (const char* text : {"65536", "-1", "", "8545x", "1.5"}) {
        EXPECT_EQ(assign(port, text), "must be a number from 0 to 65535") << text;
    }
    EXPECT_EQ(port, 16) << "what is refused changes nothing";
}

TEST(FlagValues, fractions_must_be_finite_and_not_negative) {
    double value = 0;
    EXPECT_FALSE(assign(value, "0.125"));
    EXPECT_EQ(value, 0.125);
    EXPECT_FALSE(assign(value, "1e-2"));
    EXPECT_EQ(value, 0.01);
    for (const char* text : {"", "-1", "inf", "nan", "1.5s", "1,5"}) {
        EXPECT_EQ(assign(value, text), "must be a number of 0 or more") << text;
    }
}

TEST(FlagValues, lists_of_numbers) {
    std::vector<uint64_t> ids;
    EXPECT_FALSE(assign(ids, "3, 5"));
    EXPECT_EQ(ids, (std::vector<uint64_t>{3, 5}));
    EXPECT_EQ(assign(ids, "3,x"), "must be a number from 0 to 18446744073709551615");
}

TEST(FlagValues, sizes_with_a_unit) {
    EXPECT_EQ(parse_size("2gb"), uint64_t{2} << 30);
    EXPECT_EQ(parse_size("512k"), 512u << 10);
    EXPECT_EQ(parse_size("64mib"), 64u << 20);
    EXPECT_EQ(parse_size("7b"), 7u);
    for (const char* text :
         {"", "5", "gb", "5x", "5ib", "1.5gb", "99999999999999999999gb", "18446744073709551615k"}) {
        EXPECT_FALSE(parse_size(text)) << text;
    }
}

}  // namespace
}  // namespace otento::cli
