// Any bytes as an Authorization header, as a token, and as the keys that a provider publishes.
#include <common/base/base64.hpp>
#include <common/jwt/authorizer.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    static const jwt::Keys SECRET = jwt::Keys::shared_secret(Bytes(32, 7));
    static const SystemClock CLOCK;
    const std::string_view text(reinterpret_cast<const char*>(data), size);

    if (const auto bytes = from_base64url(text)) {
        ASSERT(to_base64url(*bytes) == text);  // Only one spelling passes.
    }
    if (const auto token = jwt::read_token(text)) {
        ASSERT(SECRET.check(*token) != jwt::Keys::Verdict::good);
        ASSERT(token->signed_part.size() < text.size());
    }
    if (const auto keys = jwt::Keys::published(text)) {
        // Signed by nobody.
        jwt::Token token;
        token.algorithm = "ES256";
        token.signed_part = "a.b";
        token.signature = Bytes(64, 1);
        ASSERT(keys->check(token) != jwt::Keys::Verdict::good);
    }
    jwt::Authorizer door([]() -> Result<jwt::Keys, std::string> { return SECRET; }, {}, CLOCK);
    ASSERT(!door.refusal(text).empty());
    return 0;
}
