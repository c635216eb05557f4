#include <wallet/custody/local_signer.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/custody/master_key.hpp>
#include <wallet/custody/signer_socket.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace otento::custody {
namespace {

class FixedClock final : public Clock {
  public:
    uint64_t monotonic_ns() const noexcept override { return now; }
    uint64_t unix_ns() const noexcept override { return now; }
    uint64_t now = 0;
};

class KeysTest : public ::testing::Test {
  protected:
    static PolicyOptions policy() {
        PolicyOptions out{.chain_id = 1337, .each_day = 1'000, .all_day = 1'500};
        out.contract.bytes.fill(0xc0);
        return out;
    }
    Order pay(const NewKey& key, const std::string& owner, uint64_t amount) {
        return {.owner = owner,
                .kept = key.kept,
                .nonce = 7,
                .gas = 100'000,
                .data = coin::transfer(to, amount, {})};
    }

    FixedClock clock;
    Address to{};
    Keys keys{Hash{}, policy(), clock};
    const NewKey hanako = *keys.make_key("hanako");
    const NewKey taro = *keys.make_key("taro");
};

TEST_F(KeysTest, sign_for_one_contract_on_one_chain) {
    const auto raw = keys.sign(pay(hanako, "hanako", 10));
    ASSERT_TRUE(raw) << raw.error().text;
    const auto transaction = types::decode_transaction(*raw);
    ASSERT_TRUE(transaction);
    EXPECT_EQ(types::recover_sender(*transaction), hanako.address);
    EXPECT_EQ(transaction->to, policy().contract);
    EXPECT_EQ(transaction->chain_id, 1337u);
    EXPECT_EQ(transaction->nonce, 7u);
    EXPECT_TRUE(transaction->value.is_zero());
    EXPECT_FALSE(keys.sign(pay(hanako, "taro", 10))) << "with somebody else's key";
}

TEST_F(KeysTest, refuse_what_is_not_theirs_to_sign) {
    const auto refusal = [&](const std::string& owner, Bytes data) {
        const auto raw = keys.sign({.owner = owner, .kept = hanako.kept, .data = std::move(data)});
        return raw ? std::string() : raw.error().text;
    };
    constexpr const char* NO = "the signer does not sign this for them";
    EXPECT_EQ(refusal("hanako", coin::mint(to, 1, {})), NO);
    EXPECT_EQ(refusal(OFFICE, coin::transfer(to, 1, {})), NO);
    EXPECT_EQ(
        refusal("hanako", coin::encode_call("approve(address,uint256)", {uint256(1), uint256(1)})),
        NO);
    EXPECT_EQ(refusal("hanako", {}), NO);
    EXPECT_EQ(refusal("hanako", coin::selector_of("transferWithRef(address,uint256,bytes32)")),
              "the signer misses an amount");
    const auto by_device = keys.sign({.owner = OFFICE, .kept = "kms:x", .data = coin::pause(true)});
    EXPECT_EQ(by_device.error().text, "the signer was not told of that key");
}

TEST_F(KeysTest, stop_at_what_a_day_allows) {
    EXPECT_TRUE(keys.sign(pay(hanako, "hanako", 1'000)));
    EXPECT_EQ(keys.sign(pay(hanako, "hanako", 1)).error().text,
              "one person may pay 10.00 a day: that would be more. Tomorrow it goes on");
    EXPECT_TRUE(keys.sign(pay(taro, "taro", 500)));
    EXPECT_EQ(keys.sign(pay(taro, "taro", 1)).error().text,
              "all together may pay 15.00 a day: that would be more. Tomorrow it goes on");
    EXPECT_FALSE(keys.sign(pay(taro, "taro", UINT64_MAX)));
    clock.now = 24 * 3'600 * NS_PER_SECOND;
    EXPECT_TRUE(keys.sign(pay(taro, "taro", 1)));
}

TEST_F(KeysTest, answer_through_a_socket_as_at_hand) {
    std::string pattern = std::filesystem::temp_directory_path() / "otento-keys-XXXXXX";
    const std::string folder = mkdtemp(pattern.data());
    auto server = serve_signer(folder + "/signer", keys);
    ASSERT_TRUE(server) << server.error();
    SignerLink link(folder + "/signer");
    const auto key = link.make_key("jun");
    ASSERT_TRUE(key) << key.error();
    const auto raw = link.sign(pay(*key, "jun", 5));
    ASSERT_TRUE(raw) << raw.error().text;
    EXPECT_EQ(types::recover_sender(*types::decode_transaction(*raw)), key->address);
    const auto refused = link.sign({.owner = "jun"});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().text, "the signer does not sign this for them");
    EXPECT_TRUE(refused.error().forbidden);
    (*server)->stop(100);
    EXPECT_TRUE(link.make_key("jun").error().starts_with("the signer does not answer"));
    std::filesystem::remove_all(folder);
    for (const char* text :
         {"", "[]", "{}", R"({"params":[1]})", R"({"params":[{}],"method":1})"}) {
        EXPECT_NE(answer_signing(keys, text).find("error"), std::string::npos) << text;
    }
}

TEST(MasterKey, is_a_line_in_a_file) {
    std::string pattern = std::filesystem::temp_directory_path() / "otento-master-XXXXXX";
    const std::string folder = mkdtemp(pattern.data());
    const std::string path = folder + "/master.key";
    const auto line = make_master_key("");
    ASSERT_TRUE(line) << line.error();
    EXPECT_NE(*line, *make_master_key("")) << "each one is new";
    std::ofstream(path) << *line << '\n';
    const auto key = read_master_key(path);
    ASSERT_TRUE(key) << key.error();
    EXPECT_EQ(to_hex(*key), *line);
    std::ofstream(path) << line->substr(1) << '\n';
    EXPECT_FALSE(read_master_key(path));
    EXPECT_FALSE(make_master_key("sesame"));
    EXPECT_EQ(make_master_key("pkcs11:token=x").error(),
              "the key's name needs object=NAME, its name on the token");
    EXPECT_TRUE(make_master_key("pkcs11:token=x;object=y?module-path=/nowhere")
                    .error()
                    .starts_with("there is no such token"));
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace otento::custody
