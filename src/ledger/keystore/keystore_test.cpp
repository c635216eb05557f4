#include <common/base/hex.hpp>
#include <common/base/testing/data_paths.hpp>
#include <common/crypto/secp256k1.hpp>
#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_file.hpp>
#include <ledger/keystore/key_folder.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

namespace otento::keystore {
namespace {

using namespace literals;

// The test vectors of the Web3 Secret Storage definition, version 3.
constexpr std::string_view PBKDF2_VECTOR = R"({
  "crypto": { "cipher": "aes-128-ctr",
    "cipherparams": { "iv": "6087dab2f9fdbbfaddc31a909735c1e6" },
    "ciphertext": "5318b4d5bcd28de64ee5559e671353e16f075ecae9f99c7a79a38af5f869aa46",
    "kdf": "pbkdf2",
    "kdfparams": { "c": 262144, "dklen": 32, "prf": "hmac-sha256",
      "salt": "ae3cd4e7013836a3df6bd7241b12db061dbe2c6785853cce422d148a624ce0bd" },
    "mac": "517ead924a9d0dc3124507e3393d175ce3ff7c1e96529c6c555ce9e51205e9b2" },
  "id": "3198bc9c-6672-5ab3-d995-4942343ae5b6", "version": 3 })";
constexpr std::string_view SCRYPT_VECTOR = R"({
  "crypto": { "cipher": "aes-128-ctr",
    "cipherparams": { "iv": "83dbcc02d8ccb40e466191a123791e0e" },
    "ciphertext": "d172bf743a674da9cdad04534d56926ef8358534d458fffccd4e6ad2fbde479c",
    "kdf": "scrypt",
    "kdfparams": { "dklen": 32, "n": 262144, "p": 8, "r": 1,
      "salt": "ab0c7876052600dd703518d6fc3fe8984592145b591fc8fb5c6d43190334ba19" },
    "mac": "2103ac29920d71da29f15d75b4a16dbe95cfd7ff8faea1056c33131d846e3097" },
  "id": "3198bc9c-6672-5ab3-d995-4942343ae5b6", "version": 3 })";
const Hash VECTOR_KEY = "0x7a28b5ba57c53603b0b07b56bba752f7784bf506fa95edc395f5cf6c7514fe9d"_hash;

std::string error_of(const std::string& json) {
    const auto secret = decrypt_key_file(json, "testpassword", "k");
    return secret ? "none" : secret.error().message;
}

TEST(KeyFile, opens_the_published_vectors) {
    for (const std::string_view vector : {PBKDF2_VECTOR, SCRYPT_VECTOR}) {
        const auto secret = decrypt_key_file(vector, "testpassword", "k");
        ASSERT_TRUE(secret) << secret.error().message;
        EXPECT_EQ(*secret, VECTOR_KEY);
    }
    const auto wrong = decrypt_key_file(PBKDF2_VECTOR, "testpasswort", "k");
    ASSERT_FALSE(wrong);
    EXPECT_EQ(wrong.error().message, WRONG_PASSWORD);
}

TEST(KeyFile, opens_what_it_writes) {
    const Hash secret = crypto::generate_secret_key();
    const std::string json = encrypt_key_file(secret, "päss", LIGHT_SCRYPT);
    EXPECT_EQ(decrypt_key_file(json, "päss", "k").value(), secret);
    EXPECT_EQ(key_file_address(json, "k").value(), crypto::address_of(*crypto::public_key(secret)));
    EXPECT_FALSE(decrypt_key_file(json, "", "k"));
    EXPECT_NE(json, encrypt_key_file(secret, "päss", LIGHT_SCRYPT));  // Fresh salt and IV.
}

TEST(KeyFile, bounds_what_a_file_may_ask_for) {
    const auto error = [&](const std::string& params) {
        return error_of(fmt::format(
            R"({{"version":3,"address":"00","crypto":{{"cipher":"aes-128-ctr","ciphertext":"00",
            "cipherparams":{{"iv":"00000000000000000000000000000000"}},"kdf":"scrypt","kdfparams":
            {{"salt":"00",{}}},"mac":"{:064}"}}}})",
            params, 0));
    };
    constexpr std::string_view TOO_MUCH =
        ": decrypting this key file would need too much memory or time";
    EXPECT_TRUE(error(R"("dklen":32,"n":1099511627776,"r":8,"p":1)").ends_with(TOO_MUCH));
    EXPECT_TRUE(error(R"("dklen":32,"n":2,"r":99999999999999999999,"p":1)").ends_with(TOO_MUCH));
    EXPECT_TRUE(error(R"("dklen":32,"n":2,"r":4000000,"p":60)").ends_with(TOO_MUCH));
    EXPECT_TRUE(error(R"("dklen":4000000000,"n":2,"r":8,"p":1)").ends_with(TOO_MUCH));
    EXPECT_TRUE(error(R"("dklen":32,"n":2,"r":8,"p":1000000)").ends_with(TOO_MUCH));
    EXPECT_TRUE(error(R"("dklen":16,"n":2,"r":8,"p":1)").ends_with("must be at least 32"));
    EXPECT_TRUE(error(R"("dklen":32,"n":3,"r":8,"p":1)").ends_with("n must be a power of two"));
    EXPECT_EQ(error(R"("dklen":"32","n":2.0,"r":"8","p":1)"), WRONG_PASSWORD) << "all understood";
}

