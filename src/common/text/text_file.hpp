// Reads and writes the text files that operators edit. Input may be UTF-8 or UTF-16 (which
// PowerShell's `>` writes), with or without a byte-order mark and with any line endings. Callers
// receive UTF-8 without a byte-order mark and with \n line endings.
#pragma once

#include <common/base/result.hpp>
#include <common/text/error.hpp>

#include <functional>
#include <string>
#include <string_view>

namespace otento::text {

/// Default size limit for reading a file. Lists, keys and settings files are far smaller.
inline constexpr size_t TEXT_FILE_BYTES_MAX = 16u << 20;

/// Reads the file at `path` as text. An error names the file and the cause: it is missing, a
/// directory, a device, too large, or in an unsupported encoding (with the line number).
[[nodiscard]] Result<std::string, Error> read_text_file(const std::string& path,
                                                        size_t bytes_max = TEXT_FILE_BYTES_MAX);

/// Reads the first line of a text file, such as a file that holds one secret.
[[nodiscard]] Result<std::string, Error> read_first_line(const std::string& path);

/// Reads a text file and passes it to `take` in chunks, so that the file need not fit in memory. A
/// chunk never ends inside a character.
[[nodiscard]] Result<void, Error> read_text_chunks(
    const std::string& path, size_t bytes_max, const std::function<void(std::string_view)>& take);

/// Reads a file's bytes without decoding them. Fails if the file is missing, a directory, a device
/// or larger than `bytes_max`.
[[nodiscard]] Result<std::string, Error> read_file_bytes(const std::string& path,
                                                         size_t bytes_max = TEXT_FILE_BYTES_MAX);

/// Decodes `bytes` as read_text_file() decodes a file. `name` is the file name to use in error
/// messages.
[[nodiscard]] Result<std::string, Error> decode_text(std::string_view bytes, std::string_view name);

[[nodiscard]] bool file_exists(const std::string& path);
/// Creates or atomically replaces the file at `path`. If `only_owner` is set, other users cannot
/// read it (mode 0600). The directory must exist.
[[nodiscard]] Result<void, Error> write_text_file(const std::string& path, const std::string& text,
                                                  bool only_owner);

}  // namespace otento::text
