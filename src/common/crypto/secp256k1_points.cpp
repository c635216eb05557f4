#include <common/crypto/secp256k1_points.hpp>

#include <common/crypto/secp256k1_curve.hpp>

#include <array>
#include <memory>

namespace otento::crypto::points {

#if defined(OTENTO_SECP256K1_X86)

namespace {

// ---- Roots of two elements at once: each squaring waits for the last one, and the processor has
// room for another.

struct Pair {
    Field first;
    Field second;
};

Pair multiply(const Pair& a, const Pair& b) noexcept {
    return {multiply(a.first, b.first), multiply(a.second, b.second)};
}

Pair squared(Pair a, unsigned times) noexcept {
    for (unsigned i = 0; i < times; ++i) {
        a.first = square(a.first);
        a.second = square(a.second);
    }
    return a;
}

/// a^((p + 1) / 4), a root of a if it has one. Names say how many ones the exponent ends with.
Pair root(const Pair& a) noexcept {
    const Pair ones2 = multiply(squared(a, 1), a);
    const Pair ones3 = multiply(squared(ones2, 1), a);
    const Pair ones6 = multiply(squared(ones3, 3), ones3);
    const Pair ones9 = multiply(squared(ones6, 3), ones3);
    const Pair ones11 = multiply(squared(ones9, 2), ones2);
    const Pair ones22 = multiply(squared(ones11, 11), ones11);
    const Pair ones44 = multiply(squared(ones22, 22), ones22);
    const Pair ones88 = multiply(squared(ones44, 44), ones44);
    const Pair ones176 = multiply(squared(ones88, 88), ones88);
    const Pair ones220 = multiply(squared(ones176, 44), ones44);
    const Pair ones223 = multiply(squared(ones220, 3), ones3);
    const Pair head = multiply(squared(ones223, 23), ones22);
    return squared(multiply(squared(head, 6), ones2), 2);
}

// ---- Multiples

/// Odd multiples on the curve where the z that they have in common is 1.
template <size_t COUNT>
struct Multiples {
    std::array<Affine, COUNT> points;
    Field z;
};

template <size_t COUNT>
void make_multiples(const Affine& point, Multiples<COUNT>& out) noexcept {
    // On the curve where twice the point has a z of 1.
    Point twice{point.x, point.y, ONE};
    double_point(twice);
    const Field square_z = square(twice.z);
    Point at{multiply(point.x, square_z), multiply(point.y, multiply(square_z, twice.z)), ONE};
    std::array<Field, COUNT> ratios;  // From the z of one to that of the next.
    out.points[0] = {at.x, at.y};
    for (size_t i = 1; i < COUNT; ++i) {
        ratios[i] = add_point(at, {twice.x, twice.y});
        out.points[i] = {at.x, at.y};
    }
    Field scale = ONE;
    for (size_t i = COUNT - 1; i > 0; --i) {
        scale = multiply(scale, ratios[i]);
        const Field square_scale = square(scale);
        Affine& scaled = out.points[i - 1];
        scaled.x = multiply(scaled.x, square_scale);
        scaled.y = multiply(scaled.y, multiply(square_scale, scale));
    }
    out.z = multiply(scale, twice.z);
}

constexpr unsigned WIDTH = 5;
constexpr unsigned BASE_WIDTH = 12;

/// Odd multiples of G and of 2^128 G.
struct alignas(sizeof(Affine)) BaseTables {
    static constexpr size_t COUNT = 1 << (BASE_WIDTH - 2);
    std::array<std::array<Affine, COUNT>, 2> points;
};

Affine to_affine(const Point& point, const Field& inverse_z) noexcept {
    const Field square_z = square(inverse_z);
    return {multiply(point.x, square_z), multiply(point.y, multiply(square_z, inverse_z))};
}

/// Made when first asked for, in a millisecond.
const BaseTables& base_tables() {
    static const std::unique_ptr<const BaseTables> TABLES = [] {
        auto out = std::make_unique<BaseTables>();
        auto multiples = std::make_unique<Multiples<BaseTables::COUNT>>();
        Affine first{BASE_X, BASE_Y};
        for (auto& points : out->points) {
            make_multiples(first, *multiples);
            const Field inverse_z = inverse(multiples->z);
            for (size_t i = 0; i < points.size(); ++i) {
                const Affine& scaled = multiples->points[i];
                points[i] = to_affine({scaled.x, scaled.y, ONE}, inverse_z);
            }
            Point far{first.x, first.y, ONE};
            for (int i = 0; i < 128; ++i) {
                double_point(far);
            }
            first = to_affine(far, inverse(far.z));
        }
        return out;
    }();
    return *TABLES;
}

// ---- Sums

using PointMultiples = Multiples<1 << (WIDTH - 2)>;

class Adder {
  public:
    explicit Adder(const PointMultiples& multiples) noexcept
        : scale_(multiples.z), square_scale_(square(scale_)) {
        const Field cube = multiply(square_scale_, scale_);
        cube_scale_ = {cube, negated(cube)};
        for (size_t i = 0; i < multiples.points.size(); ++i) {
            const auto& [x, y] = multiples.points[i];
            const Field beta_x = multiply(x, BETA);
            const Field minus_y = negated(y);
            multiples_[0][i] = {Affine{x, y}, Affine{x, minus_y}};
            multiples_[1][i] = {Affine{beta_x, y}, Affine{beta_x, minus_y}};
        }
    }

