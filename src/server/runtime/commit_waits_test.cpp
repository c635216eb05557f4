#include <server/runtime/commit_waits.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

namespace otento::runtime {
namespace {

class CommitWaitsTest : public ::testing::Test {
  protected:
    static Hash hash(uint8_t n) {
        Hash out;
        out[0] = n;
        return out;
    }
    void add(uint8_t tx, uint64_t deadline_ns, char name) {
        waits.add(hash(tx), deadline_ns, [this, name] { answered += name; });
    }
    void commit(const std::vector<uint8_t>& txs) {
        std::vector<Hash> hashes;
        std::ranges::transform(txs, std::back_inserter(hashes), hash);
        waits.on_committed(hashes);
    }

    CommitWaits waits;
    std::string answered;
};

TEST_F(CommitWaitsTest, every_waiter_for_a_transaction_is_called_once) {
    add(1, 100, 'a');
    add(2, 100, 'b');
    add(1, 50, 'c');
    commit({7, 1});
    EXPECT_EQ(answered.size(), 2u);
    EXPECT_EQ(answered.find('b'), std::string::npos);
    commit({1, 2});
    EXPECT_EQ(answered.size(), 3u);
    waits.expire(1000);
    EXPECT_EQ(answered.size(), 3u);
    EXPECT_EQ(waits.next_deadline_ns(), UINT64_MAX);
}

TEST_F(CommitWaitsTest, each_wait_has_its_own_deadline) {
    add(1, 100, 'a');
    add(1, 50, 'b');
    EXPECT_EQ(waits.next_deadline_ns(), 50u);
    waits.expire(49);
    EXPECT_EQ(answered, "");
    waits.expire(50);
    EXPECT_EQ(answered, "b");
    EXPECT_EQ(waits.next_deadline_ns(), 100u);
    commit({1});
    EXPECT_EQ(answered, "ba");
}

TEST_F(CommitWaitsTest, shutdown_caps_all_deadlines) {
    add(1, 100, 'a');
    waits.end_by(20);
    add(2, 100, 'b');
    EXPECT_EQ(waits.next_deadline_ns(), 20u);
    waits.expire(20);
    EXPECT_EQ(answered, "ab");
}

TEST_F(CommitWaitsTest, a_wait_over_the_limit_completes_immediately) {
    for (size_t i = 0; i < CommitWaits::COUNT_MAX; ++i) {
        add(1, 100, 'x');
    }
    add(2, 100, 'a');
    EXPECT_EQ(answered, "a");
}

}  // namespace
}  // namespace otento::runtime
