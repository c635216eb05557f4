// A JSON Web Token in its compact form (RFC 7515, 7519), taken apart and not yet believed.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::jwt {

/// Of providers' tokens with many groups; an HTTP header is no longer anyway.
inline constexpr size_t TOKEN_BYTES_MAX = 16u << 10;

struct Claims {
    std::string issuer;
    std::string subject;
    std::vector<std::string> audience;
    // Seconds of Unix time.
    std::optional<int64_t> issued_at = {};
    std::optional<int64_t> expires_at = {};
    std::optional<int64_t> not_before = {};
};

struct Token {
    std::string algorithm;
    std::string key_id;  ///< Empty: not named.
    Claims claims;
    std::string payload;  ///< All claims, as JSON.
    std::string signed_part;
    Bytes signature;
};

/// An error is a phrase for whoever sent it.
[[nodiscard]] Result<Token, std::string> read_token(std::string_view text);

}  // namespace otento::jwt
