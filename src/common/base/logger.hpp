// Structured text log: one line an event, `key=value` pairs after the message. Whatever texts of
// others an event carries, it stays one line without control characters. Behind it stands spdlog.
#pragma once

#include <fmt/core.h>

#include <string_view>

namespace otento::logger {

/// `off` is for set_level only.
enum class Level { trace, debug, info, warn, error, off };

/// Lines below `level` are dropped. Default: info, to standard error. Thread-safe.
void set_level(Level level) noexcept;
/// Appends to `path` as well as to standard error; false if the file cannot be opened.
[[nodiscard]] bool add_file(std::string_view path);
[[nodiscard]] bool enabled(Level level) noexcept;
/// `line` comes out as printable() has it.
void write(Level level, std::string_view module, std::string_view line);
/// Formats a line and writes it, if `level` is enabled.
void write_formatted(Level level, std::string_view module, fmt::string_view format,
                     fmt::format_args args);
void flush() noexcept;

template <typename... Args>
void debug(std::string_view module, fmt::format_string<Args...> format, Args&&... args) {
    write_formatted(Level::debug, module, format, fmt::make_format_args(args...));
}
template <typename... Args>
void info(std::string_view module, fmt::format_string<Args...> format, Args&&... args) {
    write_formatted(Level::info, module, format, fmt::make_format_args(args...));
}
template <typename... Args>
void warn(std::string_view module, fmt::format_string<Args...> format, Args&&... args) {
    write_formatted(Level::warn, module, format, fmt::make_format_args(args...));
}
template <typename... Args>
void error(std::string_view module, fmt::format_string<Args...> format, Args&&... args) {
    write_formatted(Level::error, module, format, fmt::make_format_args(args...));
}

}  // namespace otento::logger
