#include <common/tlog/keys.hpp>

#include <common/base/hex.hpp>
#include <common/tlog/testing/go_vectors.hpp>
#include <common/tlog/testing/signers.hpp>

#include <gtest/gtest.h>

namespace otento::tlog {
namespace {

TEST(NoteKeys, text_forms_agree_with_go) {
    const SignerKey log("example.com/log", KeyType::log, testing::filled(1));
    const SignerKey witness("example.com/witness", KeyType::cosigner, testing::filled(2));
    EXPECT_EQ(format_signer_key(log), testing::GO_LOG_SIGNER);
    EXPECT_EQ(format_verifier_key(log.verifier()), testing::GO_LOG_VERIFIER);
    EXPECT_EQ(format_verifier_key(witness.verifier()), testing::GO_WITNESS_VERIFIER);
    EXPECT_EQ(parse_signer_key(testing::GO_LOG_SIGNER).value().seed(), log.seed());
    EXPECT_EQ(parse_verifier_key(testing::GO_WITNESS_VERIFIER).value(), witness.verifier());
}

TEST(NoteKeys, member_seed_is_hkdf_of_the_node_key) {
    EXPECT_EQ(to_hex(derive_member_seed(testing::filled(3))), testing::GO_MEMBER_SEED);
}

TEST(NoteKeys, a_changed_or_shortened_key_is_rejected) {
    const auto check = [](std::string_view text, const auto& parse) {
        for (size_t i = 0; i < text.size(); ++i) {
            std::string changed(text);
            changed[i] = changed[i] == '0' ? '1' : '0';
            EXPECT_FALSE(parse(changed)) << changed;
            EXPECT_FALSE(parse(text.substr(0, i))) << i;
        }
    };
    check(testing::GO_LOG_VERIFIER, parse_verifier_key);
    check(testing::GO_LOG_SIGNER, parse_signer_key);
    EXPECT_FALSE(parse_verifier_key(testing::GO_LOG_SIGNER));
}

TEST(NoteKeys, names_have_no_spaces_or_plus_signs) {
    EXPECT_TRUE(is_key_name("m\xc3\xbcnchen.example/log"));
    for (const char* wrong :
         {"", "a b", "a+b", "a\tb", "a\n", "\xc2\xa0", "\xe2\x80\x83", "\xff"}) {
        EXPECT_FALSE(is_key_name(wrong)) << wrong;
    }
    EXPECT_FALSE(is_key_name(std::string(KEY_NAME_BYTES_MAX + 1, 'a')));
}

}  // namespace
}  // namespace otento::tlog
