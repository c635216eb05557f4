#include <wallet/money/amount.hpp>

#include <gtest/gtest.h>

namespace otento::money {
namespace {

TEST(Amount, parses_common_notations) {
    const std::pair<const char*, uint64_t> input[] = {
        {"1", 100},
        {"1.5", 150},
        {"1,5", 150},
        {"1.50", 150},
        {" 12.34 ", 1234},
        {"1,234", 123'400},
        {"1,234.5", 123'450},
        {"1.234,50", 123'450},
        {"1 234,50", 123'450},
        {"1'234.50", 123'450},
        {"1,234,567", 123'456'700},
        {"1.234.567", 123'456'700},
        {"１，２３４．５", 123'450},
        {"１０００", 100'000},
        {"\u3000７\u3000", 700},
        {"1\u202f000", 100'000},
        {"+3", 300},
        {".5", 50},
        {"5.", 500},
        {"0.10", 10},
        {"2.5000", 250},
        {"0", 0},
    };
    for (const auto& [text, amount] : input) {
        const auto read = parse_amount(text, 2);
        ASSERT_TRUE(read) << text << ": " << read.error();
        EXPECT_EQ(*read, uint256(amount)) << text;
    }
    EXPECT_EQ(*parse_amount("1,000", 0), uint256(1000));
}

TEST(Amount, rejects_invalid_input_with_a_reason) {
    const std::pair<const char*, const char*> input[] = {
        {"", "an amount is required"},
        {"-5", "an amount cannot be negative"},
        {"−5", "an amount cannot be negative"},
        {"1.000", "\"1.000\" is an ambiguous amount: write it without a thousands separator"},
        {"1.234", "\"1.234\" is an ambiguous amount: write it without a thousands separator"},
        {"0.123", "the amount may have at most 2 decimal places"},
        {"1,23,456", "\"1,23,456\" is not a valid amount"},
        {"1e5", "\"1e5\" is not a valid amount"},
        {"0x10", "\"0x10\" is not a valid amount"},
        {"五", "\"五\" is not a valid amount"},
        {"1 2", "\"1 2\" is not a valid amount"},
        {",", "\",\" is not a valid amount"},
    };
    for (const auto& [text, message] : input) {
        const auto read = parse_amount(text, 2);
        ASSERT_FALSE(read) << text << " gives " << read->to_decimal();
        EXPECT_EQ(read.error(), message);
    }
    EXPECT_EQ(parse_amount("1.5", 0).error(),
              "the amount must be a whole number: this coin has no decimal places");
    EXPECT_FALSE(parse_amount("1,000", 3)) << "a thousand, or one";
    EXPECT_FALSE(parse_amount(std::string(100, '9'), 2));
}

TEST(Amount, is_formatted_with_all_decimals) {
    EXPECT_EQ(format_amount(uint256(123'450), 2), "1234.50");
    EXPECT_EQ(format_amount(uint256(5), 2), "0.05");
    EXPECT_EQ(format_amount(uint256(0), 2), "0.00");
    EXPECT_EQ(format_amount(uint256(7), 0), "7");
}

}  // namespace
}  // namespace otento::money
