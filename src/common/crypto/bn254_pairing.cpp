// Optimal ate pairing on alt_bn128: Vercauteren, "Optimal pairings", with the projective lines of
// Aranha, Karabina, Longa, Gebotys, Lopez, "Faster explicit formulas for computing pairings over
// ordinary curves".
#include <common/crypto/bn254_curve.hpp>
#include <common/crypto/bn254_digits.hpp>

#include <vector>

namespace otento::crypto::bn254 {
namespace {

/// What P and R are made of: see bn254_field.hpp.
constexpr uint64_t U = 4965661367192848881;
constexpr Digits LOOP_DIGITS = non_adjacent_form<2>(static_cast<uint128>(U) * 6 + 2);
constexpr Digits U_DIGITS = non_adjacent_form<4>(U);

/// Frobenius carried over to the twist.
G2 frobenius(const G2& q) noexcept {
    return {conjugate(q.x) * FROBENIUS[2], conjugate(q.y) * FROBENIUS[3]};
}

/// l0 + l1 w + l2 w^3, the line through points of the twist evaluated at -p, up to a factor that
/// the final exponentiation removes. Pairings of -p are the inverses of those of p, so a product of
/// them is one in the same cases, and the formulas need no negation.
struct Line {
    Fp2 l0;
    Fp2 l1;
    Fp2 l2;
};

/// A pair on its way through the Miller loop. (x, y, z) runs over multiples of q in homogeneous
/// coordinates (x / z, y / z).
struct MillerState {
    G1 p;
    G2 q;
    Fp2 x;
    Fp2 y;
    Fp2 z = Fp2::one();

    explicit MillerState(const Pair& pair) noexcept
        : p(pair.p), q(pair.q), x(pair.q.x), y(pair.q.y) {}

    /// Doubles the point; gives the tangent.
    Line twice_step() noexcept {
        const Fp2 a = x * y;
        const Fp2 b = square(y);
        const Fp2 c = square(z);
        const Fp2 e = triple(c) * TWIST_B;
        const Fp2 e3 = triple(e);
        const Fp2 h = square(y + z) - b - c;  // 2 y z
        const Line line{h * p.y, triple(square(x)) * p.x, e - b};
        x = twice(a * (b - e3));
        y = square(b + e3) - triple(square(twice(e)));
        z = twice(twice(b * h));
        return line;
    }

    /// Adds s; gives the line through both. If the points have the same x, then z becomes zero and
    /// stays so.
    Line add_step(const G2& s) noexcept {
        const Fp2 theta = y - s.y * z;
        const Fp2 lambda = x - s.x * z;
        const Line line{lambda * p.y, theta * p.x, lambda * s.y - theta * s.x};
        const Fp2 d = square(lambda);
        const Fp2 e = lambda * d;
        const Fp2 f = z * square(theta);
        const Fp2 g = x * d;
        const Fp2 h = e + f - twice(g);
        x = lambda * h;
        y = theta * (g - h) - e * y;
        z = z * e;
        return line;
    }

    /// After the loop the point is (6 u + 2) q + psi(q) - psi^2(q), psi being Frobenius on the
    /// twist. That is -psi^3(q) for the members of G2 and for no other point of the twist, as the
    /// norm of 6 u + 2 + psi - psi^2 + psi^3 and the order of the twist have only R in common: Dai,
    /// Lin, Zhao, Zhou, "Fast subgroup membership testings for G1, G2 and GT on pairing-friendly
    /// curves". Members never come to the case that add_step() leaves out.
    [[nodiscard]] bool is_in_group() const noexcept {
        const G2 last = -frobenius(frobenius(frobenius(q)));
        return !z.is_zero() && x == last.x * z && y == last.y * z;
    }
};

void multiply_by(Fp12& f, const Line& line, const G1& p) noexcept {
    if (!p.is_infinity()) {  // e(O, q) = 1.
        f = times_line(f, line.l0, line.l1, line.l2);
    }
}

Fp12 miller_loop(std::span<MillerState> states) noexcept {
    Fp12 f = Fp12::one();
    for (size_t place = LOOP_DIGITS.size - 1; place-- > 0;) {
        const int digit = LOOP_DIGITS.at[place];
        f = square(f);
        for (MillerState& state : states) {
            multiply_by(f, state.twice_step(), state.p);
            if (digit != 0) {
                multiply_by(f, state.add_step(digit > 0 ? state.q : -state.q), state.p);
            }
        }
    }
    for (MillerState& state : states) {
        const G2 q1 = frobenius(state.q);
        multiply_by(f, state.add_step(q1), state.p);
        multiply_by(f, state.add_step(-frobenius(q1)), state.p);
    }
    return f;
}

/// a^u in the cyclotomic subgroup, where the conjugate is the inverse.
Fp12 power_u(const Fp12& a) noexcept {
    const Fp12 a2 = cyclotomic_square(a);
    const Fp12 a3 = a2 * a;
    const Fp12 a5 = a2 * a3;
    const Fp12 odd_powers[] = {a, a3, a5, a2 * a5};
    Fp12 out = a;  // The first digit is 1.
    for (size_t place = U_DIGITS.size - 1; place-- > 0;) {
        const int digit = U_DIGITS.at[place];
        out = cyclotomic_square(out);
        if (digit > 0) {
            out = out * odd_powers[digit / 2];
        } else if (digit < 0) {
            out = out * conjugate(odd_powers[-digit / 2]);
        }
    }
    return out;
}

/// f^(k (P^12 - 1) / R) where k = 2 u (6 u^2 + 3 u + 1) is no multiple of R: Fuentes-Castaneda,
/// Knapp, Rodriguez-Henriquez, "Faster hashing to G2", section 5.
Fp12 final_exponentiation(const Fp12& f) noexcept {
    // Easy part: (P^6 - 1)(P^2 + 1).
    const Fp12 f1 = conjugate(f) * inverse(f);
    const Fp12 g = frobenius(frobenius(f1)) * f1;

    const Fp12 g_2u = cyclotomic_square(power_u(g));
    const Fp12 g_6u = cyclotomic_square(g_2u) * g_2u;
    const Fp12 g_6u2 = power_u(g_6u);
    const Fp12 g_12u3 = power_u(cyclotomic_square(g_6u2));
    const Fp12 a = g_12u3 * g_6u2 * g_6u;
    const Fp12 b = a * conjugate(g_2u);
    // a g_6u2 g b^P a^(P^2) (b / g)^(P^3)
    const Fp12 inner = frobenius(b * conjugate(g));
    return a * g_6u2 * g * frobenius(b * frobenius(a * inner));
}

}  // namespace

std::optional<bool> pairing_product_is_one(std::span<const Pair> pairs) noexcept {
    std::vector<MillerState> states;
    states.reserve(pairs.size());
    for (const Pair& pair : pairs) {
        if (!pair.q.is_infinity()) {  // e(p, O) = 1.
            states.emplace_back(pair);
        }
    }
    if (states.empty()) {
        return true;
    }
    const Fp12 f = miller_loop(states);
    for (const MillerState& state : states) {
        if (!state.is_in_group()) {
            return std::nullopt;
        }
    }
    return final_exponentiation(f) == Fp12::one();
}

}  // namespace otento::crypto::bn254
