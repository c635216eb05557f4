// What the path and query of a client's URL mean to the JSON-RPC server
// (docs/reference/json-rpc.md#urls).
#pragma once

#include <common/base/result.hpp>
#include <server/rpc/time_unit.hpp>

#include <string>
#include <string_view>

namespace otento::rpc {

/// Returns true if JSON-RPC is served at `target`, a path with an optional query. It is served at
/// `/`, `/seconds` and `/nanoseconds`, and, as in geth, at every path that begins with `prefix`.
[[nodiscard]] bool is_rpc_path(std::string_view target, std::string_view prefix) noexcept;

/// Returns the unit that the query parameter `timestamps` or else the last path segment of `target`
/// selects. The error is the body of a response with status 400.
[[nodiscard]] Result<TimeUnit, std::string> time_unit_of(std::string_view target);

}  // namespace otento::rpc
