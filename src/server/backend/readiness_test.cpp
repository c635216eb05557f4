#include <server/backend/readiness.hpp>

#include <server/backend/error_codes.hpp>

#include <gtest/gtest.h>

namespace otento::backend {
namespace {

/// Starts with a healthy member that is the leader and has applied all 100 entries.
class ReadinessTest : public ::testing::Test {
  protected:
    ReadinessTest() {
        orderer.configuration.members.push_back({.id = 1, .voter = true, .address = {}});
        orderer.leadership.leader = 1;
        orderer.leader_commit_index = ledger.applied_index = 100;
    }

    /// Returns the code, prefixed with "!" if the member is not ready.
    [[nodiscard]] std::string code() const {
        const rpc::Readiness readiness = assess_readiness(inputs);
        EXPECT_NE(readiness.reason, "");
        return (readiness.ready ? "" : "!") + std::string(readiness.code);
    }

    consensus::LedgerStatus ledger;
    ordering::Status orderer;
    ReadinessInputs inputs{.ledger = ledger, .orderer = orderer, .raft_id = 1};
};

TEST_F(ReadinessTest, a_ready_member_reports_its_most_serious_warning) {
    EXPECT_EQ(code(), "IN_SYNC");
    EXPECT_EQ(assess_readiness(inputs).reason, "in sync");
    inputs.missing_blocks = 5;
    EXPECT_EQ(code(), "FETCHING_OLD_BLOCKS");
    inputs.identity = {.ready = true, .reason = "rules", .code = CHAIN_RULES_DIFFER.name};
    EXPECT_EQ(code(), "CHAIN_RULES_DIFFER");
    orderer.unfit_text = "slow disk";
    EXPECT_EQ(code(), "LEADER_INELIGIBLE");
    EXPECT_EQ(assess_readiness(inputs).reason,
              "in sync, still fetching 5 old blocks from before this node joined; rules; not "
              "eligible for leadership: slow disk");
    inputs.damage = {.ready = true, .reason = "damaged", .code = DATABASE_DAMAGED.name};
    EXPECT_EQ(code(), "DATABASE_DAMAGED");
}

TEST_F(ReadinessTest, a_member_may_lag_by_16_entries_except_after_a_start) {
    orderer.leader_commit_index = 116;
    EXPECT_EQ(code(), "IN_SYNC");
    orderer.catch_up_index = 101;
    EXPECT_EQ(code(), "!CATCHING_UP");
    orderer.catch_up_index = 0;
    orderer.leader_commit_index = 117;
    EXPECT_EQ(code(), "!CATCHING_UP");
}

TEST_F(ReadinessTest, each_more_serious_problem_replaces_the_code) {
    orderer.leadership.leader = 0;
    EXPECT_EQ(code(), "!NO_LEADER");
    orderer.trouble = "etcd: unreachable";
    EXPECT_EQ(code(), "!ETCD_UNAVAILABLE");
    inputs.raft_id = 2;
    EXPECT_EQ(code(), "!JOINING");
    orderer.doubt = ordering::Doubt::log_copied;
    EXPECT_EQ(code(), "!RAFT_LOG_UNVERIFIED");
    inputs.non_member_reason = "removed";
    EXPECT_EQ(code(), "!NOT_A_MEMBER");
    orderer.log_full = true;
    EXPECT_EQ(code(), "!ETCD_UNAVAILABLE");
    orderer.trouble.clear();
    EXPECT_EQ(code(), "!WRITE_FAILED");
    inputs.stalled_ms = STALL_MAX_MS + 1;
    EXPECT_EQ(code(), "!ORDERER_STALLED");
    orderer.failed = "expelled";
    EXPECT_EQ(code(), "!ORDERER_STOPPED");
    inputs.identity = {.ready = false, .reason = "forked", .code = CHAIN_DIVERGED.name};
    EXPECT_EQ(code(), "!CHAIN_DIVERGED");
    inputs.write_failure = "no space";
    EXPECT_EQ(code(), "!WRITE_FAILED");
    ledger.state = consensus::LedgerState::halted;
    EXPECT_EQ(code(), "!HALTED");
    ledger.state = consensus::LedgerState::waiting;
    EXPECT_EQ(code(), "!WRITE_FAILED");
    inputs.damage = {.ready = false, .reason = "damaged", .code = DATABASE_DAMAGED.name};
    EXPECT_EQ(code(), "!DATABASE_DAMAGED");
    inputs.stopping = true;
    EXPECT_EQ(code(), "!SHUTTING_DOWN");
}

}  // namespace
}  // namespace otento::backend
