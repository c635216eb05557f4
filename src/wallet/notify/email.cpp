#include <wallet/notify/email.hpp>

#include <common/base/base64.hpp>
#include <wallet/messages/ids.hpp>
#include <wallet/users/user_text.hpp>

#include <cctz/time_zone.h>
#include <fmt/format.h>

#include <algorithm>

namespace otento::notify {
namespace {

constexpr size_t ADDRESS_BYTES_MAX = 254;
/// The bytes in one encoded word, which keeps "Subject: " and the word within 76 characters.
constexpr size_t ENCODED_WORD_BYTES = 39;
constexpr size_t BASE64_LINE_CHARACTERS = 76;
/// The parts are in base64, which cannot contain this text.
constexpr std::string_view PART_BOUNDARY = "=_otento_=";

/// Returns true for the form dot-atom of RFC 5322, 3.2.3.
bool is_dot_atom(std::string_view text, std::string_view symbols) noexcept {
    const auto is_allowed = [&](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '.' || symbols.contains(c);
    };
    return !text.empty() && !text.starts_with('.') && !text.ends_with('.') &&
           !text.contains("..") && std::ranges::all_of(text, is_allowed);
}

std::string escape_html(std::string_view text) {
    std::string out;
    for (const char& c : text) {
        out += c == '&'    ? "&amp;"
               : c == '<'  ? "&lt;"
               : c == '>'  ? "&gt;"
               : c == '"'  ? "&quot;"
               : c == '\n' ? "<br>"
                           : std::string_view(&c, 1);
    }
    return out;
}

std::string encode_part(std::string_view media_type, std::string_view text) {
    std::string lines;
    for (const char& c : text) {
        lines += c == '\n' ? "\r\n" : c == '\r' ? "" : std::string_view(&c, 1);
    }
    std::string out = fmt::format(
        "--{}\r\nContent-Type: {}; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n",
        PART_BOUNDARY, media_type);
    const std::string encoded = to_base64(bytes_of(lines));
    for (size_t at = 0; at < encoded.size(); at += BASE64_LINE_CHARACTERS) {
        out += encoded.substr(at, BASE64_LINE_CHARACTERS) + "\r\n";
    }
    return out;
}

std::string plain_body(const Email& email) {
    return fmt::format("{}\n\n{}{}\n{}\n\n{}\n{}\n", email.sentence,
                       email.quote.empty() ? "" : email.quote + "\n\n",
                       msg::open_wallet().in(email.language), email.link,
                       msg::change_settings().in(email.language), email.settings_link);
}

std::string html_body(const Email& email) {
    const std::string quote =
        email.quote.empty()
            ? ""
            : fmt::format(
                  "<blockquote style=\"margin:16px 0;padding-left:16px;border-left:4px "
                  "solid #ccc\">{}</blockquote>\n",
                  escape_html(email.quote));
    return fmt::format(
        "<!doctype html>\n<html lang=\"{}\"><body style=\"font:16px/1.6 sans-serif\">\n"
        "<p>{}</p>\n{}<p><a href=\"{}\">{}</a></p>\n"
        "<p style=\"font-size:13px\"><a href=\"{}\">{}</a></p>\n</body></html>\n",
        email.language.code, escape_html(email.sentence), quote, escape_html(email.link),
        msg::open_wallet().in(email.language), escape_html(email.settings_link),
        msg::change_settings().in(email.language));
}

}  // namespace

bool is_deliverable_address(std::string_view address) noexcept {
    const size_t at = address.find('@');
    return at != std::string_view::npos && address.size() <= ADDRESS_BYTES_MAX &&
           is_dot_atom(address.substr(0, at), "!#$%&'*+-/=?^_`{|}~") &&
           is_dot_atom(address.substr(at + 1), "-");
}

std::string encode_header_text(std::string_view text) {
    std::string line(text);
    std::ranges::replace_if(
        line, [](char c) { return static_cast<uint8_t>(c) < ' ' || c == 0x7f; }, ' ');
    std::string out;
    for (std::string_view rest = line; !rest.empty();) {
        // Each word must hold whole characters. A byte that is not UTF-8 is left out.
        const std::string_view word = users::valid_prefix(rest, ENCODED_WORD_BYTES);
        rest.remove_prefix(std::max<size_t>(word.size(), 1));
        if (!word.empty()) {
            out += fmt::format("{}=?UTF-8?B?{}?=", out.empty() ? "" : "\r\n ",
                               to_base64(bytes_of(word)));
        }
    }
    return out;
}

std::string encode_email(const Email& email) {
    const cctz::time_point<cctz::seconds> time{
        cctz::seconds(static_cast<int64_t>(email.at_ms / 1'000))};
    std::string out = fmt::format(
        "From: {}\r\n <{}>\r\nTo: <{}>\r\nSubject: {}\r\nDate: {}\r\nMessage-ID: <{}{}>\r\n"
        "Auto-Submitted: auto-generated\r\nContent-Language: {}\r\nMIME-Version: 1.0\r\n"
        "Content-Type: multipart/alternative; boundary=\"{}\"\r\n\r\n",
        encode_header_text(email.sender_name), email.from, email.to,
        encode_header_text(email.sentence),
        cctz::format("%a, %d %b %Y %H:%M:%S %z", time, cctz::utc_time_zone()), email.id,
        email.from.substr(email.from.find('@')), email.language.code, PART_BOUNDARY);
    out += encode_part("text/plain", plain_body(email));
    out += encode_part("text/html", html_body(email));
    return out + fmt::format("--{}--\r\n", PART_BOUNDARY);
}

}  // namespace otento::notify
