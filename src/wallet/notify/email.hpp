// Writes a notification as an email (RFC 5322) with a plain and an HTML part (RFC 2046).
#pragma once

#include <wallet/messages/language.hpp>

#include <cstdint>
#include <string>

namespace otento::notify {

struct Email {
    std::string id{};  ///< Letters and digits that become the left part of the Message-ID.
    std::string sender_name{};
    std::string from{};  ///< Must be deliverable, like `to`.
    std::string to{};
    uint64_t at_ms = 0;
    Language language = Language{};
    std::string sentence{};  ///< The subject and the first paragraph.
    std::string quote{};     ///< What the other user wrote, or empty.
    std::string link{};
    std::string settings_link{};
};

/// Returns true if an address is ASCII and needs no quoting in a header or an SMTP command.
[[nodiscard]] bool is_deliverable_address(std::string_view address) noexcept;
/// Returns text as RFC 2047 encoded words on folded lines. Control characters become spaces.
[[nodiscard]] std::string encode_header_text(std::string_view text);
/// Returns the complete message, which is ASCII with CRLF line ends.
[[nodiscard]] std::string encode_email(const Email& email);

}  // namespace otento::notify
