// Point arithmetic on secp256k1 over the assembly field implementation, and the digit expansion of
// scalars. It is not constant-time, so it must not be used with secrets. Internal to crypto.
#pragma once

#include <common/base/uint256.hpp>
#include <common/crypto/secp256k1_field.hpp>
#include <common/crypto/secp256k1_scalar.hpp>

#if defined(OTENTO_SECP256K1_X86)

namespace otento::crypto::points {

inline constexpr Field ONE{{1, 0, 0, 0}};
inline constexpr Field SEVEN{{7, 0, 0, 0}};
/// A primitive cube root of 1 in the field. It gives the endomorphism
/// lambda * (x, y) = (beta * x, y).
inline constexpr Field BETA{
    {0xc1396c28719501ee, 0x9cf0497512f58995, 0x6e64479eac3434e9, 0x7ae96a2b657c0710}};
inline constexpr Field BASE_X{
    {0x59f2815b16f81798, 0x029bfcdb2dce28d9, 0x55a06295ce870b07, 0x79be667ef9dcbbac}};
inline constexpr Field BASE_Y{
    {0x9c47d08ffb10d4b8, 0xfd17b448a6855419, 0x5da4fbfc0e1108a8, 0x483ada7726a3c465}};

[[nodiscard]] inline uint256 to_number(const Field& a) noexcept {
    const Field value = unique(a);
    return {value.limbs[0], value.limbs[1], value.limbs[2], value.limbs[3]};
}

[[nodiscard]] inline Field to_field(const uint256& a) noexcept {
    return {{a.limbs[0], a.limbs[1], a.limbs[2], a.limbs[3]}};
}

/// Returns the multiplicative inverse of `a`, or zero if `a` is zero.
[[nodiscard]] inline Field inverse(const Field& a) noexcept {
    constexpr uint256 MODULUS{PRIME.limbs[0], PRIME.limbs[1], PRIME.limbs[2], PRIME.limbs[3]};
    return to_field(scalar::inverse(to_number(a), MODULUS));
}

// ---- Points

struct Affine {
    Field x;
    Field y;
};

/// A curve point in Jacobian coordinates, representing (x/z^2, y/z^3). If z is zero, the point is
/// an empty sum or an addition hit a case that the formulas exclude; z then stays zero.
struct Point {
    Field x;
    Field y;
    Field z;
};

[[nodiscard]] inline Field negated(const Field& a) noexcept {
    return subtract(Field{}, a);
}

// Both formulas are ordered so that consecutive multiplications are mostly independent and the CPU
// can overlap them.

/// Doubles `point` in place, using the formula for curves with a = 0. There is no special case,
/// because no point on secp256k1 has y = 0.
[[gnu::noinline]] inline void double_point(Point& point) noexcept {
    const Field square_x = square(point.x);
    const Field square_y = square(point.y);
    const Field slope = add(half(square_x), square_x);
    const Field product = multiply(point.x, square_y);
    const Field square_slope = square(slope);
    const Field fourth_y = square(square_y);
    point.x = subtract(square_slope, add(product, product));
    const Field distance = subtract(product, point.x);
    point.z = multiply(point.y, point.z);
    point.y = subtract(multiply(slope, distance), fourth_y);
}

/// Adds the affine point `other` to `point` in place. Returns the ratio of the new z to the old z,
/// which is zero if both points have the same x.
[[gnu::noinline]] inline Field add_point(Point& point, const Affine& other) noexcept {
    const Field square_z = square(point.z);
    const Field y_z = multiply(other.y, point.z);
    const Field other_x = multiply(other.x, square_z);
    const Field other_y = multiply(y_z, square_z);
    const Field width = subtract(other_x, point.x);
    const Field height = subtract(other_y, point.y);
    const Field square_w = square(width);
    const Field square_h = square(height);
    const Field cube_w = multiply(square_w, width);
    const Field product = multiply(point.x, square_w);
    point.z = multiply(point.z, width);
    point.x = subtract(subtract(square_h, cube_w), add(product, product));
    const Field distance = subtract(product, point.x);
    const Field last_y = multiply(point.y, cube_w);
    point.y = subtract(multiply(height, distance), last_y);
    return width;
}

/// Returns x^3 + 7, the value of y^2 on the curve at `x`.
[[nodiscard]] inline Field curve_at(const Field& x) noexcept {
    return add(multiply(square(x), x), SEVEN);
}

// ---- Scalars in non-adjacent form: odd digits separated by runs of zeros

inline constexpr size_t DIGITS = 130;

/// Calls visit(position, digit) for each non-zero digit in the non-adjacent form of `number`, least
/// significant first. Each digit's magnitude is below 2^(width - 1). `number` is in two's
/// complement with a magnitude of at most 128 bits.
template <typename Visit>
void visit_digits(uint256 number, unsigned width, Visit visit) noexcept {
    const int sign = number.negative() ? -1 : 1;
    if (sign < 0) {
        number = uint256{} - number;
    }
    using uint128 = unsigned __int128;
    uint128 rest = static_cast<uint128>(number.limbs[1]) << 64 | number.limbs[0];
    const uint64_t mask = (uint64_t{1} << width) - 1;
    for (size_t at = 0; rest != 0;) {
        const auto low = static_cast<uint64_t>(rest);
        if (low == 0) {
            rest >>= 64;
            at += 64;
            continue;
        }
        const auto zeros = static_cast<unsigned>(std::countr_zero(low));
        rest >>= zeros % 64;
        const uint64_t window = static_cast<uint64_t>(rest) & mask;
        const uint64_t carry = window >> (width - 1);
        rest = (rest >> width % 64) + carry;  // Cannot overflow: `width` bits are free.
        visit(at + zeros, sign * (static_cast<int>(window) - static_cast<int>(carry << width)));
        at += zeros + width;
    }
}

}  // namespace otento::crypto::points

#endif
