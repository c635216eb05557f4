#include <ledger/config/json_position.hpp>

#include <common/base/ascii.hpp>
#include <common/base/hex.hpp>
#include <ledger/config/spelling.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::config {
namespace {

/// Maximum length of a JSON key in the path that an error message shows. It is long enough for a
/// 32-byte storage key in hex.
constexpr size_t NAME_BYTES_MAX = 80;

bool is_digit(char c) noexcept {
    return c >= '0' && c <= '9';
}

bool is_word(char c) noexcept {
    return is_digit(c) || (lower(c) >= 'a' && lower(c) <= 'z') || c == '_' || c == '$';
}

/// Returns true if `c` ends a number or a keyword. Every non-ASCII byte does.
bool ends_token(char c) noexcept {
    return static_cast<uint8_t>(c) >= 0x80 ||
           std::string_view(" \t\r\n,:[]{}\"").find(c) != std::string_view::npos;
}

/// Scans JSON text by the grammar of RFC 8259. Its methods return false when the scan stops at the
/// target offset or at a syntax error.
class JsonScanner {
  public:
    JsonScanner(std::string_view text, size_t target) : text_(text), target_(target) {}

    JsonPosition go() {
        skip_space();
        if (at_end() && target_ > at_) {
            return {.offset = 0, .path = {}, .fault = "the file is empty"};
        }
        if (value(1)) {
            skip_space();
            if (!at_end()) {
                (void)wrong(at_, peek() == '}' || peek() == ']'
                                     ? fmt::format("unmatched '{}'", peek())
                                     : comment().value_or("unexpected text after the JSON value: " +
                                                          describe_character(rest())));
            }
        }
        return std::move(position_);
    }

  private:
    [[nodiscard]] bool at_end() const noexcept { return at_ == text_.size(); }
    [[nodiscard]] char peek() const noexcept { return at_end() ? '\0' : text_[at_]; }
    [[nodiscard]] std::string_view rest() const noexcept { return text_.substr(at_); }

    void skip_space() noexcept {
        at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
    }

    [[nodiscard]] bool wrong(size_t offset, std::string why) {
        position_.offset = offset;
        position_.fault = std::move(why);
        return false;
    }

    [[nodiscard]] std::optional<std::string> comment() const {
        const bool found = rest().starts_with("//") || rest().starts_with("/*") || peek() == '#';
        return found ? std::optional<std::string>("JSON does not allow comments: remove this one")
                     : std::nullopt;
    }

    /// Records a syntax error that says `wanted` was expected at the current position. Always
    /// returns false.
    [[nodiscard]] bool want(const std::string& wanted) {
        if (at_end()) {
            return wrong(at_, fmt::format("the text ends here: expected {}", wanted));
        }
        if (peek() == ',') {
            return wrong(at_, "unexpected comma");
        }
        if (const auto found = comment()) {
            return wrong(at_, *found);
        }
        const size_t end =
            static_cast<size_t>(std::ranges::find_if_not(rest(), is_word) - rest().begin());
        const std::string_view word = rest().substr(0, std::min(end, NAME_BYTES_MAX));
        return wrong(at_, fmt::format("expected {}, found {}", wanted,
                                      word.empty() ? describe_character(rest())
                                                   : fmt::format("'{}' without quotes", word)));
    }

    bool value(size_t depth) {
        skip_space();
        if (at_ >= target_) {
            position_.offset = at_;
            return false;
        }
        if (depth > JSON_DEPTH_MAX) {
            return wrong(
                at_, fmt::format("JSON objects and lists must not be nested deeper than {} levels",
                                 JSON_DEPTH_MAX));
        }
        switch (peek()) {
            case '{':
                return members(depth);
            case '[':
                return elements(depth);
            case '"':
                return string();
            default:
                return scalar();
        }
    }

    /// Scans a number, true, false or null.
    bool scalar() {
        const size_t end = static_cast<size_t>(
            std::find_if(text_.begin() + static_cast<ptrdiff_t>(at_), text_.end(), ends_token) -
            text_.begin());
        const std::string_view token = text_.substr(at_, end - at_);
        const char first = token.empty() ? '\0' : token.front();
        if (first == '-' || is_digit(first)) {
            if (!number(token)) {
                return wrong(at_, fmt::format("{} is not a valid JSON number: put it in quotes",
                                              token.substr(0, NAME_BYTES_MAX)) +
                                      spelling_hint(token));
            }
        } else if (token != "true" && token != "false" && token != "null") {
            for (const std::string_view word : {"true", "false", "null"}) {
                if (equal_ignoring_case(token, word)) {
                    return wrong(at_, fmt::format("{} must be written {}", token, word));
                }
            }
            return want("a value");
        }
        at_ = end;
        return true;
    }

