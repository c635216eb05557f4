// Recovery of many keys: scalars here, points in vector lanes or in groups as the machine allows,
// and one by one with libsecp256k1 for what is left.
#include <common/crypto/secp256k1.hpp>

#include <common/base/result.hpp>
#include <common/crypto/secp256k1_batch.hpp>
#include <common/crypto/secp256k1_lanes.hpp>
#include <common/crypto/secp256k1_paths.hpp>
#include <common/crypto/secp256k1_points.hpp>
#include <common/crypto/secp256k1_scalar.hpp>

#include <secp256k1.h>

#include <array>
#include <memory>

namespace otento::crypto {
namespace {

using lanes::LANES;

/// Signatures that share one inversion.
constexpr size_t GROUP_MAX = points::SUMS_MAX;

bool have_lanes() noexcept {
#if defined(__x86_64__)
    static const bool AVAILABLE =
        __builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512ifma");
    return AVAILABLE;
#else
    return false;
#endif
}

void split_limbs(const PublicKey& point, uint64_t (&out)[2][lanes::LIMBS]) noexcept {
    for (size_t which = 0; which < 2; ++which) {
        uint256 rest = uint256::load_be32(point.data() + which * 32);
        for (uint64_t& limb : out[which]) {
            limb = rest.low64() & ((uint64_t{1} << 52) - 1);
            rest = rest >> 52;
        }
    }
}

class TableMaker {
  public:
    /// Made when first asked for, in 3 ms.
    static const lanes::BaseTables& tables() noexcept {
        static const std::unique_ptr<const lanes::BaseTables> TABLES = TableMaker().make();
        return *TABLES;
    }

  private:
    std::unique_ptr<const lanes::BaseTables> make() {
        auto out = std::make_unique<lanes::BaseTables>();
        Hash one;
        one.bytes[31] = 1;
        Hash far;
        far.bytes[15] = 1;  // 2^128
        fill(one, out->points[0]);
        fill(far, out->points[1]);
        secp256k1_context_destroy(context_);
        return out;
    }

    void fill(const Hash& factor, uint64_t (&out)[lanes::BASE_MULTIPLES + 1][2][lanes::LIMBS]) {
        secp256k1_pubkey first;
        ASSERT(secp256k1_ec_pubkey_create(context_, &first, factor.data()) == 1);
        secp256k1_pubkey multiple = first;
        for (size_t i = 1; i <= lanes::BASE_MULTIPLES; ++i) {
            if (i > 1) {
                const secp256k1_pubkey last = multiple;
                const secp256k1_pubkey* const terms[] = {&last, &first};
                ASSERT(secp256k1_ec_pubkey_combine(context_, &multiple, terms, 2) == 1);
            }
            uint8_t bytes[65];
            size_t size = sizeof bytes;
            secp256k1_ec_pubkey_serialize(context_, bytes, &size, &multiple,
                                          SECP256K1_EC_UNCOMPRESSED);
            split_limbs(PublicKey::from({bytes + 1, 64}), out[i]);
        }
    }

    secp256k1_context* const context_ = secp256k1_context_create(SECP256K1_CONTEXT_SIGN);
};

/// Signed digits of a number of two's complement below 2^129, of `bits` bits each.
/// @param out  Of the first digit; the next ones are LANES further.
void write_digits(uint256 number, unsigned bits, size_t count, int16_t* out) noexcept {
    const bool negative = number.negative();
    if (negative) {
        number = uint256{} - number;
    }
    const int base = 1 << bits;
    int carry = 0;
    for (size_t i = 0; i < count; ++i) {
        int digit = static_cast<int>(number.low64() & static_cast<uint64_t>(base - 1)) + carry;
        carry = digit > base / 2 ? 1 : 0;
        digit -= carry * base;
        out[i * LANES] = static_cast<int16_t>(negative ? -digit : digit);
        number = number >> bits;
    }
    ASSERT(carry == 0);
}

/// A batch of at most GROUP_MAX signatures.
class Group {
  public:
    /// @param out  Empty where the formulas leave a case out, or there is no key.
    Group(std::span<const SignedHash> in, MaybeHint* out) : in_(in), out_(out) {}

