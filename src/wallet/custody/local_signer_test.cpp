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

class LocalSignerTest : public ::testing::Test {
  protected:
    static PolicyOptions policy() {
        PolicyOptions out{.chain_id = 1337, .user_daily_limit = 1'000, .total_daily_limit = 1'500};
        out.contract.bytes.fill(0xc0);
        return out;
    }
    SignRequest pay(const NewKey& key, const std::string& owner, uint64_t amount) {
        return {.owner = owner,
                .stored_key = key.stored_key,
                .nonce = 7,
                .gas = 100'000,
                .data = coin::transfer(to, amount, {})};
    }

    FixedClock clock;
    Address to{};
    LocalSigner signer{Hash{}, policy(), clock};
    const NewKey hanako = *signer.make_key("hanako");
    const NewKey taro = *signer.make_key("taro");
};

TEST_F(LocalSignerTest, sign_for_one_contract_on_one_chain) {
    const auto raw = signer.sign(pay(hanako, "hanako", 10));
    ASSERT_TRUE(raw) << raw.error().text;
    const auto transaction = types::decode_transaction(*raw);
    ASSERT_TRUE(transaction);
    EXPECT_EQ(types::recover_sender(*transaction), hanako.address);
    EXPECT_EQ(transaction->to, policy().contract);
    EXPECT_EQ(transaction->chain_id, 1337u);
    EXPECT_EQ(transaction->nonce, 7u);
    EXPECT_TRUE(transaction->value.is_zero());
    EXPECT_FALSE(signer.sign(pay(hanako, "taro", 10))) << "with somebody else's key";
}

TEST_F(LocalSignerTest, refuse_what_is_not_theirs_to_sign) {
    const auto rejection = [&](const std::string& owner, Bytes data) {
        const auto raw =
            signer.sign({.owner = owner, .stored_key = hanako.stored_key, .data = std::move(data)});
        return raw ? std::string() : raw.error().text;
    };
    constexpr const char* NO = "the signer does not sign this for them";
    EXPECT_EQ(rejection("hanako", coin::mint(to, 1, {})), NO);
    EXPECT_EQ(rejection(TREASURY_ID, coin::transfer(to, 1, {})), NO);
    EXPECT_EQ(rejection("hanako",
                        coin::encode_call("approve(address,uint256)", {uint256(1), uint256(1)})),
              NO);
    EXPECT_EQ(rejection("hanako", {}), NO);
    EXPECT_EQ(rejection("hanako", coin::selector_of("transferWithRef(address,uint256,bytes32)")),
              "the signer misses an amount");
    const auto by_device =
        signer.sign({.owner = TREASURY_ID, .stored_key = "kms:x", .data = coin::pause(true)});
    EXPECT_EQ(by_device.error().text, "the signer was not told of that key");
}

TEST_F(LocalSignerTest, stop_at_what_a_day_allows) {
    EXPECT_TRUE(signer.sign(pay(hanako, "hanako", 1'000)));
    EXPECT_EQ(signer.sign(pay(hanako, "hanako", 1)).error().text,
              "one person may pay 10.00 a day: that would be more. Tomorrow it goes on");
    EXPECT_TRUE(signer.sign(pay(taro, "taro", 500)));
    EXPECT_EQ(signer.sign(pay(taro, "taro", 1)).error().text,
              "all together may pay 15.00 a day: that would be more. Tomorrow it goes on");
    EXPECT_FALSE(signer.sign(pay(taro, "taro", UINT64_MAX)));
    clock.now = 24 * 3'600 * NS_PER_SECOND;
    EXPECT_TRUE(signer.sign(pay(taro, "taro", 1)));
}

TEST_F(LocalSignerTest, answer_through_a_socket_as_at_hand) {
    std::string pattern = std::filesystem::temp_directory_path() / "otento-keys-XXXXXX";
    const std::string folder = mkdtemp(pattern.data());
    auto server = serve_signer(folder + "/signer", signer);
    ASSERT_TRUE(server) << server.error();
    RemoteSigner link(folder + "/signer");
    const auto key = link.make_key("jun");
    ASSERT_TRUE(key) << key.error();
    const auto raw = link.sign(pay(*key, "jun", 5));
    ASSERT_TRUE(raw) << raw.error().text;
    EXPECT_EQ(types::recover_sender(*types::decode_transaction(*raw)), key->address);
    const auto rejected = link.sign({.owner = "jun"});
    ASSERT_FALSE(rejected);
    EXPECT_EQ(rejected.error().text, "the signer does not sign this for them");
    EXPECT_TRUE(rejected.error().forbidden);
    (*server)->stop(100);
    EXPECT_TRUE(link.make_key("jun").error().starts_with("the signer does not answer"));
    std::filesystem::remove_all(folder);
    for (const char* text :
         {"", "[]", "{}", R"({"params":[1]})", R"({"params":[{}],"method":1})"}) {
        EXPECT_NE(handle_signer_message(signer, text).find("error"), std::string::npos) << text;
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
