// Keys that tokens are signed with. Hides OpenSSL.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/jwt/token.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace otento::jwt {

/// One or more keys of one origin. Immutable; copies share them.
class Keys {
  public:
    /// HS256. @param secret  At least 32 bytes (RFC 7518 section 3.2).
    [[nodiscard]] static Keys shared_secret(Bytes secret);
    /// The RS256 and ES256 keys of a JWKS document (RFC 7517); others are passed over. An error
    /// says what is wrong with it; having none of these is one.
    [[nodiscard]] static Result<Keys, std::string> published(std::string_view jwks);

    enum class Answer {
        good,
        forged,       ///< The signature is of none of them.
        unknown_key,  ///< The token names a key that is not here, or an algorithm without keys.
    };
    [[nodiscard]] Answer check(const Token& token) const;

    struct Key;  ///< Known to keys.cpp only.

  private:
    explicit Keys(std::vector<std::shared_ptr<const Key>> keys);
    std::vector<std::shared_ptr<const Key>> keys_;
};

}  // namespace otento::jwt
