#include <wallet/identity/provider.hpp>

#include <common/base/ascii.hpp>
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

std::string string_claim(Value claims, std::string_view name) {
    const auto claim = claims.find(name);
    return claim && claim->is_string() ? std::string(claim->text()) : std::string();
}

std::optional<bool> read_email_verified(Value claims) {
    // Google is not the authority for a private account that was registered with another
    // provider's address. Accounts of an organization have the claim `hd`.
    if (text_of(claims, "iss") == "https://accounts.google.com" && text_of(claims, "hd").empty() &&
        !text_of(claims, "email").ends_with("@gmail.com")) {
        return false;
    }
    // Entra's optional claim `xms_edov` says that the tenant owns the domain of the address.
    // Cognito sends booleans as strings.
    for (const std::string_view name : {"email_verified", "xms_edov"}) {
        if (const std::string_view text = text_of(claims, name); !text.empty()) {
            return equal_ignoring_case(text, "true") || text == "1";
        }
    }
    return std::nullopt;
}

std::optional<std::vector<std::string>> read_groups(Value claims, std::string_view name) {
    std::optional<Value> claim = claims.find(name);
    while (!claim && name.contains('.')) {
        const auto parent = claims.find(name.substr(0, name.find('.')));
        if (!parent) {
            break;
        }
        claims = *parent;
        name.remove_prefix(name.find('.') + 1);
        claim = claims.find(name);
    }
    if (claim && claim->is_string()) {
        return std::vector{std::string(claim->text())};
    }
    if (!claim || !claim->is_array()) {
        return std::nullopt;
    }
    std::vector<std::string> out;
    for (const Value group : *claim) {
        out.emplace_back(group.text());
    }
    return out;
}

/// Returns true if a token without the groups claim says that the user is in no group.
bool means_no_groups(Value claims, const ProviderOptions& options, bool is_login) {
    // Entra ID sends one of these claims in place of too many groups.
    const bool has_too_many = claims.find("_claim_names") || claims.find("hasgroups");
    return options.groups_claim == "cognito:groups" ||
           (options.omits_empty_groups && is_login && !has_too_many);
}

/// Fails if a token names another application as the one that requested it.
Result<void, Message> check_client(Value claims, const ProviderOptions& options) {
    // These are the claims of OpenID Connect, of RFC 9068, of Okta and of Entra ID's version 1.
    for (const std::string_view name : {"azp", "client_id", "cid", "appid"}) {
        const std::string client = string_claim(claims, name);
        if (!client.empty() && client != options.client &&
            std::ranges::count(options.other_clients, client) == 0) {
            return Err(msg::token_of_other_client({.client = client}));
        }
    }
    return {};
}

Identity apply_email_trust(Identity user, const ProviderOptions& options) {
    if (options.trust_emails && !user.email_verified.has_value()) {
        user.email_verified = true;
    }
    return user;
}

}  // namespace

bool Identity::is_in_group(std::string_view group) const {
    const auto plain = [](std::string_view path) {
        return path.substr(path.starts_with('/') ? 1 : 0);
    };
    return !group.empty() && groups && std::ranges::any_of(*groups, [&](const std::string& own) {
        return plain(own) == plain(group);
    });
}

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

Result<Identity, Message> read_identity_claims(const std::string& payload,
                                               const ProviderOptions& options, bool is_login) {
    const auto claims = jsonrpc::parse(payload);
    if (!claims || text_of(claims->root(), "sub").empty()) {
        return Err(std::string(
            "the identity provider's token does not identify a user: it has no 'sub' claim"));
    }
    const Value root = claims->root();
    TRY_VOID(check_client(root, options));
    Identity out{.issuer = std::string(text_of(root, "iss")),
                 .subject = std::string(text_of(root, "sub")),
                 .name = string_claim(root, "name"),
                 .email = string_claim(root, "email"),
                 .email_verified = read_email_verified(root),
                 .groups = read_groups(root, options.groups_claim),
                 .issued_s = jsonrpc::number_of<int64_t>(root, "iat"),
                 .is_login = is_login};
    if (out.email.empty() && !options.email_claim.empty()) {
        // The operator vouches for this claim, and `email_verified` does not describe it.
        out.email = string_claim(root, options.email_claim);
        out.email_verified = out.email.empty() ? out.email_verified : true;
    }
    if (!out.groups && means_no_groups(root, options, is_login)) {
        out.groups.emplace();
    }
    return out;
}

