// Each non-zero digit of a factor puts its point into the bucket for that digit value and bit
// position. Each bucket's sum is then distributed, by the bits of its digit, to one bucket per bit
// position. Those are added from the highest position down, doubling at each step. Buckets are
// summed in affine coordinates, where additions that share one inversion cost six multiplications
// each instead of eleven.
#include <common/crypto/secp256k1_msm.hpp>

#include <numeric>
#include <optional>
#include <vector>

#if defined(OTENTO_SECP256K1_X86)

namespace otento::crypto::points {
namespace {

/// Sums many groups of curve points at once; a group ("run") is a consecutive range of one array.
/// Each group is reduced to one point, or to none if its sum is the point at infinity.
class RunAdder {
  public:
    void reduce(std::vector<Affine>& points, std::span<uint32_t> lengths) {
        while (find_slopes(points, lengths)) {
            add_pairs(points, lengths);
        }
    }

  private:
    struct Slope {
        /// Numerator of the slope of the line through two curve points. find_slopes() replaces it
        /// with the slope itself.
        Field height;
        /// Denominator of the slope of the line through two curve points. It is zero if their sum
        /// is the point at infinity.
        Field width;
    };

    /// Pairs up neighbouring points in each group that is being summed, and computes the slope of
    /// the line through each pair with one shared field inversion. Returns false if no group has
    /// two points left.
    bool find_slopes(const std::vector<Affine>& points, std::span<const uint32_t> lengths) {
        slopes_.clear();
        slopes_.reserve(points.capacity() / 2);
        Field product = ONE;
        const Affine* run = points.data();
        for (const uint32_t length : lengths) {
            for (uint32_t i = 0; i + 1 < length; i += 2) {
                Slope& slope = slopes_.emplace_back();
                set_slope(run[i], run[i + 1], slope);
                if (!is_zero(slope.width)) {
                    slope.height = multiply(slope.height, product);
                    product = multiply(product, slope.width);
                }
            }
            run += length;
        }
        if (slopes_.empty()) {
            return false;
        }
        Field rest = inverse(product);
        for (auto slope = slopes_.rbegin(); slope != slopes_.rend(); ++slope) {
            if (!is_zero(slope->width)) {
                slope->height = multiply(slope->height, rest);
                rest = multiply(rest, slope->width);
            }
        }
        return true;
    }

    static void set_slope(const Affine& a, const Affine& b, Slope& out) noexcept {
        out.height = subtract(b.y, a.y);
        out.width = subtract(b.x, a.x);
        if (is_zero(out.width) && is_zero(out.height)) {  // Equal points: use the tangent.
            const Field square_x = square(a.x);
            out = {add(add(square_x, square_x), square_x), add(a.y, a.y)};
        }
    }

    void add_pairs(std::vector<Affine>& points, std::span<uint32_t> lengths) const noexcept {
        const Affine* run = points.data();
        Affine* out = points.data();
        const Slope* slope = slopes_.data();
        for (uint32_t& length : lengths) {
            const Affine* const first = out;
            for (uint32_t i = 0; i + 1 < length; i += 2, ++slope) {
                if (!is_zero(slope->width)) {
                    const Affine& a = run[i];
                    const Field x = subtract(square(slope->height), add(a.x, run[i + 1].x));
                    const Field y = subtract(multiply(slope->height, subtract(a.x, x)), a.y);
                    *out++ = {x, y};
                }
            }
            if (length % 2 != 0) {
                *out++ = run[length - 1];
            }
            run += length;
            length = static_cast<uint32_t>(out - first);
        }
    }

    std::vector<Slope> slopes_;
};

class Buckets {
  public:
    /// Creates `count` buckets for Pippenger's multi-scalar multiplication. Reserves memory for
    /// `points` curve points, each of which will be added to about `puts` buckets.
    Buckets(size_t count, size_t points, size_t puts) : sizes_(count) {
        points_.reserve(2 * points);
        entries_.reserve(points * puts);
    }

    /// Sets the curve point that the following calls to put() add to buckets, which are the partial
    /// sums of Pippenger's multi-scalar multiplication.
    void next_point(const Affine& point) {
        points_.push_back(point);
        points_.push_back({point.x, negated(point.y)});
    }
    void put(size_t bucket, bool negative) {
        entries_.push_back({static_cast<uint32_t>(bucket),
                            static_cast<uint32_t>(points_.size() - (negative ? 1 : 2))});
        ++sizes_[bucket];
    }