    [[nodiscard]] Point run(const Sum& in) noexcept {
        const BaseTables& tables = base_tables();
        for (size_t which = 0; which < 2; ++which) {
            visit_digits(which == 0 ? in.factors.first : in.factors.second, WIDTH,
                         [&](size_t place, int digit) {
                             digits_[which][place] = static_cast<int16_t>(digit);
                         });
            const uint256 half{in.base.limbs[2 * which], in.base.limbs[2 * which + 1], 0, 0};
            visit_digits(half, BASE_WIDTH, [&](size_t place, int digit) {
                digits_[2 + which][place] = static_cast<int16_t>(digit);
                __builtin_prefetch(&tables.points[which][index(digit)]);
            });
        }
        for (size_t i = DIGITS; i-- > 0;) {
            if (begun_) {
                double_point(sum_);
            }
            for (size_t which = 0; which < 2; ++which) {
                if (const int digit = digits_[which][i]; digit != 0) {
                    add(multiples_[which][index(digit)][sign(digit)]);
                }
                if (const int digit = digits_[2 + which][i]; digit != 0) {
                    const Affine& point = tables.points[which][index(digit)];
                    add({multiply(point.x, square_scale_),
                         multiply(point.y, cube_scale_[sign(digit)])});
                }
            }
        }
        sum_.z = multiply(sum_.z, scale_);
        return sum_;
    }

  private:
    [[nodiscard]] static size_t index(int digit) noexcept {
        return static_cast<size_t>(digit < 0 ? -digit : digit) / 2;
    }

    /// A value and its negative: the sign of a digit is looked up, since it cannot be predicted.
    template <typename T>
    using Signed = std::array<T, 2>;
    [[nodiscard]] static size_t sign(int digit) noexcept { return digit < 0 ? 1 : 0; }

    void add(const Affine& point) noexcept {
        if (begun_) {
            add_point(sum_, point);
        } else {
            sum_ = {point.x, point.y, ONE};
            begun_ = true;
        }
    }

    const Field scale_;
    const Field square_scale_;
    Signed<Field> cube_scale_;
    std::array<std::array<Signed<Affine>, 1 << (WIDTH - 2)>, 2> multiples_;  ///< Of R and lambda R.
    std::array<std::array<int16_t, DIGITS>, 4> digits_{};
    Point sum_{};
    bool begun_ = false;
};

/// The points R; false where there is none.
void find_points(std::span<const Sum> in, Affine* out, bool* exist) noexcept {
    for (size_t i = 0; i < in.size(); i += 2) {
        const size_t last = std::min(i + 1, in.size() - 1);
        const Pair squares{curve_at(to_field(in[i].x)), curve_at(to_field(in[last].x))};
        const Pair roots = root(squares);
        const auto settle = [&](size_t at, const Field& wanted, const Field& found) {
            exist[at] = is_zero(subtract(square(found), wanted));
            const bool odd = (unique(found).limbs[0] & 1) != 0;
            out[at] = {to_field(in[at].x), odd == in[at].odd ? found : negated(found)};
        };
        settle(i, squares.first, roots.first);
        settle(last, squares.second, roots.second);
    }
}

}  // namespace

bool available() noexcept {
    static const bool AVAILABLE = __builtin_cpu_supports("bmi2") && __builtin_cpu_supports("adx");
    return AVAILABLE;
}

void add_up(std::span<const Sum> in, MaybeHint* out) {
    ASSERT(in.size() <= SUMS_MAX);
    std::array<Affine, SUMS_MAX> points;
    std::array<bool, SUMS_MAX> exist;
    find_points(in, points.data(), exist.data());

    std::array<Point, SUMS_MAX> sums;
    std::array<Field, SUMS_MAX> products;  // Of the z before.
    Field product = ONE;
    for (size_t i = 0; i < in.size(); ++i) {
        if (exist[i]) {
            PointMultiples multiples;
            make_multiples(points[i], multiples);
            sums[i] = Adder(multiples).run(in[i]);
            exist[i] = !is_zero(sums[i].z);
        }
        products[i] = product;
        product = exist[i] ? multiply(product, sums[i].z) : product;
    }
    Field inverse_z = inverse(product);
    for (size_t i = in.size(); i-- > 0;) {
        out[i].reset();
        if (exist[i]) {
            const Affine point = to_affine(sums[i], multiply(inverse_z, products[i]));
            inverse_z = multiply(inverse_z, sums[i].z);
            RecoveryHint& found = out[i].emplace();
            to_number(point.x).store_be32(found.key.data());
            to_number(point.y).store_be32(found.key.data() + 32);
            to_number(points[i].y).store_be32(found.r_y.data());
        }
    }
}

#else

bool available() noexcept {
    return false;
}

void add_up(std::span<const Sum> in, MaybeHint* out) {
    std::fill_n(out, in.size(), std::nullopt);
}

#endif

}  // namespace otento::crypto::points
