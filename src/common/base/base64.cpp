#include <common/base/base64.hpp>

#include <algorithm>
#include <array>

namespace otento {
namespace {

constexpr std::string_view BASE64_DIGITS =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::string_view BASE64URL_DIGITS =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
constexpr uint8_t NO_DIGIT = 0xff;

using DigitValues = std::array<uint8_t, 256>;

constexpr DigitValues values_of(std::string_view digits) {
    DigitValues out{};
    out.fill(NO_DIGIT);
    for (size_t i = 0; i < digits.size(); ++i) {
        out[static_cast<uint8_t>(digits[i])] = static_cast<uint8_t>(i);
    }
    return out;
}

constexpr DigitValues BASE64_VALUES = values_of(BASE64_DIGITS);
constexpr DigitValues BASE64URL_VALUES = values_of(BASE64URL_DIGITS);

/// Encodes `bytes` with the 64-character alphabet `digits`, without padding.
std::string encode_digits(BytesView bytes, std::string_view digits) {
    std::string out;
    out.reserve((bytes.size() + 2) / 3 * 4);
    for (size_t at = 0; at < bytes.size(); at += 3) {
        const size_t count = std::min<size_t>(3, bytes.size() - at);
        uint32_t bits = 0;
        for (size_t i = 0; i < 3; ++i) {
            bits = bits << 8 | (i < count ? bytes[at + i] : 0U);
        }
        for (size_t i = 0; i <= count; ++i) {
            out.push_back(digits[bits >> (18 - 6 * i) & 63]);
        }
    }
    return out;
}

std::optional<Bytes> decode_digits(std::string_view text, const DigitValues& values) {
    Bytes out;
    out.reserve((text.size() + 3) / 4 * 3);
    for (size_t at = 0; at < text.size(); at += 4) {
        const size_t digits = std::min<size_t>(4, text.size() - at);
        uint32_t bits = 0;
        for (size_t i = 0; i < 4; ++i) {
            const uint8_t value = i < digits ? values[static_cast<uint8_t>(text[at + i])] : 0;
            if (value == NO_DIGIT) {
                return std::nullopt;
            }
            bits = bits << 6 | value;
        }
        for (size_t i = 0; i + 1 < digits; ++i) {
            out.push_back(static_cast<uint8_t>(bits >> (16 - 8 * i)));
        }
        // A single trailing digit cannot hold a byte, and unused trailing bits must be zero.
        const uint32_t rest = bits & ((1U << (8 * (4 - digits))) - 1);
        if (digits == 1 || rest != 0) {
            return std::nullopt;
        }
    }
    return out;
}

}  // namespace

std::string to_base64(BytesView bytes) {
    std::string out = encode_digits(bytes, BASE64_DIGITS);
    out.append((4 - out.size() % 4) % 4, '=');
    return out;
}

std::optional<Bytes> from_base64(std::string_view text) {
    if (text.size() % 4 != 0) {
        return std::nullopt;
    }
    text.remove_suffix(text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0);
    return decode_digits(text, BASE64_VALUES);
}

std::string to_base64url(BytesView bytes) {
    return encode_digits(bytes, BASE64URL_DIGITS);
}

std::optional<Bytes> from_base64url(std::string_view text) {
    return decode_digits(text, BASE64URL_VALUES);
}

}  // namespace otento
