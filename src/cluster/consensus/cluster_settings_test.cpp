#include <cluster/consensus/cluster_settings.hpp>

#include <cluster/raft/configuration.hpp>

#include <gtest/gtest.h>

#include <numeric>

namespace otento::consensus {
namespace {

TEST(ClusterSettings, keep_the_encoding_of_earlier_releases_without_evictions) {
    const autopilot::Settings chosen{.voters_max = 7};
    EXPECT_EQ(encode_cluster_settings({}), Bytes{});
    EXPECT_EQ(encode_cluster_settings({.autopilot = chosen}), autopilot::encode_settings(chosen));
    EXPECT_EQ(decode_cluster_settings({}), ClusterSettings{});
    EXPECT_EQ(decode_cluster_settings(autopilot::encode_settings(chosen)).autopilot, chosen);
}

TEST(ClusterSettings, with_evictions_are_still_readable_as_autopilot_settings) {
    for (const auto& chosen : {std::optional<autopilot::Settings>(),
                               std::optional(autopilot::Settings{.voters_max = 7})}) {
        const ClusterSettings settings{.autopilot = chosen, .evicted_ids = {3, 1}};
        const Bytes encoded = encode_cluster_settings(settings);
        EXPECT_EQ(decode_cluster_settings(encoded), settings);
        EXPECT_EQ(*autopilot::decode_settings(encoded), chosen.value_or(autopilot::Settings{}));
    }
}

TEST(ClusterSettings, forget_the_oldest_evictions_to_stay_within_the_size_limit) {
    ClusterSettings settings{.evicted_ids = std::vector<uint64_t>(4'000)};
    std::iota(settings.evicted_ids.begin(), settings.evicted_ids.end(), 1);
    const Bytes encoded = encode_cluster_settings(settings);
    EXPECT_LE(encoded.size(), raft::SETTINGS_BYTES_MAX);
    const std::vector<uint64_t> kept = decode_cluster_settings(encoded).evicted_ids;
    ASSERT_EQ(kept.size(), EVICTED_IDS_MAX);
    EXPECT_EQ(kept.back(), 4'000U);
}

}  // namespace
}  // namespace otento::consensus
