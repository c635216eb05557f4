// An OpenID Connect client that uses the authorization code flow with PKCE (OpenID Connect
// Core 1.0, RFC 7636).
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <common/base/result.hpp>
#include <common/jwt/authorizer.hpp>
#include <wallet/messages/ids.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::identity {

/// Describes the identity provider and the wallet's client registration there.
struct ProviderOptions {
    /// The provider's issuer URL. It must equal the `issuer` in the discovery document.
    std::string issuer{};
    /// The wallet's OAuth client ID.
    std::string client{};
    /// The OAuth client secret. Empty for a public client, which relies on PKCE alone.
    std::string secret{};
    /// The wallet's public base URL. The provider redirects users to its path /callback.
    std::string public_url{};
    /// The name of the token claim that lists a user's groups. Dots select a nested claim.
    std::string groups_claim = "groups";
    /// The URL of the OpenID Connect discovery document. If empty, the standard well-known path
    /// under the issuer URL is used.
    std::string discovery{};
    /// If true, an email address counts as verified unless the provider says that it is not.
    bool trust_emails = false;
    /// The claim that holds the address if the claim `email` is missing. May be empty.
    std::string email_claim{};
    /// If true, a login without the groups claim is in no group. This always holds for Cognito.
    bool omits_empty_groups = false;
    /// The other applications whose tokens may open the wallet.
    std::vector<std::string> other_clients{};
};

/// A user as the identity provider describes them.
struct Identity {
    std::string issuer{};
    std::string subject{};  ///< The provider's unique ID for the user.
    std::string name{};     ///< Empty if the provider sent none.
    std::string email{};    ///< Empty if the provider sent none.
    /// Whether the provider has verified `email`. It has no value if the provider does not say.
    std::optional<bool> email_verified{};
    /// The user's groups. It has no value if the provider sent no list, which does not mean that
    /// the user is in no group.
    std::optional<std::vector<std::string>> groups{};

    int64_t issued_s = 0;   ///< The time of issue in Unix seconds, or 0 if the token has none.
    bool is_login = false;  ///< True if the user has just logged in at the provider.

    /// Returns true if the user is in this group. Keycloak's path "/staff" equals the name "staff".
    [[nodiscard]] bool is_in_group(std::string_view group) const;
};
/// Reads a user's identity from the JSON claims of a token. Fails if the provider issued the token
/// to an application that `options` does not list.
[[nodiscard]] Result<Identity, Message> read_identity_claims(const std::string& payload,
                                                             const ProviderOptions& options,
                                                             bool is_login = false);

/// The client of one identity provider. Thread-safe. It fetches the discovery document on first
/// use, so the provider may start after the wallet.
class Provider {
  public:
    Provider(ProviderOptions provider_options, const Clock& clock)
        : options(std::move(provider_options)), clock_(clock) {}

    /// Returns the provider URL to which a browser is redirected for login.
    /// @param state   An opaque value that the provider returns to the callback.
    /// @param secret  A private value from which the PKCE verifier and the nonce are derived.
    [[nodiscard]] Result<std::string, Message> login_url(const std::string& state,
                                                         const std::string& secret);
    /// Exchanges an authorization code for an ID token, verifies the token and returns its user.
    /// @param secret  The value that was passed to login_url() for this login.
    [[nodiscard]] Result<Identity, Message> redeem(const std::string& code,
                                                   const std::string& secret);

    /// Verifies a bearer token that the provider issued for this client and returns its user.
    [[nodiscard]] Result<Identity, Message> identify(const std::string& token);

    const ProviderOptions options;

  private:
    /// The endpoints and the token verifier that come from the discovery document.
    struct Metadata {
        std::string authorization_endpoint{};
        std::string token_endpoint{};
        std::string userinfo_endpoint{};
        bool prefers_basic = true;  ///< Whether to send the client secret by HTTP Basic first.
        std::unique_ptr<jwt::Authorizer> authorizer{};
    };
    [[nodiscard]] Result<std::shared_ptr<Metadata>, Message> metadata();
    /// Sends a token request with the client's credentials, and returns the response.
    [[nodiscard]] Result<std::string, std::string> request_token(const Metadata& provider,
                                                                 const std::string& form) const;
    /// Completes `user` with claims from the UserInfo endpoint, because an ID token may omit them
    /// (OpenID Connect Core, 5.4).
    [[nodiscard]] Result<void, Message> add_user_info(Identity& user, const std::string& url,
                                                      const std::string& access_token) const;

    const Clock& clock_;
    Guarded<std::shared_ptr<Metadata>> metadata_;
};

/// Percent-encodes text for use in a URL query or a form body.
[[nodiscard]] std::string url_encode(std::string_view text);

}  // namespace otento::identity
