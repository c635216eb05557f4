#include <tools/tool_error/error_codes.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <gtest/gtest.h>

namespace otento::tool_error {
namespace {

TEST(ToolErrors, print_the_code_after_the_message) {
    EXPECT_EQ(text_with_code({.code = TOOL_INTERRUPTED, .text = "stopped at block 7"}),
              "stopped at block 7 [TOOL_INTERRUPTED]");
}

TEST(ToolErrors, with_code_keeps_the_value_or_the_message) {
    EXPECT_EQ(*with_code(TOOL_STORAGE_FAILED, Result<int, std::string>(7)), 7);
    const auto failed =
        with_code(TOOL_STORAGE_FAILED, Result<void, std::string>(Err(std::string("disk full"))));
    ASSERT_FALSE(failed.has_value());
    EXPECT_EQ(failed.error().code, TOOL_STORAGE_FAILED);
    EXPECT_EQ(failed.error().text, "disk full");
    EXPECT_FALSE(failed.error().temporary);
}

}  // namespace
}  // namespace otento::tool_error
