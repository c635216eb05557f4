#include <common/jwt/token.hpp>

#include <common/base/base64.hpp>
#include <common/jsonrpc/json.hpp>

#include <charconv>

namespace otento::jwt {
namespace {

using jsonrpc::Value;

constexpr jsonrpc::ParseLimits PART_LIMITS{
    .depth_max = 16, .values_max = 4'096, .bytes_max = TOKEN_BYTES_MAX};

Result<jsonrpc::Document, std::string> read_part(std::string_view part, std::string_view name) {
    const auto bytes = from_base64url(part);
    auto document =
        bytes ? jsonrpc::parse(std::string(bytes->begin(), bytes->end()), PART_LIMITS)
              : Result<jsonrpc::Document, jsonrpc::ParseError>(Err(jsonrpc::ParseError::malformed));
    if (!document || !document->root().is_object()) {
        return Err("malformed token: its " + std::string(name) + " is not a JSON object");
    }
    return *std::move(document);
}

std::string string_of(Value object, std::string_view key) {
    const auto value = object.find(key);
    return value && value->is_string() ? std::string(value->text()) : std::string();
}

/// Reads the NumericDate claim `key` (RFC 7519 section 2) and drops any fraction. Returns nothing
/// if the claim is absent, and an error if it is not a number.
Result<std::optional<int64_t>, std::string> time_of(Value object, std::string_view key) {
    const auto value = object.find(key);
    if (!value) {
        return std::optional<int64_t>{};
    }
    const std::string_view text = value->text();
    int64_t out = 0;
    const auto [end, error] = std::from_chars(text.begin(), text.end(), out);
    if (value->kind() != jsonrpc::Kind::number || error != std::errc{} ||
        (end != text.end() && *end != '.')) {
        return Err("malformed token: the claim '" + std::string(key) +
                   "' is not a Unix timestamp in seconds");
    }
    return std::optional(out);
}

std::vector<std::string> audience_of(Value claims) {
    std::vector<std::string> out;
    auto value = claims.find("aud");
    if (!value) {
        // Amazon Cognito's access tokens put the audience in this claim.
        value = claims.find("client_id");
    }
    if (value && value->is_string()) {
        out.emplace_back(value->text());
    } else if (value && value->is_array()) {
        for (const Value one : *value) {
            out.emplace_back(one.text());
        }
    }
    return out;
}

Result<Claims, std::string> read_claims(Value claims) {
    Claims out{.issuer = string_of(claims, "iss"),
               .subject = string_of(claims, "sub"),
               .audience = audience_of(claims)};
    TRY(out.issued_at, time_of(claims, "iat"));
    TRY(out.expires_at, time_of(claims, "exp"));
    TRY(out.not_before, time_of(claims, "nbf"));
    return out;
}

}  // namespace

Result<Token, std::string> read_token(std::string_view text) {
    if (text.size() > TOKEN_BYTES_MAX) {
        return Err("the token is too long: the limit is 16 KiB");
    }
    const size_t first = text.find('.');
    const size_t second = first == std::string_view::npos ? first : text.find('.', first + 1);
    if (second == std::string_view::npos || text.find('.', second + 1) != std::string_view::npos) {
        return Err("malformed token: expected three parts separated by dots");
    }
    TRY(const auto header, read_part(text.substr(0, first), "header"));
    TRY(const auto claims, read_part(text.substr(first + 1, second - first - 1), "payload"));
    // RFC 7515 4.1.11 requires rejecting critical extensions that are not understood, and none is
    // supported.
    if (header.root().find("crit")) {
        return Err("the token has critical extensions ('crit' header), which are not supported");
    }
    auto signature = from_base64url(text.substr(second + 1));
    if (!signature) {
        return Err("malformed token: its signature is not valid base64url");
    }
    TRY(Claims read, read_claims(claims.root()));
    return Token{.algorithm = string_of(header.root(), "alg"),
                 .key_id = string_of(header.root(), "kid"),
                 .claims = std::move(read),
                 .payload = std::string(as_text(
                     from_base64url(text.substr(first + 1, second - first - 1)).value_or(Bytes{}))),
                 .signed_part = std::string(text.substr(0, second)),
                 .signature = *std::move(signature)};
}

}  // namespace otento::jwt
