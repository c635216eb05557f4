// Runs the publisher of `otento archive --attest` beside the archiver, so that a slow member or
// witness cannot delay archiving.
#pragma once

#include <apps/shared/commands.hpp>

#include <tools/tool_error/tool_error.hpp>

#include <memory>

namespace otento::apps {

/// Its destructor stops the thread. Only the main thread may use it.
class PublisherThread {
  public:
    PublisherThread() = default;
    PublisherThread(const PublisherThread&) = delete;
    PublisherThread& operator=(const PublisherThread&) = delete;
    virtual ~PublisherThread() = default;

    /// With --once, publishes a checkpoint of the complete archive. Otherwise it does nothing.
    [[nodiscard]] virtual ToolResult<void> finish() = 0;
    /// Reports that the archiver has stopped because two histories differ. Returns after six
    /// intervals, so that a monitoring system can read the alarm before the process exits.
    virtual void raise_alarm(ToolError error) = 0;
};

/// Returns why the attestation flags of `otento archive` cannot be combined, or nothing.
[[nodiscard]] std::optional<std::string> check_publisher_flags(const config::ToolOptions& tool);

/// Reads the policy and the log key and, without --once, starts the thread. Returns null if the
/// flags ask for neither publishing nor delivering checkpoints. `tool` must outlive the result.
[[nodiscard]] ToolResult<std::unique_ptr<PublisherThread>> start_publisher(
    const config::ToolOptions& tool);

}  // namespace otento::apps
