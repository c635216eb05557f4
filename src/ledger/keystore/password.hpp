// Reads password files, allowing for byte-order marks, UTF-16 and other encodings that editors
// introduce.
#pragma once

#include <common/base/result.hpp>
#include <ledger/keystore/key_file.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::keystore {

/// One line of a password file.
struct Password {
    /// The password as the user typed it, which is used for new keys. Empty if the file's encoding
    /// is not recognised.
    std::optional<std::string> text{};
    /// An error message, with the file's name and the remedy, for a password that was not decoded.
    std::string why_no_text{};
    /// The line's raw bytes, if they differ from `text` because of a byte-order mark, UTF-16 or a
    /// legacy code page. geth uses the raw bytes, so a key that it encrypted with such a file opens
    /// only with them.
    std::optional<std::string> as_saved{};
};

/// Returns the passwords in a file, one per line and at least one. A final line break does not add
/// an empty password. As in geth, a caller that needs more passwords reuses the last one.
[[nodiscard]] Result<std::vector<Password>, std::string> read_passwords(const std::string& path);

/// Returns a hint about a likely mistake in a password, such as " (the password is empty)", to
/// append to a message. Returns an empty string if the password looks normal.
[[nodiscard]] std::string password_hint(std::string_view password);

/// Calls `open` with the decoded password and, if that fails, with the raw bytes. `open` takes a
/// string_view and returns a Result whose error is a message.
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
