// Programs that lie beside this one: what few need is theirs, so that a node holds nothing of it.
#pragma once

#include <span>
#include <string>

namespace otento::apps {

/// Goes on as that program, with the same arguments. Returns only if there is none: the exit code,
/// and the reason is told.
int become(const char* name, std::span<const std::string> arguments);

struct Said {
    int code = -1;       ///< Its exit code; -1: it could not be run, or a signal ended it.
    std::string text{};  ///< Of standard output and standard error.
};
/// Runs it to its end.
[[nodiscard]] Said ask_beside(const char* name, std::span<const std::string> arguments);

}  // namespace otento::apps
