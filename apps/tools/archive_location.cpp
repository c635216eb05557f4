#include <apps/tools/archive_location.hpp>

#include <apps/shared/stop_signal.hpp>

namespace otento::apps {

ToolResult<std::unique_ptr<archive::ObjectStore>> open_archive(const config::ToolOptions& tool,
                                                               std::function<bool()> interrupted) {
    return archive::open_object_store(tool.archive_location,
                                      {.endpoint = tool.endpoint,
                                       .region = tool.region,
                                       .pause = pause_ms,
                                       .interrupted = std::move(interrupted)});
}

}  // namespace otento::apps