TEST(KeyFile, names_the_field_at_fault) {
    const auto changed = [](std::string_view from, std::string_view to) {
        std::string json(PBKDF2_VECTOR);
        json.replace(json.find(from), from.size(), to);
        return error_of(json);
    };
    EXPECT_EQ(error_of("{}"),
              "k: line 1, column 1: 'version' is missing: this is not a version 3 key file");
    EXPECT_EQ(error_of("[1"),
              "k: line 1, column 3: entry 1: the text ends here: expected a comma or ']'");
    EXPECT_EQ(changed("\"version\": 3", "\"version\": 1"),
              "k: line 9, column 60: version: this key file field must be 3: other values are not "
              "supported");
    EXPECT_EQ(changed("\"pbkdf2\"", "\"argon2\""),
              "k: line 5, column 12: crypto.kdf: \"argon2\" is not supported, only scrypt");
    EXPECT_EQ(changed("aes-128-ctr", "AES-128-CTR"), "none");
    EXPECT_EQ(changed("262144", "\"２62144\""),
              "k: line 6, column 25: crypto.kdfparams.c: expected a whole number (it contains "
              "'２', the full-width form of '2')");
    EXPECT_TRUE(changed("\"mac\"", "\"mag\"")
                    .ends_with("'mac' is missing: this is not a version 3 key file"));
}

TEST(KeyFolder, stores_lists_and_changes_keys) {
    const text::testing::TemporaryFolder temporary;
    const std::string folder = temporary.path() + "/keystore";
    EXPECT_TRUE(list_keys(folder).empty());
    const auto stored = store_key(folder, VECTOR_KEY, "one", LIGHT_SCRYPT, 1795329016869943110);
    ASSERT_TRUE(stored) << stored.error();
    EXPECT_EQ(stored->path, folder +
                                "/UTC--2026-11-22T06-30-16.869943110Z--"
                                "008aeeda4d805471df9b2a5b0f38a0c3bcba786b");
    struct stat info{};
    ASSERT_EQ(stat(stored->path.c_str(), &info), 0);
    EXPECT_EQ(info.st_mode & 0777U, 0600U);
    EXPECT_EQ(store_key(folder, VECTOR_KEY, "x", LIGHT_SCRYPT, 1).error(),
              "account already exists");
    ASSERT_TRUE(text::write_text_file(folder + "/README", "no key", false));
    ASSERT_EQ(list_keys(folder).size(), 1U);
    ASSERT_TRUE(change_password(*stored, unlock_key(*stored, "one").value(), "two", LIGHT_SCRYPT));
    EXPECT_EQ(unlock_key(*stored, "one").error(), "could not decrypt key with given passphrase");
    EXPECT_EQ(unlock_key(*stored, "two").value(), VECTOR_KEY);
    EXPECT_TRUE(find_key(folder, "0x008AeEda4D805471dF9b2A5B0f38A0C3bCBA786b"));
    EXPECT_TRUE(find_key(folder, "0"));
    EXPECT_EQ(find_key(folder, "1").error(), "index 1 higher than number of accounts 1");
    EXPECT_TRUE(find_key(folder, "0x0000000000000000000000000000000000000001")
                    .error()
                    .starts_with("no key for given address or file"));
}

TEST(KeyFolder, a_key_is_found_however_its_file_was_saved_or_the_fault_is_named) {
    const text::testing::TemporaryFolder temporary;
    const std::string folder = temporary.path();
    const auto stored = store_key(folder, VECTOR_KEY, "one", LIGHT_SCRYPT, 1);
    ASSERT_TRUE(stored) << stored.error();
    const std::string json = text::read_text_file(stored->path).value();
    std::string wide = "\xff\xfe";
    for (const char c : json + "\r\n") {
        wide += c;
        wide += '\0';
    }
    for (const std::string& text : {"\xef\xbb\xbf" + json, wide}) {
        ASSERT_TRUE(text::write_text_file(stored->path, text, true));
        ASSERT_EQ(list_keys(folder).size(), 1U);
        EXPECT_EQ(unlock_key(*stored, "one").value(), VECTOR_KEY);
    }
    ASSERT_TRUE(text::write_text_file(stored->path, json.substr(0, json.size() - 1) + ",}", true));
    EXPECT_TRUE(list_keys(folder).empty());
    const auto missing = find_key(folder, "0x008aeeda4d805471df9b2a5b0f38a0c3bcba786b");
    ASSERT_FALSE(missing);
    EXPECT_TRUE(missing.error().starts_with("no key for given address or file: " + stored->path +
                                            ": line 1, "))
        << missing.error();
    EXPECT_TRUE(missing.error().ends_with("unexpected comma before '}'"));
}

TEST(KeyFolder, opens_the_keys_of_a_real_network) {
    const std::string identity = test_data_path("quorum24-chain-a/identity");
    const auto password = text::read_text_file(identity + "/keystore-password.txt");
    const auto accounts = text::read_text_file(identity + "/accounts.json");
    ASSERT_TRUE(password && accounts);
    const std::string line = password->substr(0, password->find('\n'));
    const auto keys = list_keys(identity + "/keystore");
    ASSERT_EQ(keys.size(), 3U);
    for (const StoredKey& key : keys) {
        const auto secret = unlock_key(key, line);
        ASSERT_TRUE(secret) << key.path << ": " << secret.error();
        EXPECT_NE(accounts->find(to_hex0x(*secret)), std::string::npos);
    }
}

}  // namespace
}  // namespace otento::keystore
