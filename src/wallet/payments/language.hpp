// The languages in which the wallet writes to users.
#pragma once

#include <optional>
#include <string_view>

namespace otento::payments {

enum class Language { en, ja };

/// Returns the language's code, as it is stored and shown in the API.
[[nodiscard]] constexpr std::string_view to_string(Language language) noexcept {
    return language == Language::ja ? "ja" : "en";
}

/// Returns the language with this code, or nothing if the wallet lacks it.
[[nodiscard]] constexpr std::optional<Language> language_from(std::string_view code) noexcept {
    if (code != "en" && code != "ja") {
        return std::nullopt;
    }
    return code == "ja" ? Language::ja : Language::en;
}

/// A text in both languages.
struct Wording {
    std::string_view en;
    std::string_view ja;

    [[nodiscard]] constexpr std::string_view in(Language language) const noexcept {
        return language == Language::ja ? ja : en;
    }
};

}  // namespace otento::payments
