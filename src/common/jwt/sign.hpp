// Creates tokens signed with a shared secret (HS256, RFC 7518 section 3.2), for clients of a node.
#pragma once

#include <common/base/bytes.hpp>

#include <cstdint>
#include <string>

namespace otento::jwt {

[[nodiscard]] Bytes hmac_sha256(BytesView secret, BytesView text);

/// Returns an HS256 token in the form that geth's authenticated port accepts, with "iat" as its
/// only claim. `issued_at` is Unix time in seconds; the token is valid within a minute of that
/// time.
[[nodiscard]] std::string make_token(BytesView secret, int64_t issued_at);

}  // namespace otento::jwt
