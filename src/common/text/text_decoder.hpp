// Incrementally decodes the bytes of a text file to UTF-8.
#pragma once

#include <string>
#include <string_view>

namespace otento::text {

/// Decodes UTF-8 or UTF-16 text, with or without a byte-order mark, and detects the encoding
/// automatically. Other encodings cannot be told apart reliably and are rejected.
class TextDecoder {
  public:
    /// Decodes the next bytes and appends them to `out` as UTF-8, without a byte-order mark and
    /// with \n line endings.
    ///
    /// @param last True if no more bytes follow.
    /// @return False if the bytes are not valid text; error() then gives the reason.
    [[nodiscard]] bool feed(std::string_view bytes, bool last, std::string& out);

    /// Returns why decoding failed and how to fix the file. line() returns the line number of the
    /// error.
    [[nodiscard]] const std::string& error() const noexcept { return error_; }
    [[nodiscard]] size_t line() const noexcept { return line_; }

  private:
    enum class Encoding { unknown, utf8, utf16_little, utf16_big };

    /// Decodes `bytes` as UTF-8, appends the text to `out` and returns the number of bytes
    /// consumed.
    size_t take_utf8(std::string_view bytes, bool last, std::string& out);
    size_t take_utf16(std::string_view bytes, bool last, std::string& out);
    void append_lines(std::string_view text, std::string& out);

    Encoding encoding_ = Encoding::unknown;
    std::string rest_;  ///< Incomplete character left over from the previous call to feed().
    bool after_return_ = false;
    size_t line_ = 1;
    std::string error_;
};

}  // namespace otento::text
