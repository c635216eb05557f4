// Decides whether a bearer token grants access: it must be signed with a known key, be meant for
// this service and not have expired.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <common/jwt/keys.hpp>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace otento::jwt {

struct Rules {
    /// The issuer (iss claim) that a token must have; empty accepts any issuer.
    std::string issuer = {};
    /// The audience (aud claim) that a token must have. Without this check, a provider's token for
    /// any other application would be accepted, so leave it empty only with a shared secret.
    std::string audience = {};
};

/// Verifies the bearer tokens of HTTP requests. It is thread-safe.
class Authorizer {
  public:
    /// Callback that loads the verification keys, or returns why it cannot. It is called again when
    /// the keys are an hour old or a token names an unknown key, at most once a minute.
    using KeySource = std::function<Result<Keys, std::string>()>;

    Authorizer(KeySource source, Rules rules, const Clock& clock);

    /// Returns the error from the last attempt to load the keys, or an empty string if that attempt
    /// succeeded.
    [[nodiscard]] std::string key_error() const;

    /// Checks the value of an Authorization header, `Bearer TOKEN`. Returns why the token is
    /// rejected, or an empty string if it is valid.
    [[nodiscard]] std::string rejection(std::string_view authorization);

  private:
    struct Known {
        std::optional<Keys> keys;
        std::string key_error;
        uint64_t read_at_ns = 0;
    };

    void read_keys();
    /// Reloads the keys unless they were loaded within the last minute. Returns true if it tried.
    bool read_keys_again();
    [[nodiscard]] Keys::Verdict check(const Token& token) const;
    [[nodiscard]] std::string rejection_of(const Claims& claims) const;

    const KeySource source_;
    const Rules rules_;
    const Clock& clock_;
    Guarded<Known> known_;
};

}  // namespace otento::jwt
