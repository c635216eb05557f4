// What an operator finds in the log when a program of ours crashes.
#pragma once

#include <string_view>

namespace otento::apps {

/// From now on a fatal signal writes which one it was and the stack to standard error before the
/// process ends by it as ever. Leaves alone the signals that a sanitizer reports itself.
/// @param version  As `otento version` prints it.
void report_crashes(std::string_view version);

}  // namespace otento::apps
