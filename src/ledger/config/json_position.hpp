// Locates values and syntax errors in JSON text for error messages. The parser in jsonrpc, which
// reads the values, reports neither positions nor causes.
#pragma once

#include <string>
#include <string_view>

namespace otento::config {

/// Maximum nesting depth of the JSON files that are accepted.
inline constexpr size_t JSON_DEPTH_MAX = 32;

struct JsonPosition {
    size_t offset = 0;
    /// The path to the value, such as `config.chainId` or `transitions[0].block`. It is `entry 2`
    /// in a top-level list, and empty for the root.
    std::string path;
    std::string fault;  ///< The syntax error at this position; empty if there is none.
};

/// Returns the position of the value that starts at `offset` in `text`, or of the first syntax
/// error before it.
[[nodiscard]] JsonPosition find_position(std::string_view text,
                                         size_t offset = std::string_view::npos);

}  // namespace otento::config
