// Describes the progress and the result of an import to the operator.
#pragma once

#include <tools/migrate/import.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <optional>
#include <string>

namespace otento::migrate {

using ImportResult = Result<ImportReport, ImportFailure>;

/// Returns a log line with an import's block and transaction counts, its speed and, if it can be
/// estimated, the remaining time.
[[nodiscard]] std::string describe_progress(const ImportProgress& at);

/// Returns the error for an import that failed or was interrupted, or nothing if it completed.
/// @param head  Number of the chain's head after the import.
[[nodiscard]] std::optional<ToolError> import_error(const ImportResult& result, uint64_t head);

}  // namespace otento::migrate
