// Four inputs at a time; compiled with -mavx2.
#include <common/crypto/keccak_lanes.hpp>

namespace otento::crypto::keccak {
namespace {

using Vector [[gnu::vector_size(32)]] = uint64_t;

}  // namespace

void many_avx2(const Input* inputs, size_t count, uint8_t* outputs) noexcept {
    Lanes<Vector>(inputs, count, outputs).run();
}

}  // namespace otento::crypto::keccak
