#include <wallet/money/csv.hpp>

#include <gtest/gtest.h>

namespace otento::money {
namespace {

TEST(Csv, escapes_formulas) {
    EXPECT_EQ(write_csv({{"=1+1", "@x", "-5", "a\"b", "x,y", "12.50"}}),
              "\xef\xbb\xbf'=1+1,'@x,'-5,\"a\"\"b\",\"x,y\",12.50\r\n");
}

}  // namespace
}  // namespace otento::money
