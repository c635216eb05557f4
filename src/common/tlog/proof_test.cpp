#include <common/tlog/proof.hpp>

#include <common/tlog/testing/go_vectors.hpp>

#include <gtest/gtest.h>

namespace otento::tlog {
namespace {

Policy go_policy() {
    return parse_policy("log " + std::string(testing::GO_LOG_VERIFIER) + "\nwitness w " +
                        std::string(testing::GO_WITNESS_VERIFIER) + "\nquorum w\n")
        .value();
}

TEST(Proof, reads_writes_and_verifies_a_proof_of_go) {
    Proof proof = parse_proof(testing::GO_PROOF).value();
    EXPECT_EQ(as_text(proof.extra.value()), "extra");
    EXPECT_EQ(format_proof(proof), testing::GO_PROOF);
    EXPECT_EQ(verify_proof(go_policy(), proof, Bytes{5}).value().checkpoint.tree.size, 13U);
    EXPECT_EQ(verify_proof(go_policy(), proof, Bytes{6}).error().failure, Failure::not_included);
    proof.extra.reset();
    EXPECT_EQ(parse_proof(format_proof(proof)).value(), proof);
}

TEST(Proof, no_change_outside_the_extra_data_passes) {
    const Policy policy = go_policy();
    const auto passes = [&](std::string_view text) {
        const auto proof = parse_proof(text);
        return proof && verify_proof(policy, *proof, Bytes{5});
    };
    for (size_t i = testing::GO_PROOF.find("\nindex"); i < testing::GO_PROOF.size(); ++i) {
        std::string changed(testing::GO_PROOF);
        changed[i] = static_cast<char>(changed[i] ^ 1);
        EXPECT_FALSE(passes(changed)) << i;
        EXPECT_FALSE(passes(testing::GO_PROOF.substr(0, i))) << i;
    }
}

TEST(Proof, rejects_input_beyond_its_limits) {
    Proof proof = parse_proof(testing::GO_PROOF).value();
    proof.path.resize(64);
    EXPECT_FALSE(parse_proof(format_proof(proof)));
    proof.path.resize(63);
    EXPECT_TRUE(parse_proof(format_proof(proof)));
    proof.extra = Bytes(PROOF_BYTES_MAX / 4 * 3);
    EXPECT_FALSE(parse_proof(format_proof(proof)));
}

}  // namespace
}  // namespace otento::tlog
