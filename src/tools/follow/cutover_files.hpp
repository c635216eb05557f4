// The files in a data directory through which `otento cutover` stops a running `otento follow` and
// records its result.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace otento::follow {

/// A request from `otento cutover` that the running follower exit.
struct CutoverRequest {
    /// Last block that `otento follow` should copy before it exits; empty means the source node's
    /// head.
    std::optional<uint64_t> height = {};
};

/// Returns the pending cutover request in a data directory, or nothing if there is no valid one.
[[nodiscard]] std::optional<CutoverRequest> read_cutover_request(const std::string& datadir);

struct TakeOverOptions {
    CutoverRequest request = {};
    uint32_t timeout_ms = 0;  ///< How long to wait for the follower to exit.
    /// Sleeps for the given time. Returns false if the user has interrupted the command.
    std::function<bool(uint32_t ms)> pause = {};
};

/// Calls `open` to open the chain of a data directory. While another process has the chain locked,
/// asks that process to exit and retries until the timeout. Returns the last result of `open`.
[[nodiscard]] Result<void, std::string> take_over_chain(
    const std::string& datadir, const TakeOverOptions& options,
    const std::function<Result<void, std::string>()>& open);

/// Records in the data directory that all checks of `otento cutover` have passed. From then on,
/// `otento follow` rejects the directory. Returns false if the file cannot be written.
[[nodiscard]] bool write_cutover_record(const std::string& datadir, const std::string& text);

/// Returns the record of a passed cutover, or nothing if the data directory has none.
[[nodiscard]] std::optional<std::string> read_cutover_record(const std::string& datadir);

}  // namespace otento::follow
