// An OpenID Connect provider, from the side of an application (OpenID Connect Core 1.0, RFC 7636).
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <common/base/result.hpp>
#include <common/jwt/authorizer.hpp>

#include <memory>
#include <string>
#include <vector>

namespace otento::identity {

struct ProviderOptions {
    std::string issuer{};      ///< Its URL, exactly as it names itself.
    std::string client{};      ///< What it calls us.
    std::string secret{};      ///< Empty: PKCE alone proves that a code is ours.
    std::string public_url{};  ///< URL by which people reach us; they come back to /callback.
    std::string groups_claim = "groups";
    /// Where its description is, if that cannot be reached below its name.
    std::string discovery{};
};

struct Identity {
    std::string issuer{};
    std::string subject{};
    std::string name{};
    std::string email{};
    bool email_verified = false;
    std::vector<std::string> groups{};
};
/// What an ID token says of somebody; the name falls back on the address, then on the subject.
[[nodiscard]] Result<Identity, std::string> read_identity_claims(const std::string& payload,
                                                                 const std::string& groups_claim);

/// Thread-safe. Asks the provider when it is first needed, so that it may start later than we do.
class Provider {
  public:
    Provider(ProviderOptions given, const Clock& clock)
        : options(std::move(given)), clock_(clock) {}

    /// Where to send a browser. `state` comes back with it, and nobody else may know `secret`.
    [[nodiscard]] Result<std::string, std::string> login_url(const std::string& state,
                                                             const std::string& secret);
    /// @param secret  The same.
    [[nodiscard]] Result<Identity, std::string> redeem(const std::string& code,
                                                       const std::string& secret);

    /// Whoever brings a token that the provider gave them for us, without logging in here.
    [[nodiscard]] Result<Identity, std::string> identify(const std::string& token);

    const ProviderOptions options;

  private:
    struct Metadata {
        std::string authorization_endpoint{};
        std::string token{};
        std::string userinfo_endpoint{};
        std::unique_ptr<jwt::Authorizer> authorizer{};
    };
    [[nodiscard]] Result<std::shared_ptr<Metadata>, std::string> metadata();
    /// What the ID token leaves to another endpoint, as the standard has it (Core, 5.4).
    [[nodiscard]] Result<void, std::string> add_user_info(Identity& user, const std::string& url,
                                                          const std::string& access_token) const;

    const Clock& clock_;
    Guarded<std::shared_ptr<Metadata>> metadata_;
};

/// For the query of a URL, and for forms.
[[nodiscard]] std::string url_encode(std::string_view text);

}  // namespace otento::identity
