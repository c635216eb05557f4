#include <common/base/base64.hpp>

#include <common/base/random.hpp>

#include <gtest/gtest.h>

namespace otento {
namespace {

TEST(Base64, writes_what_the_standard_shows) {
    // RFC 4648, section 10.
    for (const auto& [plain, text] :
         {std::pair("", ""), std::pair("f", "Zg=="), std::pair("fo", "Zm8="),
          std::pair("foo", "Zm9v"), std::pair("foob", "Zm9vYg=="), std::pair("fooba", "Zm9vYmE="),
          std::pair("foobar", "Zm9vYmFy")}) {
        EXPECT_EQ(to_base64(bytes_of(plain)), text);
        EXPECT_EQ(from_base64(text), to_bytes(bytes_of(plain))) << text;
    }
}

TEST(Base64, reads_only_the_canonical_encoding) {
    for (const char* const text :
         {"Zg=", "Zg", "Zh==", "Zm9=", "Z===", "====", "Zm 9", "Zg==Zg==", "Zm9-", "Zm9v\n"}) {
        EXPECT_EQ(from_base64(text), std::nullopt) << text;
    }
    Random random(1);
    for (size_t size = 0; size < 300; ++size) {
        Bytes bytes(size);
        for (uint8_t& byte : bytes) {
            byte = static_cast<uint8_t>(random.below(256));
        }
        EXPECT_EQ(from_base64(to_base64(bytes)), bytes);
    }
}

TEST(Base64Url, comes_back_and_has_one_spelling) {
    // RFC 4648 section 10, without its padding.
    for (const auto& [plain, text] :
         {std::pair("", ""), std::pair("f", "Zg"), std::pair("fo", "Zm8"), std::pair("foo", "Zm9v"),
          std::pair("foob", "Zm9vYg"), std::pair("fooba", "Zm9vYmE")}) {
        EXPECT_EQ(to_base64url(bytes_of(plain)), text);
        const auto back = from_base64url(text);
        ASSERT_TRUE(back);
        EXPECT_EQ(std::string(back->begin(), back->end()), plain);
    }
    for (const char* wrong : {"Z", "Zg==", "Zh", "Zm9", "Zm9v Yg", "Zm+v", "Zm/v"}) {
        EXPECT_FALSE(from_base64url(wrong)) << wrong;
    }
}

}  // namespace
}  // namespace otento
