// Tests the parts of a cutover that work on the data directory alone.
#include <common/base/hex.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/config/command_line.hpp>
#include <tools/follow/cutover.hpp>
#include <tools/follow/cutover_files.hpp>

#include <gtest/gtest.h>

#include <fcntl.h>
#include <unistd.h>
#include <filesystem>
#include <fstream>

namespace otento::follow {
namespace {

class CutoverTest : public ::testing::Test {
  protected:
    CutoverTest() { std::filesystem::create_directories(root + "/geth/chaindata"); }

    /// Locks the chain until the returned descriptor is closed. Unlike RocksDB's own lock, an open
    /// file description lock is also visible within the same process.
    int lock_chain() const {
        const int descriptor =
            ::open((root + "/geth/chaindata/LOCK").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
        struct flock lock{};
        lock.l_type = F_WRLCK;
        EXPECT_EQ(::fcntl(descriptor, F_OFD_SETLK, &lock), 0);
        return descriptor;
    }
    static Result<void, std::string> fail_to_open() { return Err(std::string("cannot open")); }

    const chain::testing::TempFolder folder;
    const std::string root = folder.path("data");
};

TEST_F(CutoverTest, asks_the_lock_holder_to_exit_and_then_opens_the_chain) {
    const int descriptor = lock_chain();
    std::optional<CutoverRequest> seen;
    const auto exit_follower = [&](uint32_t) {
        seen = read_cutover_request(root);
        ::close(descriptor);
        return seen.has_value();
    };
    const auto opened = take_over_chain(
        root, {.request = {.height = 7}, .timeout_ms = 1'000, .pause = exit_follower},
        [&seen] { return seen ? Result<void, std::string>() : fail_to_open(); });
    ASSERT_TRUE(opened.has_value()) << opened.error();
    EXPECT_EQ(seen->height, 7);
    EXPECT_FALSE(read_cutover_request(root).has_value());
}

TEST_F(CutoverTest, waits_only_for_a_locked_chain_and_only_until_the_timeout) {
    uint32_t waited_ms = 0;
    const TakeOverOptions options{.timeout_ms = 1'000, .pause = [&waited_ms](uint32_t ms) {
                                      waited_ms += ms;
                                      return true;
                                  }};
    EXPECT_EQ(take_over_chain(root, options, fail_to_open).error(), "cannot open");
    EXPECT_EQ(waited_ms, 0);
    const int descriptor = lock_chain();
    EXPECT_EQ(take_over_chain(root, options, fail_to_open).error(), "cannot open");
    ::close(descriptor);
    EXPECT_EQ(waited_ms, 1'200);
    EXPECT_FALSE(read_cutover_request(root).has_value());
}

TEST(CutoverFlags, accept_the_documented_names_and_their_aliases) {
    const std::vector<std::string> lines[] = {
        {"cutover", "--quiet-period", "5", "--wait-timeout", "7", "--discard-later-blocks"},
        {"cutover", "--quiet", "5", "--patience", "7", "--leave-behind"}};
    for (const auto& words : lines) {
        const auto line = config::parse_command_line(words);
        ASSERT_TRUE(line.has_value()) << line.error().message;
        EXPECT_EQ(line->tool.quiet_ms, 5);
        EXPECT_EQ(line->tool.wait_timeout_ms, 7);
        EXPECT_TRUE(line->tool.leave_behind);
    }
}

TEST_F(CutoverTest, records_a_passed_cutover) {
    EXPECT_FALSE(read_cutover_record(root).has_value());
    ASSERT_TRUE(write_cutover_record(root, "{}"));
    EXPECT_EQ(read_cutover_record(root), "{}\n");
}

TEST_F(CutoverTest, requires_a_member_list_and_a_node_key_that_it_lists) {
    const auto passes = [this] {
        CutoverReport report;
        check_member_identity(root, report);
        return report.passed();
    };
    EXPECT_FALSE(passes());
    const Hash secret = chain::testing::key(1).secret;
    std::ofstream(root + "/static-nodes.json")
        << "[\"enode://" << to_hex(*crypto::public_key(secret))
        << "@127.0.0.1:30303?raftport=50400\"]";
    EXPECT_FALSE(passes());
    std::ofstream(root + "/geth/nodekey") << to_hex(chain::testing::key(2).secret);
    EXPECT_FALSE(passes());
    std::ofstream(root + "/geth/nodekey") << to_hex(secret);
    EXPECT_TRUE(passes());
}

}  // namespace
}  // namespace otento::follow
