#include <common/tlog/policy.hpp>

#include <common/tlog/testing/signers.hpp>

#include <gtest/gtest.h>

namespace otento::tlog {
namespace {

class PolicyTest : public ::testing::Test {
  protected:
    /// Returns why the policy rejects `note`, or nothing.
    [[nodiscard]] std::optional<Failure> failure_of(const std::string& note) const {
        const auto verified = verify_checkpoint(policy, note);
        return verified ? std::nullopt : std::optional(verified.error().failure);
    }

    const testing::Signers keys{"log.example/0"};
    const Policy policy = parse_policy(keys.policy()).value();
    const TreeHead tree{4, testing::filled(4)};
    const SignerKey log = keys.log();
    const SignerKey m1 = keys.member(1);
    const SignerKey m2 = keys.member(2);
    const SignerKey auditor = testing::Signers::auditor();
};

TEST_F(PolicyTest, needs_the_log_two_members_and_the_witness) {
    const auto verified = verify_checkpoint(policy, keys.note(tree, {auditor, m2, log, m1}, 77));
    ASSERT_TRUE(verified);
    EXPECT_EQ(verified->checkpoint.tree, tree);
    EXPECT_EQ(verified->cosigners, (std::vector<Cosigner>{{0, 77}, {1, 77}, {3, 77}}));
    EXPECT_EQ(failure_of(keys.note(tree, {log, m1, m1, auditor})), Failure::quorum_not_met);
    EXPECT_EQ(failure_of(keys.note(tree, {log, m1, m2})), Failure::quorum_not_met);
    EXPECT_EQ(failure_of(keys.note(tree, {m1, m2, auditor})), Failure::unknown_log);
}

TEST_F(PolicyTest, the_log_key_is_valid_only_for_its_origin) {
    const testing::Signers other{"log.example/1"};
    EXPECT_EQ(failure_of(other.note(tree, {log, m1, m2, auditor})), Failure::unknown_log);
}

TEST_F(PolicyTest, ignores_unknown_keys_but_not_forged_signatures) {
    const std::string good = keys.note(tree, {log, m1, m2, auditor, keys.member(4)});
    EXPECT_EQ(failure_of(good), std::nullopt);
    for (size_t i = 0; i < 4; ++i) {
        Note note = parse_note(good).value();
        note.signatures[i].value[20] ^= 1;
        EXPECT_EQ(failure_of(format_note(note)), Failure::bad_signature);
    }
}

TEST_F(PolicyTest, member_threshold_disregards_outside_witnesses) {
    EXPECT_TRUE(requires_members(policy));
    EXPECT_TRUE(member_threshold_met(policy, std::vector<Cosigner>{{0, 0}, {2, 0}}));
    EXPECT_FALSE(member_threshold_met(policy, std::vector<Cosigner>{{0, 0}, {0, 0}, {3, 0}}));
    for (const char* rules :
         {"quorum none", "quorum auditor", "group either any m1 auditor\nquorum either"}) {
        EXPECT_FALSE(requires_members(parse_policy(keys.policy(rules)).value())) << rules;
    }
}

TEST_F(PolicyTest, allows_comments_and_blanks) {
    const auto parsed = parse_policy("# Comment\n\n" + keys.policy(" \t# More\n\tquorum \t m1 "));
    ASSERT_TRUE(parsed);
    EXPECT_EQ(parsed->quorum, "m1");
    EXPECT_EQ(parsed->witnesses[3].url, "https://witness.example");
}

TEST_F(PolicyTest, an_error_names_the_line) {
    const auto text_of = [](const SignerKey& key) { return format_verifier_key(key.verifier()); };
    const SignerKey renamed("other", KeyType::cosigner, m1.seed());
    const std::vector<std::string> lines = {"group g 0 m1",
                                            "group g 2 m1",
                                            "group g 2 m1 m1",
                                            "group g any",
                                            "group g any g",
                                            "group g any none",
                                            "group none any m1",
                                            "group m2 any m1",
                                            "quorum later",
                                            "quorum m1 m2",
                                            "quorum m1\r",
                                            "witness m4",
                                            "witness m4 " + text_of(renamed),
                                            "witness m4 " + text_of(log),
                                            "witness m1 " + text_of(keys.member(4)),
                                            "log " + text_of(log),
                                            "log " + text_of(m1),
                                            format_signer_key(log)};
    for (const std::string& line : lines) {
        const auto parsed = parse_policy(keys.policy(line + "\nquorum m1\n"));
        ASSERT_FALSE(parsed) << line;
        EXPECT_TRUE(parsed.error().message.starts_with("line 6 ")) << parsed.error().message;
        EXPECT_EQ(parsed.error().message.find("PRIVATE"), std::string::npos);
    }
    EXPECT_FALSE(parse_policy(keys.policy("")));
    EXPECT_FALSE(parse_policy(keys.policy("quorum m1\nquorum m1\n")));
    EXPECT_FALSE(parse_policy(keys.policy("group a any m1\ngroup b any m1\nquorum a\n")));
    EXPECT_FALSE(parse_policy("quorum none\n"));
    EXPECT_FALSE(parse_policy(keys.policy() + std::string(POLICY_BYTES_MAX, '#')));
}

}  // namespace
}  // namespace otento::tlog
