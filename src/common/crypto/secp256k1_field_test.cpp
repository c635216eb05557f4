// The field's assembly against the plain definition, above all where sums are folded twice: numbers
// met by chance never get there.
#include <common/crypto/secp256k1_field.hpp>

#include <common/base/random.hpp>
#include <common/base/uint256.hpp>
#include <common/crypto/secp256k1_points.hpp>

#include <gtest/gtest.h>

#if defined(OTENTO_SECP256K1_X86)

namespace otento::crypto::points {
namespace {

constexpr uint256 MODULUS{PRIME.limbs[0], PRIME.limbs[1], PRIME.limbs[2], PRIME.limbs[3]};

uint256 number(const Field& a) {
    return {a.limbs[0], a.limbs[1], a.limbs[2], a.limbs[3]};
}

std::vector<Field> elements() {
    std::vector<Field> out;
    for (const uint256& edge :
         {uint256{}, uint256{FOLD}, uint256{FOLD} << 64, uint256{1} << 64, uint256{1} << 128,
          uint256{1} << 255, MODULUS, MODULUS >> 1, uint256{} - (uint256{1} << 64)}) {
        for (const uint256& near : {edge - 2, edge - 1, edge, edge + 1, edge + 2}) {
            out.push_back({{near.limbs[0], near.limbs[1], near.limbs[2], near.limbs[3]}});
        }
    }
    Random random(1);
    for (int i = 0; i < 50; ++i) {
        out.push_back({{random.next(), random.next(), random.next(), random.next()}});
    }
    return out;
}

TEST(Secp256k1Field, agrees_with_plain_arithmetic) {
    if (!available()) {
        GTEST_SKIP() << "needs BMI2 and ADX";
    }
    const auto expect = [](const Field& found, const uint256& wanted) {
        ASSERT_EQ(number(unique(found)), wanted);
        ASSERT_EQ(is_zero(found), wanted.is_zero());
    };
    for (const Field& a : elements()) {
        const uint256 x = number(a);
        expect(square(a), mulmod(x, x, MODULUS));
        expect(add(half(a), half(a)), x % MODULUS);
        for (const Field& b : elements()) {
            const uint256 y = number(b);
            expect(multiply(a, b), mulmod(x, y, MODULUS));
            expect(add(a, b), addmod(x, y, MODULUS));
            expect(subtract(a, b), addmod(x, MODULUS - y % MODULUS, MODULUS));
        }
    }
}

}  // namespace
}  // namespace otento::crypto::points

#endif
