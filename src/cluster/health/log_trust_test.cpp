#include <cluster/health/log_trust.hpp>

#include <cluster/consensus/member.hpp>

#include <gtest/gtest.h>

namespace otento::health {
namespace {

using ordering::Doubt;

ordering::Status status(Doubt doubt, std::vector<raft::NodeId> awaited) {
    ordering::Status out;
    out.doubt = doubt;
    out.awaited = std::move(awaited);
    for (const raft::NodeId id : {1U, 2U, 3U}) {
        const consensus::MemberAddress address{
            .raft_id = id, .host = "10.0.0." + std::to_string(id), .p2p_port = 30303};
        out.configuration.members.push_back(
            {.id = id, .voter = true, .address = consensus::encode_member(address)});
    }
    return out;
}

TEST(LogTrust, an_initial_member_names_the_missing_members_and_the_remedy) {
    const std::string text = describe_log_trust(status(Doubt::log_empty, {2, 3}));
    EXPECT_EQ(
        text,
        "the cluster's first leader election needs all members to be online; waiting for "
        "member 2 (10.0.0.2:30303) and "
        "member 3 (10.0.0.3:30303). To stop waiting for members that will never return, restart "
        "every node with --members.failed 2,3");
}

TEST(LogTrust, a_copied_log_and_a_damaged_log_have_different_messages) {
    EXPECT_NE(describe_log_trust(status(Doubt::log_copied, {2})).find("is a copy"),
              std::string::npos);
    EXPECT_NE(describe_log_trust(status(Doubt::log_damaged, {2})).find("was lost"),
              std::string::npos);
}

TEST(LogTrust, a_trusted_member_has_a_message_only_while_it_awaits_others) {
    EXPECT_NE(describe_log_trust(status(Doubt::none, {3})).find("member 3"), std::string::npos);
    EXPECT_EQ(describe_log_trust(status(Doubt::none, {})), "");
    ordering::Status led = status(Doubt::none, {});
    led.leadership.leader = 2;
    EXPECT_EQ(describe_log_trust(led), "");
    led.doubt = Doubt::log_copied;
    EXPECT_EQ(describe_log_trust(led), "catching up with the other members");
}

TEST(LogTrust, an_untrusted_member_rejects_transactions_until_it_has_a_leader) {
    EXPECT_TRUE(rejects_transactions(status(Doubt::log_copied, {})));
    EXPECT_TRUE(rejects_transactions(status(Doubt::log_empty, {3})));
    EXPECT_FALSE(rejects_transactions(status(Doubt::log_empty, {}))) << "a new cluster";
    EXPECT_FALSE(rejects_transactions(status(Doubt::none, {3})));
    ordering::Status led = status(Doubt::log_copied, {});
    led.leadership.leader = 2;
    EXPECT_FALSE(rejects_transactions(led)) << "the leader has verified this member";
}

}  // namespace
}  // namespace otento::health
