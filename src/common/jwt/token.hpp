// Parses a JSON Web Token in compact form (RFC 7515, 7519), without verifying it.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::jwt {

/// Maximum size of a token. It fits provider tokens that list many groups, and HTTP headers are not
/// longer anyway.
inline constexpr size_t TOKEN_BYTES_MAX = 16u << 10;

struct Claims {
    std::string issuer;
    std::string subject;
    std::vector<std::string> audience;
    // The iat, exp and nbf claims, as Unix time in seconds.
    std::optional<int64_t> issued_at = {};
    std::optional<int64_t> expires_at = {};
    std::optional<int64_t> not_before = {};
};

struct Token {
    std::string algorithm;
    /// The key ID (kid) in the JSON Web Token's header; empty if there is none.
    std::string key_id;
    Claims claims;
    std::string payload;  ///< The JSON Web Token's payload: all its claims, as JSON text.
    std::string signed_part;
    Bytes signature;
};

/// Parses a token without checking its signature. An error message is suitable for the client that
/// sent the token.
[[nodiscard]] Result<Token, std::string> read_token(std::string_view text);

}  // namespace otento::jwt
