// Fuzzes the parsers of Authorization headers, tokens and an identity provider's published keys.
#include <common/base/base64.hpp>
#include <common/jwt/authorizer.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    static const jwt::Keys SECRET = jwt::Keys::shared_secret(Bytes(32, 7));
    static const SystemClock CLOCK;
    const std::string_view text(reinterpret_cast<const char*>(data), size);

    if (const auto bytes = from_base64url(text)) {
        ASSERT(to_base64url(*bytes) == text);  // Only the canonical encoding is accepted.
    }
    if (const auto token = jwt::read_token(text)) {
        ASSERT(SECRET.check(*token) != jwt::Keys::Verdict::good);
        ASSERT(token->signed_part.size() < text.size());
    }
    if (const auto keys = jwt::Keys::published(text)) {
        // A token with a made-up signature must not verify.
        jwt::Token token;
        token.algorithm = "ES256";
        token.signed_part = "a.b";
        token.signature = Bytes(64, 1);
        ASSERT(keys->check(token) != jwt::Keys::Verdict::good);
    }
    jwt::Authorizer door([]() -> Result<jwt::Keys, std::string> { return SECRET; }, {}, CLOCK);
    ASSERT(!door.rejection(text).empty());
    return 0;
}
