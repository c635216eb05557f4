// Bytes of a text file to UTF-8, piece by piece.
#pragma once

#include <string>
#include <string_view>

namespace otento::text {

/// Finds out the encoding by itself: UTF-8 or UTF-16, with a byte-order mark or without. All others
/// cannot be told from each other and are refused.
class TextDecoder {
  public:
    /// Appends the text of the next bytes to `out`, without a mark, lines ended by \n.
    /// @param last  No more bytes follow.
    /// @return      False if the bytes are no such text: see trouble().
    [[nodiscard]] bool feed(std::string_view bytes, bool last, std::string& out);

    /// What is wrong and how to repair it, and the line it stands in.
    [[nodiscard]] const std::string& trouble() const noexcept { return trouble_; }
    [[nodiscard]] size_t line() const noexcept { return line_; }

  private:
    enum class Encoding { unknown, utf8, utf16_little, utf16_big };

    /// Both return how many bytes they have taken.
    size_t take_utf8(std::string_view bytes, bool last, std::string& out);
    size_t take_utf16(std::string_view bytes, bool last, std::string& out);
    void append_lines(std::string_view text, std::string& out);

    Encoding encoding_ = Encoding::unknown;
    std::string rest_;  ///< Of the last bytes: a character that was cut.
    bool after_return_ = false;
    size_t line_ = 1;
    std::string trouble_;
};

}  // namespace otento::text
