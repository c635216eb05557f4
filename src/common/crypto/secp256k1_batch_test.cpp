// Tests that only correct recovery hints are accepted, and that the recovered keys match
// libsecp256k1 whatever the hints claim.
#include <common/crypto/secp256k1_batch.hpp>

#include <common/base/random.hpp>
#include <common/crypto/secp256k1_msm.hpp>
#include <common/crypto/testing/recovery.hpp>

#include <gtest/gtest.h>

#include <map>

#if defined(OTENTO_SECP256K1_X86)

namespace otento::crypto::points {
namespace {

class Hints : public ::testing::Test {
  protected:
    const uint256 prime{PRIME.limbs[0], PRIME.limbs[1], PRIME.limbs[2], PRIME.limbs[3]};
    Random random{19};
    std::vector<SignedHash> in;
    std::vector<MaybeHint> hints;

    void SetUp() override {
        if (!uses_hints()) {
            GTEST_SKIP() << "no BMI2 and ADX here";
        }
    }
    /// Creates `count` signatures with the private keys 1, 2, and so on. Their points coincide with
    /// each other and with the base point in sums, which exercises edge cases.
    void make(size_t count, size_t signers) {
        in.resize(count);
        for (size_t i = 0; i < count; ++i) {
            in[i].hash =
                uint256{random.next(), random.next(), random.next(), random.next()}.to_be();
            in[i].signature = *sign(in[i].hash, uint256{1 + i % signers}.to_be());
        }
        hints.assign(count, std::nullopt);
        EXPECT_EQ(spared(), 0U);
    }
    size_t spared() {
        testing::Keys expected(in.size());
        testing::Keys found(in.size());
        recover_many(RecoveryPath::one_by_one, in, expected.data());
        const size_t out = recover_hinted(in, hints, found.data());
        EXPECT_TRUE(found == expected);
        return out;
    }
    void negate(uint8_t* y) const { (prime - uint256::load_be32(y)).store_be32(y); }
    static Affine point_of(const uint256& factor) {
        const PublicKey key = *public_key(factor.to_be());
        return {to_field(uint256::load_be32(key.data())),
                to_field(uint256::load_be32(key.data() + 32))};
    }
};

TEST_F(Hints, correct_hints_avoid_every_recovery) {
    for (const size_t count : {128U, 333U, 1000U}) {
        for (const size_t signers : {1U, 20U, 1000U}) {
            make(count, signers);
            EXPECT_EQ(spared(), count);
        }
    }
}

TEST_F(Hints, the_same_signature_may_come_again_and_again) {
    make(1, 1);
    in.resize(200, in[0]);
    hints.resize(200, hints[0]);
    EXPECT_EQ(spared(), 200U);
}

TEST_F(Hints, missing_hints_are_computed) {
    make(200, 7);
    const auto all = hints;
    hints[0] = hints[77] = hints[199] = std::nullopt;
    EXPECT_EQ(spared(), 197U);
    EXPECT_TRUE(hints == all);
    in[77].signature.s = {};
    hints[77].reset();
    EXPECT_EQ(spared(), 199U);
    EXPECT_FALSE(hints[77]);
}

TEST_F(Hints, one_wrong_hint_among_many_is_detected) {
    using Lie = std::function<void(SignedHash&, RecoveryHint&)>;
    const std::map<std::string, Lie> lies{
        {"another key", [](auto&, auto& hint) { hint.key = *public_key(uint256{999}.to_be()); }},
        {"a neighbour's key", [&](auto&, auto& hint) { hint.key = hints[1]->key; }},
        {"the opposite key", [&](auto&, auto& hint) { negate(hint.key.data() + 32); }},
        {"a key off the curve", [](auto&, auto& hint) { hint.key[63] ^= 2; }},
        {"zeros", [](auto&, auto& hint) { hint = {}; }},
        {"the opposite R", [&](auto&, auto& hint) { negate(hint.r_y.data()); }},
        {"R off the curve", [](auto&, auto& hint) { hint.r_y[31] ^= 2; }},
        {"another parity", [](auto& one, auto&) { one.signature.y_parity ^= true; }},
        {"another hash", [](auto& one, auto&) { one.hash[31] ^= 1; }},
        {"another s", [](auto& one, auto&) { one.signature.s += uint256{1}; }},
        {"s of zero", [](auto& one, auto&) { one.signature.s = {}; }},
        {"s of n", [](auto& one, auto&) { one.signature.s = SECP256K1_N; }},
    };
    for (const auto& [name, lie] : lies) {
        for (const size_t position : {0U, 67U, 129U}) {
            make(130, 5);
            lie(in[position], *hints[position]);
            EXPECT_EQ(spared(), 0U) << name << " at " << position;
            EXPECT_TRUE(verify_batch(in, hints)) << name << ": it is not handed on";
        }
    }
}

/// The two errors would cancel if each signature did not get its own random weight.
TEST_F(Hints, two_wrong_hints_do_not_cancel) {
    make(5, 5);
    in.assign(2, SignedHash(in[4]));
    hints.assign(2, MaybeHint(hints[4]));
    ASSERT_TRUE(verify_batch(in, hints));
    hints[0]->key = *public_key(uint256{4}.to_be());
    hints[1]->key = *public_key(uint256{6}.to_be());
    EXPECT_FALSE(verify_batch(in, hints));
}

/// With a zero hash and s = r, the public key equals R. The test also uses the curve point with x =
/// 1.
TEST_F(Hints, numbers_beyond_their_modulus_are_refused_although_the_equation_holds) {
    in = {{.hash = {}, .signature = {.r = 1, .s = 1}}};
    const PublicKey key = *recover_by_library(in[0].hash, in[0].signature);
    ASSERT_EQ(uint256::load_be32(key.data()), uint256{1});
    hints = {RecoveryHint{key, Hash::right_aligned(key)}};
    ASSERT_TRUE(verify_batch(in, hints));
    (prime + uint256{1}).store_be32(hints[0]->key.data());
    EXPECT_FALSE(verify_batch(in, hints)) << "the same point with another address";
    hints[0]->key = key;
    in[0].signature.s += SECP256K1_N;
    EXPECT_FALSE(verify_batch(in, hints));
}

/// When the key equals R, the formulas would cancel any pair of coordinates, so the curve check
/// must reject it.
TEST_F(Hints, points_off_the_curve_are_refused) {
    in = {{.hash = {}, .signature = {.r = 1, .s = 1}}};
    hints = {RecoveryHint{}};
    hints[0]->key[31] = 1;
    hints[0]->key[63] = hints[0]->r_y[31] = 2;
    for (int i = 0; i < 100; ++i) {
        EXPECT_FALSE(verify_batch(in, hints));
    }
}

TEST_F(Hints, sums_of_products_are_those_of_the_library) {
    size_t infinite = 0;
    for (size_t round = 0; round < 1500; ++round) {
        // Use either a few small points and factors, which double and cancel, or many of any size.
        const bool small = round >= 12;
        std::vector<Term> terms(small ? random.below(6) : round * 200);
        uint256 total;
        for (Term& term : terms) {
            const uint256 secret{1 + random.below(small ? 4 : 1000)};
            const uint256 size = small ? uint256{random.below(40) >> random.below(5)}
                                 : random.below(9) == 0
                                     ? ~uint256{} >> 128
                                     : uint256{random.next(), random.next(), 0, 0};
            term = {point_of(secret), random.below(2) == 0 ? size : uint256{} - size};
            total += secret * term.factor;
        }
        const Point sum = multiply_and_add(terms);
        ASSERT_EQ(is_zero(sum.z), total.is_zero()) << round;
        if (total.is_zero()) {
            infinite += terms.size() > 1 ? 1 : 0;
            continue;
        }
        const Affine expected = point_of(total.negative() ? total + SECP256K1_N : total);
        const Field square_z = square(sum.z);
        ASSERT_EQ(to_number(sum.x), to_number(multiply(expected.x, square_z))) << round;
        ASSERT_EQ(to_number(sum.y), to_number(multiply(expected.y, multiply(square_z, sum.z))));
    }
    EXPECT_GT(infinite, 0U);
}

}  // namespace
}  // namespace otento::crypto::points

#endif
