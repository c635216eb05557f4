// The place that --to, --from or PLACE names, for the commands around an archive.
#pragma once

#include <apps/shared/commands.hpp>

#include <tools/archive/object_store.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::apps {

/// The error is a sentence.
/// @param interrupted  True ends what is under way. Empty: it is finished whatever signal comes.
[[nodiscard]] Result<std::unique_ptr<archive::ObjectStore>, std::string> open_archive(
    const config::ToolOptions& tool, std::function<bool()> interrupted = {});

}  // namespace otento::apps