Result<std::shared_ptr<Provider::Metadata>, Message> Provider::metadata() {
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
    // Without this list, the standard is HTTP Basic, but some such providers read only the form.
    for (const Value method :
         jsonrpc::elements_of(document->root(), "token_endpoint_auth_methods_supported")) {
        if (method.text() == "client_secret_post") {
            out->prefers_basic = false;
        }
    }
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

Result<std::string, Message> Provider::login_url(const std::string& state,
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

Result<Identity, Message> Provider::redeem(const std::string& code, const std::string& secret) {
    TRY(const auto provider, metadata());
    const std::string form = fmt::format(
        "grant_type=authorization_code&code={}&redirect_uri={}&client_id={}&code_verifier={}",
        url_encode(code), url_encode(options.public_url + "/callback"), url_encode(options.client),
        verifier_of(secret));
    TRY(std::string response, request_token(*provider, form));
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
    TRY(Identity user, read_identity_claims(read.payload, options, true));
    const bool lacks_email = user.email.empty();
    if (!provider->userinfo_endpoint.empty() &&
        (lacks_email || (!user.email_verified && !options.trust_emails))) {
        const auto added = add_user_info(user, provider->userinfo_endpoint,
                                         std::string(text_of(document->root(), "access_token")));
        if (!added && lacks_email) {
            return Err(added.error());
        }
    }
    return apply_email_trust(std::move(user), options);
}

Result<std::string, std::string> Provider::request_token(const Metadata& provider,
                                                         const std::string& form) const {
    if (options.secret.empty()) {
        return net::fetch(provider.token_endpoint, {.form = form});
    }
    const std::string secret = url_encode(options.secret);
    const auto send = [&](bool basic) {
        return net::fetch(
            provider.token_endpoint,
            basic ? net::FetchOptions{.basic = url_encode(options.client) + ":" + secret,
                                      .form = form}
                  : net::FetchOptions{.form = form + "&client_secret=" + secret});
    };
    // A provider can list both methods and allow each client only one of them.
    auto first = send(provider.prefers_basic);
    auto second = first ? first : send(!provider.prefers_basic);
    return second ? std::move(second) : std::move(first);
}

Result<Identity, Message> Provider::identify(const std::string& token) {
    TRY(const auto provider, metadata());
    if (std::string error = provider->authorizer->rejection("Bearer " + token); !error.empty()) {
        return Err(std::move(error));
    }
    TRY(const jwt::Token read, jwt::read_token(token));
    TRY(Identity user, read_identity_claims(read.payload, options));
    return apply_email_trust(std::move(user), options);
}

Result<void, Message> Provider::add_user_info(Identity& user, const std::string& url,
                                              const std::string& access_token) const {
    TRY(const std::string response, net::fetch(url, {.bearer = access_token}));
    TRY(Identity more, read_identity_claims(response, options));
    if (more.subject != user.subject) {
        return Err(
            std::string("the identity provider's UserInfo response describes a different user than "
                        "the ID token"));
    }
    if (user.email.empty() || equal_ignoring_case(user.email, more.email)) {
        user.email = std::move(more.email);
        user.email_verified = more.email_verified;
    }
    user.name = more.name.empty() ? user.name : more.name;
    user.groups = user.groups && !user.groups->empty() ? user.groups
                  : more.groups                        ? more.groups
                                                       : user.groups;
    return {};
}

}  // namespace otento::identity
