// The keys that verify token signatures. This header hides OpenSSL from its users.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/jwt/token.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace otento::jwt {

/// An immutable set of verification keys from one source. Copies share the same keys.
class Keys {
  public:
    /// Returns a key set that verifies HS256 tokens with `secret`, which must have at least 32
    /// bytes (RFC 7518 section 3.2).
    [[nodiscard]] static Keys shared_secret(Bytes secret);
    /// Reads the RS256, ES256 and EdDSA (Ed25519) keys of a JWKS document (RFC 7517) and skips all
    /// others. Fails if the document is malformed or has no usable key.
    [[nodiscard]] static Result<Keys, std::string> published(std::string_view jwks);

    enum class Verdict {
        good,
        /// Keys match the token's algorithm and key ID (if any), but none verifies its signature.
        forged,
        unknown_key,  ///< No key has the token's key ID and algorithm.
    };
    [[nodiscard]] Verdict check(const Token& token) const;

    struct Key;  ///< One key that verifies token signatures; defined in keys.cpp.

  private:
    explicit Keys(std::vector<std::shared_ptr<const Key>> keys);
    std::vector<std::shared_ptr<const Key>> keys_;
};

}  // namespace otento::jwt
