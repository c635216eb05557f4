// Where something stands in a JSON text, and why a text is none: for messages. What a text means is
// told by jsonrpc's parser, which knows neither.
#pragma once

#include <string>
#include <string_view>

namespace otento::config {

/// Deepest nesting that is read.
inline constexpr size_t JSON_DEPTH_MAX = 32;

struct JsonPosition {
    size_t offset = 0;
    /// Names down to there: `config.chainId`, `transitions[0].block`; `entry 2` in a document that
    /// is a list; empty for the document itself.
    std::string path;
    std::string fault;  ///< Why this is no JSON from here on; empty if it is.
};

/// Goes through `text` up to the value that begins at `offset`, or to the first fault before it.
[[nodiscard]] JsonPosition find_position(std::string_view text,
                                         size_t offset = std::string_view::npos);

}  // namespace otento::config
