#include <cluster/sync/known_logs.hpp>
#include <common/disk/testing/temporary_directory.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::sync {
namespace {

TEST(KnownLogs, a_member_with_another_log_is_not_admitted) {
    const disk::testing::TemporaryDirectory directory;
    const std::string path = directory.path() + "/known_logs";
    {
        auto known = KnownLogs::open(path).value();
        EXPECT_TRUE(known.admit(2, 77));
        EXPECT_TRUE(known.admit(2, 77));
        EXPECT_FALSE(known.admit(2, 78));
        EXPECT_TRUE(known.admit(3, 78));
    }
    auto again = KnownLogs::open(path).value();
    EXPECT_FALSE(again.admit(2, 78)) << "across restarts, too";
    EXPECT_TRUE(again.admit(2, 77));
}

TEST(KnownLogs, a_log_keeps_its_instance_id_and_a_new_log_gets_another) {
    const disk::testing::TemporaryDirectory directory;
    const uint64_t instance_id = load_or_create_log_instance_id(directory.path()).value();
    EXPECT_EQ(load_or_create_log_instance_id(directory.path()).value(), instance_id);
    std::filesystem::remove(directory.path() + "/birth");
    EXPECT_NE(load_or_create_log_instance_id(directory.path()).value(), instance_id);
}

}  // namespace
}  // namespace otento::sync