    static bool number(std::string_view token) noexcept {
        const auto skip = [&](std::string_view any) {
            const bool found = !token.empty() && any.find(token.front()) != std::string_view::npos;
            token.remove_prefix(found ? 1 : 0);
            return found;
        };
        const auto digits = [&] {
            const size_t before = token.size();
            while (skip("0123456789")) {
            }
            return before - token.size();
        };
        skip("-");
        const bool zero = token.starts_with('0');
        const size_t whole = digits();
        return whole != 0 && (!zero || whole == 1) && (!skip(".") || digits() != 0) &&
               (!skip("eE") || (skip("+-"), digits() != 0)) && token.empty();
    }

    bool string() {
        const size_t begin = at_++;
        for (; !at_end() && peek() != '"'; ++at_) {
            if (peek() == '\n' || peek() == '\r') {
                return wrong(begin, "the closing quote is missing on this line");
            }
            if (static_cast<uint8_t>(peek()) < 0x20) {
                return wrong(at_, describe_character(rest()) +
                                      " inside a string must be escaped as \\t or \\u00XX");
            }
            if (peek() == '\\' && !escape()) {
                return wrong(at_, "a backslash inside a string must be escaped as \\\\");
            }
        }
        if (at_end()) {
            return wrong(begin, "the closing quote is missing");
        }
        ++at_;
        return true;
    }

    /// Scans an escape sequence. If it is valid, returns true and leaves `at_` on its last
    /// character.
    bool escape() noexcept {
        const char kind = at_ + 1 < text_.size() ? text_[at_ + 1] : '\0';
        if (kind != 'u') {
            constexpr std::string_view KINDS = "\"\\/bfnrt";
            const bool good = KINDS.find(kind) != std::string_view::npos;
            at_ += good ? 1 : 0;
            return good;
        }
        const int first = code_unit(at_);
        const bool high = first >= 0xd800 && first < 0xdc00;
        const int second = high ? code_unit(at_ + 6) : 0;
        const bool low_alone = first >= 0xdc00 && first < 0xe000;
        if (first < 0 || low_alone || (high && (second < 0xdc00 || second >= 0xe000))) {
            return false;
        }
        at_ += high ? 11 : 5;
        return true;
    }

    /// Returns the value of the `\uXXXX` escape at offset `at`, or -1 if there is none.
    [[nodiscard]] int code_unit(size_t at) const noexcept {
        if (at + 6 > text_.size() || text_.substr(at, 2) != "\\u") {
            return -1;
        }
        int out = 0;
        for (const char c : text_.substr(at + 2, 4)) {
            const int digit = hex_digit(c);
            if (digit < 0) {
                return -1;
            }
            out = out * 16 + digit;
        }
        return out;
    }

    /// What follows a value in an object or list: another value, the closing bracket, or a syntax
    /// error that stops the scan.
    enum class Next { another, closed, stop };
    Next next(char close) {
        const size_t end = at_;
        skip_space();
        if (peek() == close) {
            ++at_;
            return Next::closed;
        }
        if (peek() != ',') {
            const std::string wanted = fmt::format("a comma or '{}'", close);
            // Report a missing comma right after the previous value, not at the start of the next
            // one.
            const bool plain = peek() == '"' || peek() == '{' || peek() == '[' || is_digit(peek());
            (void)(plain ? wrong(end, "expected " + wanted) : want(wanted));
            return Next::stop;
        }
        ++at_;
        skip_space();
        if (peek() == close) {
            (void)wrong(at_, fmt::format("unexpected comma before '{}'", close));
            return Next::stop;
        }
        return Next::another;
    }

    bool members(size_t depth) {
        ++at_;
        skip_space();
        if (peek() == '}') {
            ++at_;
            return true;
        }
        const size_t outer = position_.path.size();
        while (true) {
            skip_space();
            if (peek() != '"') {
                return want("a name in double quotes");
            }
            const size_t begin = at_ + 1;
            if (!string()) {
                return false;
            }
            position_.path += outer == 0 ? "" : ".";
            position_.path += text_.substr(begin, std::min(at_ - 1 - begin, NAME_BYTES_MAX));
            skip_space();
            if (peek() != ':') {
                return want("a colon");
            }
            ++at_;
            if (!value(depth + 1)) {
                return false;
            }
            const Next what = next('}');
            if (what == Next::stop) {
                return false;
            }
            position_.path.resize(outer);
            if (what == Next::closed) {
                return true;
            }
        }
    }

    bool elements(size_t depth) {
        ++at_;
        skip_space();
        if (peek() == ']') {
            ++at_;
            return true;
        }
        const size_t outer = position_.path.size();
        for (size_t i = 0;; ++i) {
            position_.path += outer == 0 ? fmt::format("entry {}", i + 1) : fmt::format("[{}]", i);
            if (!value(depth + 1)) {
                return false;
            }
            const Next what = next(']');
            if (what == Next::stop) {
                return false;
            }
            position_.path.resize(outer);
            if (what == Next::closed) {
                return true;
            }
        }
    }

    std::string_view text_;
    size_t target_;
    size_t at_ = 0;
    JsonPosition position_;
};

}  // namespace

JsonPosition find_position(std::string_view text, size_t offset) {
    return JsonScanner(text, offset).go();
}

}  // namespace otento::config
