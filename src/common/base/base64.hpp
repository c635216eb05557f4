// Bytes as text (RFC 4648). Every value has one spelling, and any other text is refused.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento {

/// Section 4, with padding.
[[nodiscard]] std::string to_base64(BytesView bytes);
[[nodiscard]] std::optional<Bytes> from_base64(std::string_view text);

/// Section 5, without padding, as tokens and published keys use it.
[[nodiscard]] std::string to_base64url(BytesView bytes);
[[nodiscard]] std::optional<Bytes> from_base64url(std::string_view text);

}  // namespace otento
