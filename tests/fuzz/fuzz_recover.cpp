// Every way to recover signatures must give what libsecp256k1 gives one by one.
//
// Input: pieces of 98 bytes: kind, hash, r, s, parity. By its kind a piece is taken as it is, or
// its r becomes the x of a small multiple of the base point, so that sums meet equal and opposite
// points. The last three bytes also name a hint, a byte of it, and how that is spoiled.
#include <common/crypto/testing/recovery.hpp>

#include <cstdlib>
#include <vector>

namespace {

using namespace otento;
using namespace otento::crypto;

constexpr size_t PIECE_SIZE = 98;
constexpr size_t PIECES_MAX = 80;  // More than are handled in one go.

uint256 number(BytesView piece, size_t at) {
    return uint256::load_be32(piece.data() + at);
}

SignedHash read(BytesView piece) {
    SignedHash out{Hash::from(piece.subspan(1, 32)),
                   {number(piece, 33), number(piece, 65), (piece[97] & 1) != 0}};
    if (piece[0] % 4 == 0) {
        return out;
    }
    const uint256 factor = piece[0] % 4 == 1 ? uint256{piece[33]} : number(piece, 33) >> 128;
    const auto point = public_key(factor.to_be());
    if (!point) {
        return out;
    }
    out.signature.r = uint256::load_be32(point->data());
    if (piece[0] % 4 == 3) {
        out.signature.s = out.signature.s >> 248;
        out.hash = (out.signature.s * factor).to_be();  // The sum is infinity, or a double.
    }
    return out;
}

bool passes_spoiled(std::span<const SignedHash> in, BytesView how) {
    testing::Keys keys(in.size());
    std::vector<MaybeHint> hints(in.size());
    recover_many(RecoveryPath::points, in, keys.data(), hints.data());
    MaybeHint& hint = hints[how[0] % in.size()];
    const MaybeHint before = hint;
    const auto key = keys[how[0] % in.size()];
    if (how[2] == 0 || !hint) {
        hint = hints[how[1] % in.size()];
    } else {
        (how[1] < 128 ? hint->key[how[1] % 64] : hint->r_y[how[1] % 32]) ^= how[2];
    }
    const bool is_false = hint && (before ? hint != before : hint->key != key);
    return is_false && points::verify_batch(in, hints);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    std::vector<SignedHash> in;
    for (size_t at = 0; at + PIECE_SIZE <= size && in.size() < PIECES_MAX; at += PIECE_SIZE) {
        in.push_back(read({data + at, PIECE_SIZE}));
    }
    testing::Keys expected(in.size());
    recover_many(RecoveryPath::one_by_one, in, expected.data());
    if (testing::find_disagreement(in, expected)) {
        std::abort();
    }
    if (uses_hints() && !in.empty() && passes_spoiled(in, {data + size - 3, 3})) {
        std::abort();
    }
    return 0;
}
