#include <common/base/backoff.hpp>

#include <gtest/gtest.h>

namespace otento {
namespace {

TEST(Backoff, doubles_within_its_bounds) {
    constexpr Backoff BACKOFF{.first_ms = 100, .max_ms = 2'000};
    Random random(1);
    uint64_t delays = 0;
    for (const uint64_t limit_ms : {100u, 200u, 400u, 800u, 1600u, 2000u, 2000u}) {
        EXPECT_EQ(BACKOFF.delay_ms(delays), limit_ms);
        const uint64_t wait_ms = BACKOFF.jittered_ms(delays++, random);
        EXPECT_GE(wait_ms, limit_ms / 2);
        EXPECT_LE(wait_ms, limit_ms);
    }
    EXPECT_EQ(BACKOFF.delay_ms(62), 2'000u) << "the shift would overflow";
    EXPECT_EQ(BACKOFF.delay_ms(UINT64_MAX), 2'000u);
}

}  // namespace
}  // namespace otento
