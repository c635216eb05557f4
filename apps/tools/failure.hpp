// Prints the errors of subcommands together with their stable codes.
#pragma once

#include <tools/tool_error/tool_error.hpp>

namespace otento::apps {

/// Prints "error: MESSAGE [CODE]" on standard error and returns the exit code 1.
/// @param json  Also prints {"error": MESSAGE, "code": CODE} on standard output. Pass false if the
///              command has already printed the error as part of its JSON output.
int report_failure(const ToolError& error, bool json = false);

}  // namespace otento::apps
