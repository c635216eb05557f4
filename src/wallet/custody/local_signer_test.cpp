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
                .nonce = next_nonce++,
                .gas = 100'000,
                .data = coin::transfer(to, amount, {})};
    }

    FixedClock clock;
    Address to{};
    uint64_t next_nonce = 7;
    LocalSigner signer{Hash{}, policy(), clock};
    const NewKey hanako = *signer.make_key("hanako");
    const NewKey taro = *signer.make_key("taro");
};

TEST_F(LocalSignerTest, signs_for_the_configured_contract_and_chain) {
    const auto raw = signer.sign(pay(hanako, "hanako", 10));
    ASSERT_TRUE(raw) << raw.error().text;
    const auto transaction = types::decode_transaction(*raw);
    ASSERT_TRUE(transaction);
    EXPECT_EQ(types::recover_sender(*transaction), hanako.address);
    EXPECT_EQ(transaction->to, policy().contract);
    EXPECT_EQ(transaction->chain_id, 1337u);
    EXPECT_EQ(transaction->nonce, 7u);
    EXPECT_TRUE(transaction->value.is_zero());
    EXPECT_FALSE(signer.sign(pay(hanako, "taro", 10))) << "the key belongs to another user";
}

TEST_F(LocalSignerTest, rejects_calls_outside_the_policy) {
    const auto rejection = [&](const std::string& owner, Bytes data) {
        const auto raw =
            signer.sign({.owner = owner, .stored_key = hanako.stored_key, .data = std::move(data)});
        return raw ? std::string() : raw.error().text;
    };
    constexpr const char* NOT_ALLOWED =
        "the signing policy does not allow this account to call this contract function";
    EXPECT_EQ(rejection("hanako", coin::mint(to, 1, {})), NOT_ALLOWED);
    EXPECT_EQ(rejection(TREASURY_ID, coin::transfer(to, 1, {})), NOT_ALLOWED);
    EXPECT_EQ(rejection("hanako",
                        coin::encode_call("approve(address,uint256)", {uint256(1), uint256(1)})),
              NOT_ALLOWED);
    EXPECT_EQ(rejection("hanako", {}), NOT_ALLOWED);
    EXPECT_EQ(rejection("hanako", coin::selector_of("transferWithRef(address,uint256,bytes32)")),
              "the signer rejected the contract call because its amount argument is missing");
    const auto by_device =
        signer.sign({.owner = TREASURY_ID, .stored_key = "kms:x", .data = coin::pause(true)});
    EXPECT_EQ(by_device.error().text,
              "the requested KMS or PKCS#11 key is not the treasury key of this signer; check "
              "--treasury-key");
}

