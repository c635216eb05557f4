#include <common/tlog/lines.hpp>

#include <common/base/base64.hpp>
#include <common/base/printable.hpp>
#include <common/base/utf8.hpp>
#include <common/tlog/tree.hpp>

#include <charconv>

namespace otento::tlog {

std::optional<std::string_view> take_line(std::string_view& text) {
    const size_t end = text.find('\n');
    if (end == std::string_view::npos) {
        return std::nullopt;
    }
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(end + 1);
    return line;
}

std::optional<uint64_t> parse_decimal(std::string_view text) {
    if (text.empty() || (text.size() > 1 && text.front() == '0')) {
        return std::nullopt;
    }
    uint64_t value = 0;
    const char* const end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, value);
    if (error != std::errc{} || stop != end || value > TREE_SIZE_MAX) {
        return std::nullopt;
    }
    return value;
}

std::optional<Hash> parse_hash(std::string_view text) {
    const auto bytes = from_base64(text);
    if (!bytes || bytes->size() != Hash::SIZE) {
        return std::nullopt;
    }
    return Hash::from(*bytes);
}

bool is_note_text(std::string_view text) {
    while (!text.empty()) {
        const Utf8Character character = first_character(text);
        if (character.size == 0 || (character.code < U' ' && character.code != U'\n')) {
            return false;
        }
        text.remove_prefix(character.size);
    }
    return true;
}

std::string quoted_excerpt(std::string_view text) {
    constexpr size_t EXCERPT_BYTES_MAX = 200;
    std::string out = "\"";
    out += printable(text.substr(0, EXCERPT_BYTES_MAX));
    out += text.size() > EXCERPT_BYTES_MAX ? "...\"" : "\"";
    return out;
}

Err<Error> malformed(std::string message) {
    return Err(Error{Failure::malformed, std::move(message)});
}

}  // namespace otento::tlog
