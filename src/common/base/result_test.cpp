#include <common/base/result.hpp>

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <type_traits>

namespace otento {
namespace {

enum class TestError { first, second };

Result<std::unique_ptr<int>, TestError> make(bool good) {
    if (!good) {
        return Err(TestError::second);
    }
    return std::make_unique<int>(7);
}

Result<int, TestError> twice(bool good) {
    TRY(const auto value, make(good));
    return *value * 2;
}

TEST(Result, try_passes_value_or_error_on) {
    EXPECT_EQ(*twice(true), 14);
    EXPECT_EQ(twice(false).error(), TestError::second);
}

TEST(Result, void_results) {
    const auto check = [](bool good) -> Result<void, TestError> {
        if (!good) {
            return Err(TestError::first);
        }
        return {};
    };
    EXPECT_TRUE(check(true));
    EXPECT_FALSE(check(false));
}

static_assert(std::is_trivially_copy_constructible_v<Result<int, TestError>>);
static_assert(std::is_trivially_move_constructible_v<Result<void, TestError>>);
static_assert(!std::is_copy_constructible_v<Result<std::unique_ptr<int>, TestError>>);

TEST(Result, copies_and_assignments_keep_exactly_one_object_alive) {
    using Shared = Result<std::shared_ptr<int>, std::shared_ptr<char>>;
    const auto value = std::make_shared<int>(1);
    const auto error = std::make_shared<char>('e');
    const auto copies = [&] { return std::pair(value.use_count() - 1, error.use_count() - 1); };
    {
        Shared first = value;
        const Shared second = Err(error);
        Shared third = first;
        EXPECT_EQ(copies(), std::pair(2L, 1L));
        first = second;
        EXPECT_EQ(copies(), std::pair(1L, 2L));
        EXPECT_EQ(first.error(), error);
        first = std::move(third);
        EXPECT_EQ(copies(), std::pair(1L, 1L));
        EXPECT_EQ(*first, value);
    }
    EXPECT_EQ(copies(), std::pair(0L, 0L));
}

TEST(Result, can_be_assigned_itself_or_its_own_error) {
    const std::string text(100, 'x');
    Result<std::string, std::string> result = Err(text);
    const auto& same = result;
    result = same;
    EXPECT_EQ(result.error(), text);
    result = result.error();
    EXPECT_EQ(*result, text);
}

TEST(ResultDeathTest, reading_a_missing_value_is_a_bug) {
    EXPECT_DEATH((void)*twice(false), "broken invariant");
}

}  // namespace
}  // namespace otento
