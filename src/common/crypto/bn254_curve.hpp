// The groups of alt_bn128: G1 on y^2 = x^3 + 3 over Fp, G2 on the twist y^2 = x^3 + 3 / XI over Fp2
// (EIP-197). Internal to crypto.
#pragma once

#include <common/crypto/bn254_tower.hpp>

#include <optional>

namespace otento::crypto::bn254 {

/// Affine point; (0, 0), which is on neither curve, stands for infinity.
template <typename F>
struct AffinePoint {
    F x;
    F y;

    [[nodiscard]] constexpr bool is_infinity() const noexcept { return x.is_zero() && y.is_zero(); }
    friend constexpr bool operator==(const AffinePoint&, const AffinePoint&) noexcept = default;
    friend constexpr AffinePoint operator-(const AffinePoint& p) noexcept { return {p.x, -p.y}; }
};

/// Jacobian point of G1: x / z^2, y / z^3; infinity has z = 0.
struct JacobianPoint {
    Fp x;
    Fp y;
    Fp z;

    [[nodiscard]] constexpr bool is_infinity() const noexcept { return z.is_zero(); }
};

using G1 = AffinePoint<Fp>;
using G2 = AffinePoint<Fp2>;

/// 3 / XI.
constexpr Fp2 TWIST_B{
    Fp::from({0x3267e6dc24a138e5, 0xb5b4c5e559dbefa3, 0x81be18991be06ac3, 0x2b149d40ceb8aaae}),
    Fp::from({0xe4a2bd0685c315d2, 0xa74fa084e52d1852, 0xcd2cafadeed8fdf4, 0x009713b03af0fed4})};

[[nodiscard]] inline bool is_on_curve(const G1& p) noexcept {
    return p.is_infinity() || square(p.y) == square(p.x) * p.x + Fp::from(3);
}
[[nodiscard]] inline bool is_on_curve(const G2& p) noexcept {
    return p.is_infinity() || square(p.y) == square(p.x) * p.x + TWIST_B;
}

// Every case is handled.
[[nodiscard]] JacobianPoint twice(const JacobianPoint& p) noexcept;
[[nodiscard]] JacobianPoint add(const JacobianPoint& p, const G1& q) noexcept;
[[nodiscard]] G1 to_affine(const JacobianPoint& p) noexcept;

/// p + q for points of one curve.
template <typename F>
[[nodiscard]] AffinePoint<F> add(const AffinePoint<F>& p, const AffinePoint<F>& q) noexcept {
    if (p.is_infinity()) {
        return q;
    }
    if (q.is_infinity()) {
        return p;
    }
    F slope;
    if (p.x != q.x) {
        slope = (q.y - p.y) * inverse(q.x - p.x);
    } else if (p.y == q.y) {  // Never zero: both curves have an odd order.
        slope = triple(square(p.x)) * inverse(twice(p.y));
    } else {
        return {};
    }
    const F x = square(slope) - p.x - q.x;
    return {x, slope * (p.x - x) - p.y};
}

/// k p for a point of the curve and any k.
[[nodiscard]] G1 multiply(const G1& p, const uint256& k) noexcept;

struct Pair {
    G1 p;
    G2 q;
};

/// Whether the product of the pairings is one; nothing if some q is outside its group of order R.
/// @param pairs  Points of their curves.
[[nodiscard]] std::optional<bool> pairing_product_is_one(std::span<const Pair> pairs) noexcept;

}  // namespace otento::crypto::bn254