    void run(RecoveryPath path) {
        for (size_t i = 0; i < in_.size(); ++i) {
            inverses_[i] = in_range(in_[i].signature) ? in_[i].signature.r : uint256{1};
        }
        scalar::invert_all({inverses_.data(), in_.size()});
        if (path == RecoveryPath::points) {
            run_points();
        } else {
            for (size_t i = 0; i < in_.size(); i += LANES) {
                run_lanes(i, std::min(LANES, in_.size() - i));
            }
        }
        for (size_t i = 0; i < in_.size(); ++i) {
            if (!in_range(in_[i].signature)) {
                out_[i].reset();
            }
        }
    }

  private:
    /// A signature out of range is handled as another one is, and dropped at the end.
    [[nodiscard]] static bool in_range(const Signature& signature) noexcept {
        return scalar::is_unit(signature.r) && scalar::is_unit(signature.s);
    }

    void run_points() {
        std::array<points::Sum, GROUP_MAX> sums;
        for (size_t i = 0; i < in_.size(); ++i) {
            sums[i] = sum_of(i);
        }
        points::add_up({sums.data(), in_.size()}, out_);
    }

    void run_lanes(size_t begin, size_t count) {
        for (size_t lane = 0; lane < LANES; ++lane) {
            fill_lane(lane, begin + std::min(lane, count - 1));
        }
        lanes::Points points;
        sum(points);
        for (size_t lane = 0; lane < count; ++lane) {
            out_[begin + lane].reset();
            if (points.known[lane]) {
                out_[begin + lane] = {.key = PublicKey::from(points.xy[lane]),
                                      .r_y = Hash::from(points.r_y[lane])};
            }
        }
    }

    /// SEC 1, 4.1.6: the key is s/r R - hash/r G.
    [[nodiscard]] points::Sum sum_of(size_t i) const {
        const SignedHash& signed_hash = in_[i];
        const Signature& signature = signed_hash.signature;
        const bool usable = in_range(signature);
        const uint256 hash = scalar::reduce(uint256::from(signed_hash.hash));
        const uint256 of_base = scalar::multiply(hash, inverses_[i]);
        return {.x = usable ? signature.r : uint256{1},
                .odd = signature.y_parity,
                .factors = scalar::split(
                    scalar::multiply(usable ? signature.s : uint256{1}, inverses_[i])),
                .base = of_base.is_zero() ? of_base : SECP256K1_N - of_base};
    }

    void fill_lane(size_t lane, size_t i) {
        const points::Sum sum = sum_of(i);
        uint256 x = sum.x;
        for (size_t limb = 0; limb < lanes::LIMBS; ++limb) {
            sums_.x[limb][lane] = x.low64() & ((uint64_t{1} << 52) - 1);
            x = x >> 52;
        }
        sums_.odd[lane] = sum.odd;
        write_digits(sum.factors.first, lanes::DIGIT_BITS, lanes::DIGITS, &sums_.point[0][0][lane]);
        write_digits(sum.factors.second, lanes::DIGIT_BITS, lanes::DIGITS,
                     &sums_.point[1][0][lane]);
        const auto& base = sum.base.limbs;
        write_digits({base[0], base[1], 0, 0}, lanes::BASE_DIGIT_BITS, lanes::BASE_DIGITS,
                     &sums_.base[0][0][lane]);
        write_digits({base[2], base[3], 0, 0}, lanes::BASE_DIGIT_BITS, lanes::BASE_DIGITS,
                     &sums_.base[1][0][lane]);
    }

    void sum(lanes::Points& out) const noexcept {
#if defined(__x86_64__)
        lanes::sum_avx512(sums_, TableMaker::tables(), out);
#else
        std::fill(std::begin(out.known), std::end(out.known), false);
#endif
    }

