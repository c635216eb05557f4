// Base64 and base64url encoding (RFC 4648). Decoding is strict: it accepts only the canonical
// encoding of a value.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento {

/// Encodes `bytes` as padded base64 (RFC 4648 section 4). from_base64() reverses it.
[[nodiscard]] std::string to_base64(BytesView bytes);
[[nodiscard]] std::optional<Bytes> from_base64(std::string_view text);

/// Encodes `bytes` as unpadded base64url (RFC 4648 section 5), which JSON Web Tokens and JSON Web
/// Keys use.
[[nodiscard]] std::string to_base64url(BytesView bytes);
[[nodiscard]] std::optional<Bytes> from_base64url(std::string_view text);

}  // namespace otento
