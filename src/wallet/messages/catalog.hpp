// The texts of all messages, as the build embeds them from catalogs/*.json.
#pragma once

#include <wallet/messages/message.hpp>

#include <span>

namespace otento::inline messages {

struct CatalogEntry {
    std::string_view id;
    std::string_view text;  ///< An argument appears as {name}, or as {name*} if it is a message.
    bool was_stored;        ///< True if earlier releases may have stored the English text.
};

struct Catalog {
    std::string_view language;
    std::span<const CatalogEntry> entries;  ///< Sorted by ID.
};
/// Returns the catalogs, English first.
[[nodiscard]] std::span<const Catalog> catalogs() noexcept;

/// A catalog's text, split at its arguments.
struct Pattern {
    struct Slot {
        std::string_view name;
        bool is_message;
    };
    explicit Pattern(std::string_view text);

    std::vector<std::string_view> literals;  ///< The texts before, between and after the slots.
    std::vector<Slot> slots;
};

/// Returns the message whose English text an earlier release has stored, or the text itself if no
/// entry matches. The time that it takes has a fixed upper bound.
[[nodiscard]] Message recognize_stored_text(std::string_view text);

}  // namespace otento::inline messages
