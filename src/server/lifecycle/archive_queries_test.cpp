#include <server/lifecycle/archive_queries.hpp>

#include <gtest/gtest.h>

namespace otento::lifecycle {
namespace {

using HeadResult = Result<std::optional<uint64_t>, std::string>;

TEST(BootstrapObjection, a_missing_or_empty_archive_allows_a_new_cluster) {
    EXPECT_EQ(bootstrap_objection({}, ""), "");
    EXPECT_EQ(bootstrap_objection([] { return HeadResult(std::nullopt); }, "/a"), "");
}

TEST(BootstrapObjection, an_archive_with_blocks_or_an_error_forbids_a_new_cluster) {
    const std::string exists = bootstrap_objection([] { return HeadResult(uint64_t{7}); }, "/a");
    EXPECT_NE(exists.find("otento restore --from /a"), std::string::npos);
    const auto failing = [] { return HeadResult(Err(std::string("timeout"))); };
    EXPECT_TRUE(bootstrap_objection(failing, "/a").ends_with("timeout"));
}

}  // namespace
}  // namespace otento::lifecycle
