// Decodes UTF-8 one character at a time (Unicode 15, table 3-7).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace otento {

/// A decoded code point and its encoded size in bytes. `size` is 0 if the input was not valid
/// UTF-8.
struct Utf8Character {
    char32_t code = 0;
    size_t size = 0;
};

/// Decodes the first character of `text`. Overlong forms, surrogates and values above U+10FFFF are
/// invalid and give a `size` of 0.
[[nodiscard]] constexpr Utf8Character first_character(std::string_view text) noexcept {
    if (text.empty()) {
        return {};
    }
    const auto byte = [&](size_t i) { return static_cast<uint8_t>(text[i]); };
    const uint8_t lead = byte(0);
    if (lead < 0x80) {
        return {lead, 1};
    }
    const size_t size = lead < 0xc2 ? 0 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : lead < 0xf5 ? 4 : 0;
    if (size == 0 || text.size() < size) {
        return {};
    }
    char32_t code = lead & (0x7f >> size);
    for (size_t i = 1; i < size; ++i) {
        if ((byte(i) & 0xc0) != 0x80) {
            return {};
        }
        code = code << 6 | (byte(i) & 0x3f);
    }
    constexpr char32_t SMALLEST[] = {0, 0, 0x80, 0x800, 0x10000};
    const bool surrogate = code >= 0xd800 && code < 0xe000;
    return code < SMALLEST[size] || surrogate || code > 0x10ffff ? Utf8Character{}
                                                                 : Utf8Character{code, size};
}

}  // namespace otento
