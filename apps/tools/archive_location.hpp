// Opens the archive that a subcommand names with --to, --from or its LOCATION argument.
#pragma once

#include <apps/shared/commands.hpp>

#include <tools/archive/object_store.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::apps {

/// Returns the object store for the archive location, endpoint and region in `tool`.
/// @param interrupted  Returns true to abort a running request. If unset, requests run to
/// completion even after a signal.
[[nodiscard]] ToolResult<std::unique_ptr<archive::ObjectStore>> open_archive(
    const config::ToolOptions& tool, std::function<bool()> interrupted = {});

}  // namespace otento::apps