    std::span<const SignedHash> in_;
    MaybeHint* out_;
    std::array<uint256, GROUP_MAX> inverses_;
    lanes::Sums sums_;
};

RecoveryPath best_path(size_t count) noexcept {
    constexpr size_t LANES_MIN = 3;  // Lanes that stay empty cost as much as full ones.
    return available(RecoveryPath::lanes) && count >= LANES_MIN ? RecoveryPath::lanes
           : available(RecoveryPath::points)                    ? RecoveryPath::points
                                                                : RecoveryPath::one_by_one;
}

/// Whether so many hints are checked faster than their keys are recovered.
bool worth_a_check(size_t hinted) noexcept {
    constexpr size_t AGAINST_LANES_MIN = 128;
    return uses_hints() && hinted >= (have_lanes() ? AGAINST_LANES_MIN : HINTS_MIN);
}

}  // namespace

bool available(RecoveryPath path) noexcept {
    switch (path) {
        case RecoveryPath::lanes:
            return have_lanes();
        case RecoveryPath::points:
            return points::available();
        case RecoveryPath::one_by_one:
            return true;
    }
    return false;
}

void recover_many(RecoveryPath path, std::span<const SignedHash> in, std::optional<PublicKey>* out,
                  MaybeHint* hints) {
    std::array<MaybeHint, GROUP_MAX> found;
    for (size_t done = 0; done < in.size(); done += GROUP_MAX) {
        const auto group = in.subspan(done, std::min(GROUP_MAX, in.size() - done));
        if (path != RecoveryPath::one_by_one) {
            Group(group, found.data()).run(path);
        }
        for (size_t i = 0; i < group.size(); ++i) {
            out[done + i] =
                found[i] ? found[i]->key : recover_by_library(group[i].hash, group[i].signature);
        }
        if (hints != nullptr) {
            std::copy_n(found.begin(), group.size(), hints + done);
        }
    }
}

std::optional<PublicKey> recover(const Hash& hash, const Signature& signature) noexcept {
    const SignedHash one{hash, signature};
    std::optional<PublicKey> out;
    recover_many({&one, 1}, &out);
    return out;
}

void recover_many(std::span<const SignedHash> in, std::optional<PublicKey>* out) {
    recover_many(best_path(in.size()), in, out);
}

bool uses_hints() noexcept {
    return points::available();
}

size_t recover_hinted(std::span<const SignedHash> in, std::span<MaybeHint> hints,
                      std::optional<PublicKey>* out) {
    ASSERT(hints.size() == in.size());
    const auto hinted = static_cast<size_t>(std::ranges::count_if(hints, &MaybeHint::has_value));
    if (!worth_a_check(hinted) || !points::verify_batch(in, hints)) {
        recover_many(best_path(in.size()), in, out, hints.data());
        return 0;
    }
    std::vector<SignedHash> rest;
    for (size_t i = 0; i < in.size(); ++i) {
        if (!hints[i]) {
            rest.push_back(in[i]);
        }
    }
    std::vector<std::optional<PublicKey>> keys(rest.size());
    std::vector<MaybeHint> made(rest.size());
    recover_many(best_path(rest.size()), rest, keys.data(), made.data());
    for (size_t i = 0, next = 0; i < in.size(); ++i) {
        if (hints[i]) {
            out[i] = hints[i]->key;
        } else {
            out[i] = keys[next];
            hints[i] = made[next++];
        }
    }
    return hinted;
}

size_t recovery_piece(size_t count, size_t hinted) noexcept {
    constexpr size_t BATCH_MAX = 1024;  // Larger ones are hardly cheaper by the signature.
    if (!worth_a_check(hinted) || hinted < count / 2) {
        return GROUP_MAX;
    }
    const size_t pieces = (count + BATCH_MAX - 1) / BATCH_MAX;
    return (count + pieces - 1) / pieces;
}

}  // namespace otento::crypto
