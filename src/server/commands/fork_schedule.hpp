// The requests and the output of `otento fork status`, `schedule` and `cancel`.
#pragma once

#include <common/base/result.hpp>
#include <ledger/config/tool_options.hpp>

#include <string>

namespace otento::commands {

/// A node's response, as text for an operator and as JSON.
struct ForkReport {
    std::string text;
    std::string json;
};

[[nodiscard]] Result<ForkReport, std::string> fetch_forks(const std::string& endpoint,
                                                          const config::ForkOptions& options);
/// Schedules a fork. Without `options.confirmed`, it only checks and describes the change.
[[nodiscard]] Result<ForkReport, std::string> schedule_fork(const std::string& endpoint,
                                                            const config::ForkOptions& options);
[[nodiscard]] Result<ForkReport, std::string> cancel_fork(const std::string& endpoint,
                                                          const config::ForkOptions& options);

}  // namespace otento::commands