    /// Returns the sum of the curve points in each bucket of Pippenger's multi-scalar
    /// multiplication. The entry is empty if a bucket's sum is the point at infinity.
    [[nodiscard]] std::vector<std::optional<Affine>> sums() && {
        constexpr size_t AT_ONCE = 2048;  // Number of points that fit in the CPU cache.
        const std::vector<uint32_t> order = by_bucket();
        std::vector<std::optional<Affine>> out(sizes_.size());
        std::vector<Affine> runs;
        runs.reserve(AT_ONCE + AT_ONCE / 8);
        RunAdder adder;
        auto next = order.begin();
        for (size_t begin = 0, end = 0; begin < sizes_.size(); begin = end) {
            for (runs.clear(); end < sizes_.size() && runs.size() < AT_ONCE; ++end) {
                for (uint32_t i = 0; i < sizes_[end]; ++i) {
                    runs.push_back(points_[*next++]);
                }
            }
            adder.reduce(runs, std::span(sizes_).subspan(begin, end - begin));
            for (size_t bucket = begin, at = 0; bucket < end; ++bucket) {
                if (sizes_[bucket] != 0) {
                    out[bucket] = runs[at++];
                }
            }
        }
        return out;
    }

  private:
    struct Entry {
        uint32_t bucket;
        uint32_t point;
    };

    [[nodiscard]] std::vector<uint32_t> by_bucket() const {
        std::vector<uint32_t> positions(sizes_.size());
        std::exclusive_scan(sizes_.begin(), sizes_.end(), positions.begin(), uint32_t{0});
        std::vector<uint32_t> out(entries_.size());
        for (const Entry& entry : entries_) {
            out[positions[entry.bucket]++] = entry.point;
        }
        return out;
    }

    std::vector<Affine> points_;
    std::vector<Entry> entries_;
    std::vector<uint32_t> sizes_;
};

/// Adds `point` to `sum`. Unlike add_point(), it also handles an empty sum and two equal points.
void add_any(Point& sum, const Affine& point) noexcept {
    const Point alone{point.x, point.y, ONE};
    const Point before = sum;
    if (is_zero(before.z)) {
        sum = alone;
    } else if (is_zero(add_point(sum, point)) &&
               is_zero(
                   subtract(multiply(point.y, multiply(square(before.z), before.z)), before.y))) {
        sum = alone;
        double_point(sum);
    }
}

/// Returns the window size in bits for a multi-scalar multiplication of `terms` points. A wider
/// window means fewer additions per point but more partial sums (buckets) to combine.
unsigned digit_width(size_t terms) noexcept {
    return terms < 200 ? 4 : terms < 600 ? 5 : terms < 2000 ? 6 : 7;
}

}  // namespace

Point multiply_and_add(std::span<const Term> terms) {
    const unsigned width = digit_width(terms.size());
    const size_t per_position = size_t{1} << (width - 2);
    Buckets by_digit(DIGITS * per_position, terms.size(), DIGITS / width);
    for (const Term& term : terms) {
        by_digit.next_point(term.point);
        visit_digits(term.factor, width, [&](size_t position, int digit) {
            by_digit.put(position * per_position + static_cast<size_t>(std::abs(digit)) / 2,
                         digit < 0);
        });
    }
    Buckets by_position(DIGITS + width, DIGITS * per_position, 3);
    const auto digit_sums = std::move(by_digit).sums();
    for (size_t i = 0; i < digit_sums.size(); ++i) {
        if (digit_sums[i]) {
            by_position.next_point(*digit_sums[i]);
            visit_digits(uint256{i % per_position * 2 + 1}, 2, [&](size_t position, int digit) {
                by_position.put(i / per_position + position, digit < 0);
            });
        }
    }
    const auto position_sums = std::move(by_position).sums();
    Point out{};
    for (auto sum = position_sums.rbegin(); sum != position_sums.rend(); ++sum) {
        double_point(out);
        if (*sum) {
            add_any(out, **sum);
        }
    }
    return out;
}

}  // namespace otento::crypto::points

#endif
