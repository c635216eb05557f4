#include <ledger/keystore/password.hpp>

#include <common/text/text_file.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::keystore {
namespace {

std::vector<std::string> lines_of(std::string_view text) {
    std::vector<std::string> out;
    size_t begin = 0;
    do {
        const size_t end = std::min(text.find('\n', begin), text.size());
        std::string& line = out.emplace_back(text.substr(begin, end - begin));
        if (line.ends_with('\r')) {
            line.pop_back();
        }
        begin = end + 1;
    } while (begin < text.size());
    return out;
}

}  // namespace

std::string password_hint(std::string_view password) {
    constexpr std::string_view SPACE = " \t";
    if (password.empty()) {
        return " (the password is empty)";
    }
    if (SPACE.find(password.back()) != std::string_view::npos) {
        return " (the password ends with a space)";
    }
    return SPACE.find(password.front()) != std::string_view::npos
               ? " (the password begins with a space)"
               : "";
}

Result<std::vector<Password>, std::string> read_passwords(const std::string& path) {
    const auto bytes = text::read_file_bytes(path);
    if (!bytes) {
        return Err(fmt::format(
            "Failed to read password file: {}; --password names a file with one password per line",
            bytes.error().message));
    }
    const std::vector<std::string> saved = lines_of(*bytes);
    const auto text = text::decode_text(*bytes, path);
    std::vector<Password> out;
    if (!text) {
        for (const std::string& line : saved) {
            out.push_back({.why_no_text = text.error().message, .as_saved = line});
        }
        return out;
    }
    for (std::string& line : lines_of(*text)) {
        const std::string& same = saved[std::min(out.size(), saved.size() - 1)];
        out.push_back(
            {.text = line, .as_saved = same == line ? std::nullopt : std::optional(same)});
    }
    return out;
}

}  // namespace otento::keystore
