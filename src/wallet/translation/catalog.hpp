// Translates finished messages by matching them against the patterns of a catalog.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::translation {

/// An immutable list of message patterns and their translations.
class Catalog {
  public:
    /// Reads a gettext PO file in which each string is on one line.
    explicit Catalog(std::string_view po);

    /// Returns the translation of a message, or the message itself if no pattern matches. The time
    /// that it takes has a fixed upper bound.
    [[nodiscard]] std::string translate(std::string_view message) const;

  private:
    struct Entry {
        std::vector<std::string>
            literals{};  ///< The texts before, between and after the arguments.
        std::string translation{};
    };
    /// Tries the entries in order. Each attempt to match reduces `budget` by the message's size.
    [[nodiscard]] std::optional<std::string> find(std::string_view message, size_t& budget) const;
    [[nodiscard]] std::string fill(std::string_view translation,
                                   const std::vector<std::string_view>& arguments,
                                   size_t& budget) const;

    std::vector<Entry> entries_;
};

/// Returns the text of ja.po.
[[nodiscard]] std::string_view japanese_po() noexcept;
/// Returns the Japanese translation of one of the wallet's English messages.
[[nodiscard]] std::string to_japanese(std::string_view message);

}  // namespace otento::translation
