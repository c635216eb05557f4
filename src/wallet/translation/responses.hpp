// Translates the messages in the wallet's JSON responses.
#pragma once

#include <string>
#include <string_view>

namespace otento::translation {

/// Returns a response with its messages in Japanese. Messages are the values of `error`, `failure`
/// and the other keys that never hold user text. `json` must have no white space between tokens.
[[nodiscard]] std::string japanese_response(std::string_view json);

}  // namespace otento::translation
