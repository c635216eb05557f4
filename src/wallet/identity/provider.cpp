#include <wallet/identity/provider.hpp>

#include <common/base/base64.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jwt/sign.hpp>
#include <common/jwt/token.hpp>
#include <common/net/fetch.hpp>

#include <fmt/format.h>
#include <openssl/sha.h>

#include <algorithm>

namespace otento::identity {
namespace {

using jsonrpc::elements_of;
using jsonrpc::text_of;
using jsonrpc::Value;

std::string derive_value(const std::string& secret, std::string_view use) {
    return to_base64url(jwt::hmac_sha256(bytes_of(secret), bytes_of(use)));
}

/// Returns the PKCE code verifier, which proves that this client started the login (RFC 7636).
std::string verifier_of(const std::string& secret) {
    return derive_value(secret, "verifier");
}
std::string challenge_of(const std::string& secret) {
    const std::string verifier = verifier_of(secret);
    Bytes hash(SHA256_DIGEST_LENGTH);
    SHA256(reinterpret_cast<const unsigned char*>(verifier.data()), verifier.size(), hash.data());
    return to_base64url(hash);
}
/// Returns the nonce that binds an ID token to one login attempt.
std::string nonce_of(const std::string& secret) {
    return derive_value(secret, "nonce");
}

}  // namespace

std::string url_encode(std::string_view text) {
    std::string out;
    for (const char c : text) {
        const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                           (c >= '0' && c <= '9') ||
                           std::string_view("-._~").find(c) != std::string_view::npos;
        out += plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<uint8_t>(c));
    }
    return out;
}

Result<Identity, std::string> read_identity_claims(const std::string& payload,
                                                   const std::string& groups_claim) {
    const auto claims = jsonrpc::parse(payload);
    if (!claims || text_of(claims->root(), "sub").empty()) {
        return Err(std::string(
            "the identity provider's token does not identify a user: it has no 'sub' claim"));
    }
    const Value root = claims->root();
    Identity out{.issuer = std::string(text_of(root, "iss")),
                 .subject = std::string(text_of(root, "sub")),
                 .name = std::string(text_of(root, "name")),
                 .email = std::string(text_of(root, "email")),
                 .email_verified = text_of(root, "email_verified") == "true"};
    for (const Value group : elements_of(root, groups_claim)) {
        out.groups.emplace_back(group.text());
    }
    if (out.name.empty()) {
        out.name = out.email.empty() ? out.subject : out.email;
    }
    return out;
}

Result<std::shared_ptr<Provider::Metadata>, std::string> Provider::metadata() {
    auto known = metadata_.with([](const auto& metadata) { return metadata; });
    if (known) {
        return known;
    }
    std::string base = options.issuer;
    while (base.ends_with('/')) {
        base.pop_back();
    }
    TRY(std::string text,
        net::fetch(options.discovery.empty() ? base + "/.well-known/openid-configuration"
                                             : options.discovery));
    const auto document = jsonrpc::parse(std::move(text));
    if (!document || text_of(document->root(), "issuer") != options.issuer) {
        return Err(fmt::format(
            "--issuer is {}, but the provider's discovery document gives the issuer {}; the two "
            "must match exactly",
            options.issuer, document ? text_of(document->root(), "issuer") : "(invalid JSON)"));
    }
    auto out = std::make_shared<Metadata>();
    out->authorization_endpoint = text_of(document->root(), "authorization_endpoint");
    out->token_endpoint = text_of(document->root(), "token_endpoint");
    out->userinfo_endpoint = text_of(document->root(), "userinfo_endpoint");
    const std::string keys(text_of(document->root(), "jwks_uri"));
    out->authorizer = std::make_unique<jwt::Authorizer>(
        [keys]() -> Result<jwt::Keys, std::string> {
            TRY(const std::string published, net::fetch(keys));
            return jwt::Keys::published(published);
        },
        jwt::Rules{.issuer = options.issuer, .audience = options.client}, clock_);
    if (const std::string error = out->authorizer->key_error(); !error.empty()) {
        return Err(error);
    }
    metadata_.with([&](auto& metadata) { metadata = out; });
    return out;
}

Result<std::string, std::string> Provider::login_url(const std::string& state,
                                                     const std::string& secret) {
    TRY(const auto provider, metadata());
    return fmt::format(
        "{}{}response_type=code&client_id={}&redirect_uri={}&scope={}&state={}&nonce={}&code_"
        "challenge={}&code_challenge_method=S256",
        provider->authorization_endpoint,
        provider->authorization_endpoint.find('?') == std::string::npos ? "?" : "&",
        url_encode(options.client), url_encode(options.public_url + "/callback"),
        url_encode("openid profile email"), url_encode(state), nonce_of(secret),
        challenge_of(secret));
}

Result<Identity, std::string> Provider::redeem(const std::string& code, const std::string& secret) {
    TRY(const auto provider, metadata());
    std::string form = fmt::format(
        "grant_type=authorization_code&code={}&redirect_uri={}&client_id={}&code_verifier={}",
        url_encode(code), url_encode(options.public_url + "/callback"), url_encode(options.client),
        verifier_of(secret));
    if (!options.secret.empty()) {
        form += "&client_secret=" + url_encode(options.secret);
    }
    TRY(std::string response, net::fetch(provider->token_endpoint, {.form = std::move(form)}));
    const auto document = jsonrpc::parse(std::move(response));
    const std::string token =
        document ? std::string(text_of(document->root(), "id_token")) : std::string();
    if (const std::string error = provider->authorizer->rejection("Bearer " + token);
        !error.empty()) {
        return Err(error);
    }
    TRY(const jwt::Token read, jwt::read_token(token));
    const auto claims = jsonrpc::parse(read.payload);
    if (!claims || text_of(claims->root(), "nonce") != nonce_of(secret)) {
        return Err(std::string(
            "the ID token belongs to a different login attempt (nonce mismatch); log in again"));
    }
    TRY(Identity user, read_identity_claims(read.payload, options.groups_claim));
    if (user.email.empty() && !provider->userinfo_endpoint.empty()) {
        TRY_VOID(add_user_info(user, provider->userinfo_endpoint,
                               std::string(text_of(document->root(), "access_token"))));
    }
    return user;
}

Result<Identity, std::string> Provider::identify(const std::string& token) {
    TRY(const auto provider, metadata());
    if (std::string error = provider->authorizer->rejection("Bearer " + token); !error.empty()) {
        return Err(std::move(error));
    }
    TRY(const jwt::Token read, jwt::read_token(token));
    return read_identity_claims(read.payload, options.groups_claim);
}

Result<void, std::string> Provider::add_user_info(Identity& user, const std::string& url,
                                                  const std::string& access_token) const {
    TRY(const std::string response, net::fetch(url, {.bearer = access_token}));
    TRY(Identity more, read_identity_claims(response, options.groups_claim));
    if (more.subject != user.subject) {
        return Err(
            std::string("the identity provider's UserInfo response describes a different user than "
                        "the ID token"));
    }
    more.issuer = user.issuer;
    more.groups = more.groups.empty() ? user.groups : more.groups;
    user = std::move(more);
    return {};
}

}  // namespace otento::identity
