#include <common/crypto/bn254_curve.hpp>
#include <common/crypto/bn254_digits.hpp>

#include <cstdlib>

namespace otento::crypto::bn254 {
namespace {

// Gallant, Lambert, Vanstone: (BETA x, y) = LAMBDA (x, y), where BETA^3 = 1 mod P and LAMBDA^3 = 1
// mod R. The short vectors (A, -B1) and (B2, A) of the lattice {(a, b): a + b LAMBDA = 0 mod R}
// split a scalar into two of half the length; A is 2 u + 1, and A^2 + B1 B2 = R.
constexpr Fp BETA =
    Fp::from({0x5763473177fffffe, 0xd4f263f1acdb5c4f, 0x59e26bcea0d48bac, 0x0000000000000000});
constexpr uint256 A{0x89d3256894d213e3};
constexpr uint256 B1{0x8211bbeb7d4f1128, 0x6f4d8248eeb859fc, 0, 0};
constexpr uint256 B2{0x0be4e1541221250b, 0x6f4d8248eeb859fd, 0, 0};
/// floor(2^256 A / R) and floor(2^256 B1 / R): division by R becomes the high half of a product.
constexpr uint256 A_OVER_R{0xd91d232ec7e0b3d7, 0x0000000000000002, 0, 0};
constexpr uint256 B1_OVER_R{0x7a7bd9d4391eb18d, 0x4ccef014a773d2cf, 0x0000000000000002, 0};

/// The high 256 bits of the product.
uint256 multiply_high(const uint256& a, const uint256& b) noexcept {
    uint64_t t[8] = {};
    for (size_t i = 0; i < 4; ++i) {
        uint128 c = 0;
        for (size_t j = 0; j < 4; ++j) {
            c += static_cast<uint128>(a.limbs[j]) * b.limbs[i] + t[i + j];
            t[i + j] = static_cast<uint64_t>(c);
            c >>= 64;
        }
        t[i + 4] = static_cast<uint64_t>(c);
    }
    return {t[4], t[5], t[6], t[7]};
}

/// Half a scalar: digits of its magnitude, below 16 in size.
struct Half {
    bool negative;
    Digits digits;

    explicit Half(const uint256& value) noexcept : negative(value.negative()) {
        const uint256 magnitude = negative ? -value : value;
        ASSERT(magnitude.bit_width() <= 128);
        digits = non_adjacent_form<5>(static_cast<uint128>(magnitude.limbs[1]) << 64 |
                                      magnitude.limbs[0]);
    }
};

constexpr size_t TABLE_SIZE = 8;  // p, 3 p, .. 15 p

/// Odd multiples as Jacobian points that have one z in common, which is returned. On the isomorphic
/// curve where that z is 1 they are affine points, and the formulas are the same for both curves.
Fp odd_multiples(const G1& p, G1 (&out)[TABLE_SIZE]) noexcept {
    // 2 p with z = 2 y, and p brought to the same z.
    const JacobianPoint doubled = twice(JacobianPoint{p.x, p.y, Fp::one()});
    const Fp z2 = square(doubled.z);
    G1 step{doubled.x, doubled.y};
    out[0] = {p.x * z2, p.y * z2 * doubled.z};
    // Meloni, "New point addition formulae for ECC applications", section 2: points with one z are
    // added in five products and two squares, and the first point comes along to the new z.
    Fp ratios[TABLE_SIZE];  // From the z of the multiple before.
    for (size_t i = 1; i < TABLE_SIZE; ++i) {
        const G1& last = out[i - 1];
        ratios[i] = step.x - last.x;
        const Fp r2 = square(ratios[i]);
        const Fp step_x = step.x * r2;
        const Fp last_x = last.x * r2;
        const Fp height = step.y - last.y;
        const Fp step_y = step.y * (step_x - last_x);
        const Fp x = square(height) - step_x - last_x;
        out[i] = {x, height * (step_x - x) - step_y};
        step = {step_x, step_y};
    }
    Fp scale = Fp::one();
    for (size_t i = TABLE_SIZE - 1; i-- > 0;) {
        scale = scale * ratios[i + 1];
        const Fp scale2 = square(scale);
        out[i] = {out[i].x * scale2, out[i].y * scale2 * scale};
    }
    return scale * doubled.z;
}

void add_digit(JacobianPoint& sum, const G1 (&table)[TABLE_SIZE], const Half& k,
               size_t place) noexcept {
    const int digit = k.digits.at[place];
    if (digit != 0) {
        const G1& multiple = table[static_cast<size_t>(std::abs(digit)) / 2];
        sum = add(sum, (digit < 0) != k.negative ? -multiple : multiple);
    }
}

}  // namespace

JacobianPoint twice(const JacobianPoint& p) noexcept {
    // dbl-2009-l of the Explicit-Formulas Database, with a common reduction in y.
    const Fp a = square(p.x);
    const Fp b = square(p.y);
    const Fp b2 = twice(b);
    const Fp b4 = twice(b2);
    const Fp d = p.x * b4;
    const Fp e = triple(a);
    const Fp x = square(e) - d - d;
    return {x, sum_of_products(e, d - x, negative_unreduced(b2), b4),
            sum_unreduced(p.y, p.y) * p.z};
}

JacobianPoint add(const JacobianPoint& p, const G1& q) noexcept {
    if (q.is_infinity()) {
        return p;
    }
    if (p.is_infinity()) {
        return {q.x, q.y, Fp::one()};
    }
    // madd-2004-hmv, with a common reduction in y.
    const Fp z2 = square(p.z);
    const Fp h = q.x * z2 - p.x;
    const Fp r = q.y * (p.z * z2) - p.y;
    if (h.is_zero()) {
        return r.is_zero() ? twice(p) : JacobianPoint{};
    }
    const Fp h2 = square(h);
    const Fp h3 = h2 * h;
    const Fp v = p.x * h2;
    const Fp x = square(r) - h3 - v - v;
    return {x, sum_of_products(r, v - x, negative_unreduced(p.y), h3), p.z * h};
}

G1 to_affine(const JacobianPoint& p) noexcept {
    if (p.is_infinity()) {
        return {};
    }
    const Fp z = inverse(p.z);
    const Fp z2 = square(z);
    return {p.x * z2, p.y * z2 * z};
}

G1 multiply(const G1& p, const uint256& k) noexcept {
    const uint256 scalar = k < R ? k : k % R;
    if (p.is_infinity() || scalar.is_zero()) {
        return {};
    }
    const uint256 c1 = multiply_high(scalar, A_OVER_R);
    const uint256 c2 = multiply_high(scalar, B1_OVER_R);
    const Half k1(scalar - c1 * A - c2 * B2);
    const Half k2(c1 * B1 - c2 * A);

    G1 table[TABLE_SIZE];
    G1 endomorphism_table[TABLE_SIZE];
    const Fp z = odd_multiples(p, table);
    for (size_t i = 0; i < TABLE_SIZE; ++i) {
        endomorphism_table[i] = {table[i].x * BETA, table[i].y};
    }
    JacobianPoint sum{};
    for (size_t i = std::max(k1.digits.size, k2.digits.size); i-- > 0;) {
        sum = twice(sum);
        add_digit(sum, table, k1, i);
        add_digit(sum, endomorphism_table, k2, i);
    }
    return to_affine(JacobianPoint{sum.x, sum.y, sum.z * z});
}

}  // namespace otento::crypto::bn254
