// The languages in which the wallet writes to users. Each one has a file in catalogs/.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::inline messages {

struct Language {
    std::string_view code = "en";  ///< As it is stored and shown in the API.
    friend bool operator==(Language, Language) = default;
};

/// Returns all languages, English first.
[[nodiscard]] std::vector<Language> languages();
/// Returns their codes as one text.
[[nodiscard]] std::string language_codes(std::string_view separator = "|");
/// Returns the language with this code, or nothing if the wallet lacks it.
[[nodiscard]] std::optional<Language> language_from(std::string_view code);

}  // namespace otento::inline messages
