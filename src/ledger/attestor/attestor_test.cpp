#include <ledger/attestor/attestor.hpp>

#include <common/tlog/proof.hpp>
#include <common/tlog/testing/signers.hpp>
#include <ledger/attestor/testing/header_chain.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::attestor {
namespace {

class SettableClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_s * NS_PER_SECOND; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_s * NS_PER_SECOND; }

    uint64_t now_s = 1000;
};

template <typename T>
std::optional<Problem> problem_of(const Result<T, Failure>& result) {
    return result ? std::nullopt : std::optional(std::get<Rejection>(result.error()).problem);
}

class AttestorTest : public ::testing::Test {
  protected:
    AttestorTest() {
        headers.grow(10);
        view = headers.view();
    }

    [[nodiscard]] AttestorOptions options(uint64_t raft_id) {
        return {origin, tlog::testing::filled(1), raft_id, folder.path("tree"),
                [this] { return obstacle; }};
    }
    [[nodiscard]] tlog::TreeHead head(uint64_t size) {
        return {size, member.tree().root(*view, size).value()};
    }
    [[nodiscard]] std::string attested(uint64_t size, uint64_t time_s = 1000) {
        return keys.note(head(size), {keys.log(), keys.member(1), keys.member(2), keys.auditor()},
                         time_s);
    }

    chain::testing::TempFolder folder;
    testing::HeaderChain headers{folder.path("chain")};
    std::shared_ptr<const chain::ChainView> view;
    SettableClock clock;
    std::string obstacle;
    const tlog::Origin origin{"ledger.example", tlog::testing::filled(9), 0};
    const tlog::testing::Signers keys{tlog::format_origin(origin)};
    const tlog::testing::Signers next_keys{tlog::format_origin({origin.domain, origin.genesis, 1})};
    Attestor member{options(1), clock};
};

TEST_F(AttestorTest, cosigns_its_own_tree_under_the_requested_generation) {
    for (const auto* signers : {&keys, &next_keys}) {
        const auto cosigned = member.cosign(*view, 7, signers->origin).value();
        EXPECT_EQ(tlog::format_note(
                      {tlog::format_checkpoint(cosigned.checkpoint), {cosigned.cosignature}}),
                  signers->note(head(7), {signers->member(1)}, clock.now_s));
    }
    EXPECT_EQ(member.status(*view).cosignatures, 2U);
}

TEST_F(AttestorTest, refuses_foreign_text_and_blocks_that_it_cannot_vouch_for) {
    for (const std::string& wrong :
         {tlog::format_origin({"other.example", origin.genesis, 0}),
          tlog::format_origin({origin.domain, Hash{}, 0}), keys.origin + "\n99", std::string()}) {
        EXPECT_EQ(problem_of(member.cosign(*view, 1, wrong)), Problem::origin_mismatch);
    }
    EXPECT_EQ(problem_of(member.cosign(*view, 0, {})), Problem::invalid_request);
    EXPECT_EQ(problem_of(member.cosign(*view, 11, {})), Problem::beyond_head);
    Attestor joining(options(0), clock);
    EXPECT_EQ(problem_of(joining.cosign(*view, 1, {})), Problem::cosigning_refused);
    EXPECT_FALSE(joining.verifier_key(keys.origin));
    obstacle = "it has halted";
    EXPECT_EQ(problem_of(member.cosign(*view, 1, {})), Problem::cosigning_refused);
    EXPECT_EQ(member.status(*view).cosignatures, 0U);
}

TEST_F(AttestorTest, keeps_the_newest_checkpoint_that_matches_its_chain) {
    EXPECT_EQ(problem_of(member.published()), Problem::not_set_up);
    EXPECT_EQ(member.publish(*view, attested(6)).value(), 6U);
    EXPECT_EQ(member.publish(*view, attested(5)).value(), 6U);
    EXPECT_EQ(problem_of(member.publish(*view, keys.note({8, Hash{}}, {keys.log()}))),
              Problem::checkpoint_mismatch);
    EXPECT_EQ(problem_of(member.publish(*view, keys.note({11, Hash{}}, {keys.log()}))),
              Problem::beyond_head);
    EXPECT_EQ(problem_of(member.publish(*view, keys.note(head(8), {keys.member(1)}))),
              Problem::invalid_request);
    EXPECT_EQ(member.published().value()->note, attested(6));
    EXPECT_EQ(member.status(*view).mismatches, 1U);

    EXPECT_EQ(member.publish(*view, next_keys.note(head(3), {next_keys.log()})).value(), 3U);
    EXPECT_EQ(member.origin({}).value(), next_keys.origin);
}

TEST_F(AttestorTest, only_a_different_note_resets_the_age) {
    ASSERT_TRUE(member.publish(*view, attested(6)));
    clock.now_s += 30;
    ASSERT_TRUE(member.publish(*view, attested(6)));
    EXPECT_EQ(member.status(*view).checkpoint_age_s, 30U);
    ASSERT_TRUE(member.publish(*view, attested(6, clock.now_s)));
    EXPECT_EQ(member.status(*view).checkpoint_age_s, 0U);
}

TEST_F(AttestorTest, proof_files_satisfy_the_policy) {
    ASSERT_TRUE(member.publish(*view, attested(6)));
    const auto file = [&](uint64_t number, const std::string& json) {
        return member.proof_file(*view, *member.published().value(),
                                 {number, headers.hashes[number], json});
    };
    const tlog::Proof proof = tlog::parse_proof(file(5, "{}").value()).value();
    EXPECT_EQ(as_text(proof.extra.value()), "{}");
    EXPECT_TRUE(
        tlog::verify_proof(tlog::parse_policy(keys.policy()).value(), proof, headers.hashes[5]));
    EXPECT_EQ(problem_of(file(6, "{}")), Problem::not_attested_yet);
    EXPECT_EQ(problem_of(file(5, std::string(tlog::PROOF_BYTES_MAX / 4 * 3, ' '))),
              Problem::proof_too_large);
}

}  // namespace
}  // namespace otento::attestor
