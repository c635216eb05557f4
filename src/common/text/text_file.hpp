// Text files of the operator, however they were saved: UTF-8 with a byte-order mark or without,
// UTF-16 (what PowerShell's `>` writes), any line ends. Callers get UTF-8 without the mark, its
// lines ended by \n.
#pragma once

#include <common/base/result.hpp>
#include <common/text/error.hpp>

#include <functional>
#include <string>
#include <string_view>

namespace otento::text {

/// Largest file that is read unless the caller says otherwise: lists, keys and settings are far
/// smaller.
inline constexpr size_t TEXT_FILE_BYTES_MAX = 16u << 20;

/// The text of `path`. An error names the file and what it is instead: absent, a folder, a device,
/// too large, in an encoding that nobody can tell (with the line).
[[nodiscard]] Result<std::string, Error> read_text_file(const std::string& path,
                                                        size_t bytes_max = TEXT_FILE_BYTES_MAX);

/// Its first line, where a secret is alone in a file.
[[nodiscard]] Result<std::string, Error> read_first_line(const std::string& path);

/// The text piece by piece, for files that need not lie in memory as a whole. Pieces end between
/// two characters.
[[nodiscard]] Result<void, Error> read_text_chunks(
    const std::string& path, size_t bytes_max, const std::function<void(std::string_view)>& take);

/// The bytes of a file as they are, under the same rules but those about text.
[[nodiscard]] Result<std::string, Error> read_file_bytes(const std::string& path,
                                                         size_t bytes_max = TEXT_FILE_BYTES_MAX);

/// The text that `bytes` are, as if they were the file `name`.
[[nodiscard]] Result<std::string, Error> decode_text(std::string_view bytes, std::string_view name);

[[nodiscard]] bool file_exists(const std::string& path);
/// Creates or replaces `path`; `only_owner` makes it unreadable for others (mode 0600). The folder
/// must exist.
[[nodiscard]] Result<void, Error> write_text_file(const std::string& path, const std::string& text,
                                                  bool only_owner);

}  // namespace otento::text
