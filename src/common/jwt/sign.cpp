#include <common/jwt/sign.hpp>

#include <common/base/base64.hpp>

#include <openssl/evp.h>
#include <openssl/hmac.h>

namespace otento::jwt {

Bytes hmac_sha256(BytesView secret, BytesView text) {
    Bytes out(32);
    HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), text.data(), text.size(),
         out.data(), nullptr);
    return out;
}

std::string make_token(BytesView secret, int64_t issued_at) {
    const std::string claims = R"({"iat":)" + std::to_string(issued_at) + "}";
    const std::string text = to_base64url(bytes_of(R"({"typ":"JWT","alg":"HS256"})")) + "." +
                             to_base64url(bytes_of(claims));
    return text + "." + to_base64url(hmac_sha256(secret, bytes_of(text)));
}

}  // namespace otento::jwt
