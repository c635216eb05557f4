#include <server/node/component_options.hpp>

#include <gtest/gtest.h>

namespace otento::node {
namespace {

TEST(ComponentOptions, a_skipped_block_must_be_a_hash) {
    config::NodeOptions options;
    options.skipped_blocks = {"0x" + std::string(64, '1')};
    EXPECT_EQ(ledger_options(options, {}, {}).value().skipped_blocks.size(), 1U);
    options.skipped_blocks = {"12"};
    EXPECT_FALSE(ledger_options(options, {}, {}));
}

TEST(ComponentOptions, a_node_announces_its_address_only_with_advertise) {
    config::NodeOptions options;
    EXPECT_EQ(raft_host_options(options, 2, {}).own, consensus::MemberAddress{});
    options.advertise_host = "10.0.0.2";
    EXPECT_EQ(raft_host_options(options, 2, {}).own.host, "10.0.0.2");
}

TEST(ComponentOptions, raft_log_errors_get_a_code_by_cause) {
    using Error = ordering::StartError;
    const auto code = [](Error::Code cause, disk::DiskError::Code disk = disk::DiskError::io) {
        return start_error_of({.code = cause, .disk_code = disk, .text = "text"}).code.name;
    };
    EXPECT_EQ(code(Error::disk), "DISK_FAILED");
    EXPECT_EQ(code(Error::disk, disk::DiskError::locked), "DATADIR_IN_USE");
    EXPECT_EQ(code(Error::damaged), "RAFT_LOG_DAMAGED");
    EXPECT_EQ(code(Error::log_lost), "RAFT_LOG_DAMAGED");
    EXPECT_EQ(code(Error::other_identity), "MEMBER_IDENTITY_INVALID");
}

}  // namespace
}  // namespace otento::node
