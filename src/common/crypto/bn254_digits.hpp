// Numbers in non-adjacent form: digits of few values, most of them zero. Internal to crypto.
#pragma once

#include <cstddef>
#include <cstdint>

namespace otento::crypto::bn254 {

/// Least significant first; the last one is positive.
struct Digits {
    int8_t at[130] = {};
    size_t size = 0;
};

/// Digits that are zero, or odd and below 2^(WIDTH - 1) in size with WIDTH - 1 zeros after them.
/// @param value  Below 2^128 - 2^WIDTH.
template <int WIDTH>
constexpr Digits non_adjacent_form(unsigned __int128 value) noexcept {
    Digits out;
    for (size_t place = 0; value != 0;) {
        if ((value & 1) == 0) {
            const int zeros = __builtin_ctzll(static_cast<uint64_t>(value) | uint64_t{1} << 63);
            value >>= zeros;
            place += static_cast<size_t>(zeros);
            continue;
        }
        int digit = static_cast<int>(value & ((1U << WIDTH) - 1));
        digit -= digit >= 1 << (WIDTH - 1) ? 1 << WIDTH : 0;
        value -= static_cast<unsigned __int128>(digit);
        out.at[place] = static_cast<int8_t>(digit);
        out.size = place + 1;
    }
    return out;
}

}  // namespace otento::crypto::bn254
