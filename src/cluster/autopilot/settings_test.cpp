#include <cluster/autopilot/settings.hpp>

#include <gtest/gtest.h>

namespace otento::autopilot {
namespace {

TEST(AutopilotSettings, round_trip_and_empty_input_gives_the_defaults) {
    const Settings chosen{.enabled = false,
                          .voters_min = 1,
                          .voters_max = 7,
                          .stable_ms = 500,
                          .forget_after_ms = 3'600'000};
    const Bytes written = encode_settings(chosen);
    EXPECT_EQ(decode_settings(written).value(), chosen);
    EXPECT_EQ(decode_settings({}).value(), Settings{});
    for (size_t size = 1; size < written.size(); ++size) {
        EXPECT_FALSE(decode_settings(BytesView(written).first(size)));
    }
}

TEST(AutopilotSettings, invalid_values_are_explained) {
    EXPECT_EQ(problem_of({}), "");
    EXPECT_EQ(problem_of({.voters_min = 0}), "the minimum number of voters must be at least 1");
    EXPECT_EQ(problem_of({.voters_min = 5, .voters_max = 3}),
              "the minimum number of voters (5) must not exceed the maximum (3)");
    EXPECT_NE(problem_of({.forget_after_ms = 1'000}).find("use at least 60 s"), std::string::npos);
    EXPECT_EQ(problem_of({.forget_after_ms = 60'000}), "");
}

}  // namespace
}  // namespace otento::autopilot
