#include <common/jwt/authorizer.hpp>

#include <common/base/ascii.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>

#include <algorithm>

namespace otento::jwt {
namespace {

/// The allowed clock skew, and the lifetime of a token without an expiry time. geth uses the same
/// value.
constexpr int64_t LEEWAY_S = 60;
/// Minimum interval between key reloads, so that tokens with unknown key IDs cannot trigger a
/// request to the provider each time.
constexpr uint64_t READ_AGAIN_AFTER_NS = 60 * NS_PER_SECOND;
/// The keys that verify tokens are reloaded at this age, so that keys that the identity provider
/// has revoked stop working.
constexpr uint64_t KEYS_AGE_MAX_NS = 3'600 * NS_PER_SECOND;
constexpr std::string_view SCHEME = "bearer ";

}  // namespace

Authorizer::Authorizer(KeySource source, Rules rules, const Clock& clock)
    : source_(std::move(source)), rules_(std::move(rules)), clock_(clock) {
    read_keys();
}

std::string Authorizer::key_error() const {
    return known_.with([](const Known& known) { return known.key_error; });
}

/// Loads the keys that verify tokens by calling the configured callback. If that fails, the
/// previous keys stay in use, because the identity provider may be down temporarily.
void Authorizer::read_keys() {
    known_.with([now_ns = clock_.monotonic_ns()](Known& known) { known.read_at_ns = now_ns; });
    auto keys = source_();
    known_.with([&keys](Known& known) {
        known.key_error = keys ? std::string() : keys.error();
        if (keys) {
            known.keys = *std::move(keys);
        }
    });
}

bool Authorizer::read_keys_again() {
    const uint64_t age_ns =
        clock_.monotonic_ns() - known_.with([](const Known& known) { return known.read_at_ns; });
    if (age_ns < READ_AGAIN_AFTER_NS) {
        return false;
    }
    read_keys();
    if (const std::string problem = key_error(); !problem.empty()) {
        logger::warn("rpc", "Could not reload the keys that verify tokens reason=\"{}\"", problem);
    }
    return true;
}

Keys::Verdict Authorizer::check(const Token& token) const {
    const auto keys = known_.with([](const Known& known) { return known.keys; });
    return keys ? keys->check(token) : Keys::Verdict::unknown_key;
}

std::string Authorizer::rejection_of(const Claims& claims) const {
    const auto now_s = static_cast<int64_t>(clock_.unix_ns() / NS_PER_SECOND);
    if (claims.expires_at && *claims.expires_at < now_s - LEEWAY_S) {
        return "the token has expired";
    }
    if (std::max(claims.issued_at.value_or(0), claims.not_before.value_or(0)) > now_s + LEEWAY_S) {
        return "the token is not valid yet: check that the clocks of the client and the server "
               "agree";
    }
    if (!claims.expires_at && claims.issued_at.value_or(0) < now_s - LEEWAY_S) {
        return "the token is stale: a token without an 'exp' claim needs an 'iat' claim from the "
               "last 60 seconds";
    }
    if (!rules_.issuer.empty() && claims.issuer != rules_.issuer) {
        return "the token has the wrong issuer ('iss' claim)";
    }
    if (!rules_.audience.empty() &&
        std::ranges::find(claims.audience, rules_.audience) == claims.audience.end()) {
        return "the token has the wrong audience ('aud' claim)";
    }
    return {};
}

std::string Authorizer::rejection(std::string_view authorization) {
    if (authorization.size() < SCHEME.size() ||
        !equal_ignoring_case(authorization.substr(0, SCHEME.size()), SCHEME)) {
        return "missing token: send 'Authorization: Bearer TOKEN'";
    }
    const auto token = read_token(authorization.substr(SCHEME.size()));
    if (!token) {
        return token.error();
    }
    const uint64_t read_at_ns = known_.with([](const Known& known) { return known.read_at_ns; });
    if (clock_.monotonic_ns() - read_at_ns > KEYS_AGE_MAX_NS) {
        read_keys_again();
    }
    Keys::Verdict verdict = check(*token);
    if (verdict == Keys::Verdict::unknown_key && read_keys_again()) {
        verdict = check(*token);
    }
    switch (verdict) {
        case Keys::Verdict::good:
            return rejection_of(token->claims);
        case Keys::Verdict::forged:
            return "the token's signature is invalid";
        case Keys::Verdict::unknown_key:
            break;
    }
    return "the token is signed with an unknown key: it matches none of the keys that this server "
           "trusts";
}

}  // namespace otento::jwt
