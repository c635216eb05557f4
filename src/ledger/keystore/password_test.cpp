#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_file.hpp>
#include <ledger/keystore/key_folder.hpp>
#include <ledger/keystore/password.hpp>

#include <gtest/gtest.h>

namespace otento::keystore {
namespace {

class PasswordTest : public ::testing::Test {
  protected:
    std::vector<Password> read(const std::string& bytes) const {
        EXPECT_TRUE(text::write_text_file(path, bytes, true));
        auto passwords = read_passwords(path);
        EXPECT_TRUE(passwords);
        return *std::move(passwords);
    }
    static std::string wide(const std::string& text) {
        std::string out = "\xff\xfe";
        for (const char c : text) {
            out += c;
            out += '\0';
        }
        return out;
    }

    text::testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/password.txt";
};

TEST_F(PasswordTest, is_what_was_typed_however_the_file_was_saved) {
    for (const std::string& bytes :
         {std::string("secret-5"), std::string("secret-5\n"), std::string("secret-5\r\n"),
          std::string("\xef\xbb\xbfsecret-5\r\n"), wide("secret-5\r\n")}) {
        const auto passwords = read(bytes);
        ASSERT_EQ(passwords.size(), 1u);
        EXPECT_EQ(passwords[0].text, "secret-5");
    }
    const auto lines = read("one \n\ntwo\n");
    ASSERT_EQ(lines.size(), 3u);
    EXPECT_EQ(lines[0].text, "one ") << "spaces count";
    EXPECT_EQ(lines[1].text, "");
    EXPECT_EQ(lines[2].text, "two");
    EXPECT_FALSE(lines[2].as_saved);
    EXPECT_EQ(read("").at(0).text, "") << "an empty file is an empty password";
}

TEST_F(PasswordTest, opens_keys_that_others_made_with_the_bytes_of_the_file) {
    // geth treats a byte-order mark and the bytes of any encoding as part of the password.
    const std::pair<std::string, std::string> FILES[] = {
        {"\xef\xbb\xbfsecret\r\n", "\xef\xbb\xbfsecret"},
        {"p\xe4ss\r\n", "p\xe4ss"},
        {"plain\n", "plain"},
    };
    for (const auto& [bytes, taken] : FILES) {
        const Password password = read(bytes).at(0);
        const auto opened = open_with(password, [&](std::string_view form) {
            return form == taken ? Result<int, std::string>(1) : Err(std::string("wrong"));
        });
        EXPECT_TRUE(opened) << taken;
    }
}

TEST_F(PasswordTest, invisible_mistakes_in_a_password_get_a_hint) {
    const auto refuse = [](std::string_view) {
        return Result<int, std::string>(Err(std::string(WRONG_PASSWORD)));
    };
    const auto told = [&](const std::string& bytes) {
        return open_with(read(bytes).at(0), refuse).error();
    };
    EXPECT_EQ(told("secret\n"), WRONG_PASSWORD);
    EXPECT_EQ(told("secret \n"), std::string(WRONG_PASSWORD) + " (the password ends with a space)");
    EXPECT_EQ(told("\n"), std::string(WRONG_PASSWORD) + " (the password is empty)");
}

TEST_F(PasswordTest, a_new_key_needs_a_password_that_can_be_typed_again) {
    const Password password = read("p\xe4ss\n").at(0);  // Windows-1252
    EXPECT_FALSE(password.text);
    EXPECT_TRUE(password.why_no_text.starts_with(path + ": line 1: invalid UTF-8 (byte 0xe4)"));
    EXPECT_NE(read_passwords(folder.path()).error().find("is a directory, not a file"),
              std::string::npos);
}

}  // namespace
}  // namespace otento::keystore
