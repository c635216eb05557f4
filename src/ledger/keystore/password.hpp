// Passwords from a file, which is rarely saved the way it was typed.
#pragma once

#include <common/base/result.hpp>
#include <ledger/keystore/key_file.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::keystore {

/// One line of a password file.
struct Password {
    /// As it was typed, for a new key. Empty where the file is in an encoding that nobody can tell.
    std::optional<std::string> text{};
    std::string why_no_text{};  ///< Names the file and the way out.
    /// The line's bytes, where they are others: with a byte-order mark, in UTF-16, in a code page.
    /// geth takes those, and a key that it made with such a file opens with them only.
    std::optional<std::string> as_saved{};
};

/// The lines of a password file, at least one; what stands behind the last line break does not
/// count if it is empty. Who needs more passwords takes the last one again, as with geth.
[[nodiscard]] Result<std::vector<Password>, std::string> read_passwords(const std::string& path);

/// What may be wrong with a password that does not open a key, or will be with one for a new key: "
/// (it ends with a space)", " (it is empty)"; empty if nothing is odd.
[[nodiscard]] std::string password_hint(std::string_view password);

/// Asks `open` for both forms until one succeeds.
/// @param open  From a string_view to a Result with a text as its error.
template <typename Open>
[[nodiscard]] auto open_with(const Password& password, const Open& open) {
    auto opened = open(password.text.value_or(password.as_saved.value_or(std::string())));
    if (!opened && password.text && password.as_saved) {
        auto again = open(*password.as_saved);
        if (again) {
            return again;
        }
    }
    if (!opened && password.text && opened.error() == WRONG_PASSWORD) {
        return decltype(opened)(Err(opened.error() + password_hint(*password.text)));
    }
    return opened;
}

}  // namespace otento::keystore
