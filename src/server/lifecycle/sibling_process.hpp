// Runs a program that is installed in the same directory as this one, for a long time and under
// this process's control.
#pragma once

#include <common/base/result.hpp>

#include <functional>
#include <span>
#include <string>

namespace otento::lifecycle {

/// Returns the path of the program `name` in the directory of this program.
[[nodiscard]] std::string sibling_path(const char* name);

/// Runs the sibling program `name` and waits for it. The error is its last line of output. The
/// program is killed if this process dies.
/// @param tick  Receives the program's latest line of output, about once a second. If it returns
///     false, the program is killed.
[[nodiscard]] Result<void, std::string> supervise_sibling(
    const char* name, std::span<const std::string> arguments,
    const std::function<bool(const std::string&)>& tick);

}  // namespace otento::lifecycle
