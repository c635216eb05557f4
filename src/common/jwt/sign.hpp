// Tokens by a shared secret (HS256, RFC 7518 section 3.2), for whoever asks a node.
#pragma once

#include <common/base/bytes.hpp>

#include <cstdint>
#include <string>

namespace otento::jwt {

[[nodiscard]] Bytes hmac_sha256(BytesView secret, BytesView text);

/// As geth's port for operators takes it: "iat" is its only claim.
/// @param issued_at  Unix time in seconds; the token is good for the minute around it.
[[nodiscard]] std::string make_token(BytesView secret, int64_t issued_at);

}  // namespace otento::jwt
