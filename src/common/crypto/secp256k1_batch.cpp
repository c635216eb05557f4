#include <common/crypto/secp256k1_batch.hpp>

#include <common/base/random.hpp>
#include <common/crypto/secp256k1_msm.hpp>

#include <algorithm>

namespace otento::crypto::points {

#if defined(OTENTO_SECP256K1_X86)

namespace {

constexpr size_t WEIGHT_BYTES = 16;

/// Returns the curve point (x, y), or nothing if it is not on the curve. Coordinates of p or more
/// are rejected too, because they would give the same point a different address or parity.
std::optional<Affine> point_at(const uint256& x, const uint256& y) noexcept {
    const Affine out{to_field(x), to_field(y)};
    const bool is_point = to_number(out.x) == x && to_number(out.y) == y &&
                          is_zero(subtract(square(out.y), curve_at(out.x)));
    return is_point ? std::optional(out) : std::nullopt;
}

/// The equation that verifies a batch of ECDSA signatures. Over all signatures, the sum of
/// weight * (hash/s * G + r/s * Q - R) must be the point at infinity. G is the generator, Q the
/// signer's public key, R the nonce point, and each weight is random.
class Equation {
  public:
    /// Adds one ECDSA signature's terms to the batch verification equation. `hint` gives the
    /// claimed public key and the y coordinate of the nonce point R. Returns false if R is not on
    /// the curve or does not match the signature.
    [[nodiscard]] bool add_signature(const SignedHash& in, const RecoveryHint& hint,
                                     const uint256& inverse_s, const uint256& weight) {
        const auto point = point_at(in.signature.r, uint256::from(hint.r_y));
        if (!point || ((point->y.limbs[0] & 1) != 0) != in.signature.y_parity) {
            return false;
        }
        terms_.push_back({*point, uint256{} - weight});
        const uint256 share = scalar::multiply(scalar::to_form(weight), inverse_s);
        of_base_ =
            scalar::add(of_base_, scalar::multiply(share, scalar::reduce(uint256::from(in.hash))));
        keys_.push_back({&hint.key, scalar::multiply(share, in.signature.r)});
        return true;
    }

    [[nodiscard]] bool holds() && {
        // Sum the factors of each public key first, so that each key is multiplied only once.
        std::ranges::sort(keys_, [](const Key& a, const Key& b) { return *a.key < *b.key; });
        for (size_t i = 0; i < keys_.size();) {
            const PublicKey& key = *keys_[i].key;
            uint256 factor;
            for (; i < keys_.size() && *keys_[i].key == key; ++i) {
                factor = scalar::add(factor, keys_[i].factor);
            }
            const auto point =
                point_at(uint256::load_be32(key.data()), uint256::load_be32(key.data() + 32));
            if (!point) {
                return false;
            }
            add_halves(*point, factor);
        }
        add_halves({BASE_X, BASE_Y}, of_base_);
        return is_zero(multiply_and_add(terms_).z);
    }

  private:
    struct Key {
        const PublicKey* key;
        uint256 factor;
    };

    void add_halves(const Affine& point, const uint256& factor) {
        const scalar::Halves halves = scalar::split(factor);
        terms_.push_back({point, halves.first});
        terms_.push_back({{multiply(point.x, BETA), point.y}, halves.second});
    }

    std::vector<Term> terms_;
    std::vector<Key> keys_;
    uint256 of_base_;
};

}  // namespace

bool verify_batch(std::span<const SignedHash> in, std::span<const MaybeHint> hints) {
    std::vector<size_t> positions;
    std::vector<uint256> inverses;
    for (size_t i = 0; i < in.size(); ++i) {
        if (!hints[i]) {
            continue;
        }
        if (!scalar::is_unit(in[i].signature.r) || !scalar::is_unit(in[i].signature.s)) {
            return false;
        }
        positions.push_back(i);
        inverses.push_back(in[i].signature.s);
    }
    scalar::invert_all(inverses);
    Bytes weights(positions.size() * WEIGHT_BYTES);
    secure_random(weights);
    Equation equation;
    for (size_t i = 0; i < positions.size(); ++i) {
        const uint8_t* const bytes = weights.data() + i * WEIGHT_BYTES;
        const uint256 weight{load_le<uint64_t>(bytes), load_le<uint64_t>(bytes + 8), 0, 0};
        if (!equation.add_signature(in[positions[i]], *hints[positions[i]], inverses[i], weight)) {
            return false;
        }
    }
    return std::move(equation).holds();
}

#else

bool verify_batch(std::span<const SignedHash> /*in*/, std::span<const MaybeHint> /*hints*/) {
    return false;
}

#endif

}  // namespace otento::crypto::points