TEST_F(LocalSignerTest, enforces_daily_limits) {
    EXPECT_TRUE(signer.sign(pay(hanako, "hanako", 1'000)));
    EXPECT_EQ(
        signer.sign(pay(hanako, "hanako", 1)).error().text,
        "the per-user daily limit of 10.00 would be exceeded; the limit resets at midnight UTC");
    EXPECT_TRUE(signer.sign(pay(taro, "taro", 500)));
    EXPECT_EQ(signer.sign(pay(taro, "taro", 1)).error().text,
              "the company-wide daily limit of 15.00 would be exceeded; the limit resets at "
              "midnight UTC");
    EXPECT_FALSE(signer.sign(pay(taro, "taro", UINT64_MAX)));
    clock.now = 24 * 3'600 * NS_PER_SECOND;
    EXPECT_TRUE(signer.sign(pay(taro, "taro", 1)));
}

TEST_F(LocalSignerTest, bounds_the_payroll_key_and_its_allowances) {
    const NewKey treasury = *signer.make_key(TREASURY_ID);
    const NewKey payroll = *signer.make_key(PAYROLL_KEY_ID);
    uint64_t nonce = 0;
    const auto sign = [&](const std::string& owner, Bytes data) {
        const NewKey& key = owner == TREASURY_ID ? treasury : payroll;
        return signer
            .sign({.owner = owner,
                   .stored_key = key.stored_key,
                   .nonce = nonce++,
                   .data = std::move(data)})
            .has_value();
    };
    EXPECT_FALSE(sign(TREASURY_ID, coin::set_mint_allowance(hanako.address, 1)));
    EXPECT_FALSE(sign(PAYROLL_KEY_ID, coin::set_mint_allowance(payroll.address, 1)));
    EXPECT_FALSE(sign(PAYROLL_KEY_ID, coin::burn(to, 1, {})));
    EXPECT_FALSE(sign(PAYROLL_KEY_ID, coin::pause(true)));

    EXPECT_TRUE(sign(TREASURY_ID, coin::set_mint_allowance(payroll.address, 1'400)));
    EXPECT_FALSE(sign(TREASURY_ID, coin::set_mint_allowance(payroll.address, 101)));
    EXPECT_TRUE(sign(PAYROLL_KEY_ID, coin::mint(to, 1'400, {})))
        << "a payroll counts once, and not against the per-user limit";
    EXPECT_FALSE(sign(PAYROLL_KEY_ID, coin::mint(to, 101, {})));
    EXPECT_TRUE(sign(TREASURY_ID, coin::mint(to, 100, {})));
    EXPECT_TRUE(sign(TREASURY_ID, coin::set_mint_allowance(payroll.address, 0)));
}

TEST_F(LocalSignerTest, counts_burns_and_allowances) {
    const NewKey treasury = *signer.make_key(TREASURY_ID);
    uint64_t nonce = 0;
    const auto sign = [&](Bytes data) {
        return signer
            .sign({.owner = TREASURY_ID,
                   .stored_key = treasury.stored_key,
                   .nonce = nonce++,
                   .data = std::move(data)})
            .has_value();
    };
    const uint256 half = uint256(1) << 255;
    EXPECT_FALSE(sign(coin::grant_allowances({to, to}, {half, half}))) << "the sum overflows";
    EXPECT_TRUE(sign(coin::grant_allowances({to, to}, {400, 600})));
    EXPECT_FALSE(sign(coin::burn(to, 501, {})));
    EXPECT_TRUE(sign(coin::burn(to, 500, {})));
    EXPECT_FALSE(sign(coin::grant_allowances({to}, {1})));
    EXPECT_TRUE(sign(coin::pause(true)));
}

TEST_F(LocalSignerTest, shares_its_totals_and_counts_a_nonce_once) {
    std::string pattern = std::filesystem::temp_directory_path() / "otento-totals-XXXXXX";
    const std::string folder = mkdtemp(pattern.data());
    PolicyOptions shared = policy();
    shared.totals_database = folder + "/totals";
    LocalSigner first(Hash{}, shared, clock);
    LocalSigner second(Hash{}, shared, clock);
    const SignRequest request = pay(hanako, "hanako", 600);
    EXPECT_TRUE(first.sign(request));
    EXPECT_TRUE(second.sign(request)) << "only one transaction with this nonce can execute";
    EXPECT_FALSE(second.sign(pay(hanako, "hanako", 401)));
    EXPECT_TRUE(second.sign(pay(hanako, "hanako", 400)));
    EXPECT_FALSE(first.sign(pay(hanako, "hanako", 1)));
    std::filesystem::remove_all(folder);
}

TEST_F(LocalSignerTest, derives_a_users_key_from_the_master_key_and_the_coin) {
    EXPECT_EQ(LocalSigner(Hash{}, policy(), clock).make_key("hanako")->address, hanako.address);
    EXPECT_NE(hanako.address, taro.address);
    EXPECT_NE(LocalSigner(uint256(1).to_be(), policy(), clock).make_key("hanako")->address,
              hanako.address);
    EXPECT_NE(LocalSigner(Hash{}, {.chain_id = 1337}, clock).make_key("hanako")->address,
              hanako.address);
    // Lost accounts depend on the derivation. ethers computed this address from Node's HMAC.
    EXPECT_EQ(to_hex0x(hanako.address), "0x6234f94035bdfdef113975e59a908e132bbb9a41");
}

TEST_F(LocalSignerTest, behaves_the_same_through_a_socket) {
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
    EXPECT_EQ(rejected.error().text,
              "the signing policy does not allow this account to call this contract function");
    EXPECT_TRUE(rejected.error().forbidden);
    const SignRequest batch[] = {pay(*key, "jun", 1), pay(taro, "taro", 1), pay(*key, "jun", 999)};
    const auto results = link.sign_all(batch);
    EXPECT_TRUE(results[0].error().forbidden) << "an owner's requests are signed together or not";
    EXPECT_EQ(types::recover_sender(*types::decode_transaction(*results[1])), taro.address);
    (*server)->stop(100);
    EXPECT_TRUE(link.make_key("jun").error().starts_with("the signer process is not responding"));
    std::filesystem::remove_all(folder);
    for (const char* text :
         {"", "[]", "{}", R"({"params":[1]})", R"({"params":[{}],"method":1})"}) {
        EXPECT_NE(handle_signer_message(signer, text).find("error"), std::string::npos) << text;
    }
}

TEST(Pkcs11Key, does_not_lock_the_token_with_a_wrong_pin) {
    const std::string token =
        std::filesystem::read_symlink("/proc/self/exe").replace_filename("libown_iv_token.so");
    const auto seal_with = [&](const std::string& pin) -> Result<Bytes, std::string> {
        TRY(const auto key,
            open_device_key("pkcs11:object=key?module-path=" + token + "&pin-value=" + pin));
        return key->seal(Bytes{1});
    };
    EXPECT_FALSE(seal_with("wrong"));
    EXPECT_TRUE(seal_with("wrong").error().contains("has rejected this PIN"));
    EXPECT_TRUE(seal_with("right"));
}

TEST(Pkcs11Key, keeps_the_iv_that_the_token_generates) {
    const std::string token =
        std::filesystem::read_symlink("/proc/self/exe").replace_filename("libown_iv_token.so");
    for (const char* pin : {"ignores-the-iv", "requires-zeros"}) {
        const auto key =
            open_device_key("pkcs11:object=key?module-path=" + token + "&pin-value=" + pin);
        ASSERT_TRUE(key) << key.error();
        const Bytes secret{1, 2, 3};
        const auto sealed = (*key)->seal(secret);
        ASSERT_TRUE(sealed) << sealed.error();
        EXPECT_EQ((*key)->open(*sealed).value_or(Bytes{}), secret) << pin;
    }
}

TEST(MasterKey, is_read_from_a_one_line_file) {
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
              "the PKCS#11 URI must name a key: add object=NAME");
    EXPECT_TRUE(make_master_key("pkcs11:token=x;object=y?module-path=/nowhere")
                    .error()
                    .starts_with("no PKCS#11 token matches"));
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace otento::custody
