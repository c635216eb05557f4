#include <common/aws/signer.hpp>

#include <common/base/hex.hpp>
#include <common/base/utc_time.hpp>
#include <common/crypto/precompiles.hpp>

#include <algorithm>

namespace otento::aws {
namespace {

constexpr std::string_view ALGORITHM = "AWS4-HMAC-SHA256";

/// Returns the HMAC-SHA256 of `text` under `key` (RFC 2104).
Hash hmac_sha256(BytesView key, std::string_view text) {
    constexpr size_t BLOCK_BYTES = 64;
    Bytes padded = to_bytes(key.size() > BLOCK_BYTES ? BytesView(crypto::sha256(key)) : key);
    padded.resize(BLOCK_BYTES);
    Bytes inner;
    Bytes outer;
    for (const uint8_t byte : padded) {
        inner.push_back(byte ^ 0x36);
        outer.push_back(byte ^ 0x5c);
    }
    append(inner, bytes_of(text));
    append(outer, crypto::sha256(inner));
    return crypto::sha256(outer);
}

/// Returns a header value in the form used for signing: trimmed, with runs of spaces collapsed.
std::string canonical_value(std::string_view value) {
    std::string out;
    for (const char c : value) {
        if (c != ' ' || (!out.empty() && out.back() != ' ')) {
            out += c;
        }
    }
    if (out.ends_with(' ')) {
        out.pop_back();
    }
    return out;
}

/// Formats a Unix time as signatures require, for example "20130524T000000Z".
std::string date_text(uint64_t unix_s) {
    std::string out = utc_time_text(unix_s);
    std::erase_if(out, [](char c) { return c == '-' || c == ':'; });
    return out;
}

}  // namespace

void sign(Request& request, const Credentials& credentials, const SigningScope& scope,
          uint64_t unix_s) {
    const bool for_s3 = scope.service == "s3";
    const std::string date = date_text(unix_s);
    const std::string day = date.substr(0, date.find('T'));
    const std::string body_hash = to_hex(crypto::sha256(request.body));

    request.headers.emplace_back("x-amz-date", date);
    if (for_s3) {
        request.headers.emplace_back("x-amz-content-sha256", body_hash);
    }
    if (!credentials.session_token.empty()) {
        request.headers.emplace_back("x-amz-security-token", credentials.session_token);
    }

    Pairs headers = request.headers;
    headers.emplace_back("host", host_of(request.endpoint));
    std::ranges::sort(headers);
    std::string header_lines;
    std::string names;
    for (const auto& [name, value] : headers) {
        header_lines.append(name).append(":").append(canonical_value(value)).append("\n");
        names.append(names.empty() ? "" : ";").append(name);
    }

    // S3 signs the path as it is sent. All other services percent-encode it a second time.
    const std::string path = uri_encode(request.path, true);
    const std::string canonical_request =
        request.method + "\n" + (for_s3 ? path : uri_encode(path, true)) + "\n" +
        query_text(request.query) + "\n" + header_lines + "\n" + names + "\n" + body_hash;
    const std::string credential_scope =
        day + "/" + scope.region + "/" + scope.service + "/aws4_request";
    const std::string to_sign = std::string(ALGORITHM) + "\n" + date + "\n" + credential_scope +
                                "\n" + to_hex(crypto::sha256(bytes_of(canonical_request)));

    const std::string secret = "AWS4" + credentials.secret_access_key;
    Hash key = hmac_sha256(bytes_of(secret), day);
    key = hmac_sha256(key, scope.region);
    key = hmac_sha256(key, scope.service);
    key = hmac_sha256(key, "aws4_request");
    request.headers.emplace_back(
        "authorization", std::string(ALGORITHM) + " Credential=" + credentials.access_key_id + "/" +
                             credential_scope + ", SignedHeaders=" + names +
                             ", Signature=" + to_hex(hmac_sha256(key, to_sign)));
}

}  // namespace otento::aws
