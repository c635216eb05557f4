#include <common/crypto/accounts.hpp>
#include <common/crypto/keccak.hpp>

#include <common/base/hex.hpp>
#include <common/base/rlp.hpp>

#include <gtest/gtest.h>

namespace otento::crypto {
namespace {

using namespace literals;

TEST(Accounts, creation_addresses_follow_sender_and_nonce) {
    // The expected addresses are those of early contracts on Ethereum mainnet.
    constexpr Address SENDER{{0x6a, 0xc7, 0xea, 0x33, 0xf8, 0x83, 0x1e, 0xa9, 0xdc, 0xc5,
                              0x33, 0x93, 0xaa, 0xa8, 0x8b, 0x25, 0xa7, 0x85, 0xdb, 0xf0}};
    EXPECT_EQ(creation_address(SENDER, 0), "0xcd234a471b72ba2f1ccf0a70fcaba648a5eecd8d"_address);
    EXPECT_EQ(creation_address(SENDER, 1), "0x343c43a37d37dff08ae8c4a11544c718abb4fcf8"_address);
    EXPECT_EQ(creation_address(SENDER, 2), "0xf778b86fa74e846c4f0a1fbd1335fe81c00a0c91"_address);
    EXPECT_EQ(creation_address(SENDER, 3), "0xfffd933a0bc612844eaf0c6fe3e5b8e9b6c1d19c"_address);
    for (const uint64_t nonce : {uint64_t{0x7f}, uint64_t{0x80}, uint64_t{0xff}, uint64_t{0x100},
                                 uint64_t{1} << 40, NONCE_MAX - 1}) {
        rlp::Writer list;
        list.begin_list().string(SENDER).uint(nonce).end_list();
        EXPECT_EQ(creation_address(SENDER, nonce), Address::right_aligned(keccak256(list.view())));
    }
}

TEST(Accounts, eip1014_creation_addresses) {
    EXPECT_EQ(creation_address({}, Hash{}, Bytes{0}),
              "0x4d1a2e2bb4f88f0250f26ffff098b0b30b26bf38"_address);
    EXPECT_EQ(
        creation_address("0xdeadbeef00000000000000000000000000000000"_address, Hash{}, Bytes{0}),
        "0xb928f69bb1d91cd65274e3c79d8986362984fda3"_address);
    EXPECT_EQ(creation_address({}, Hash{}, "0xdeadbeef"_hex),
              "0x70f2b2914a2a4b783faefb75f459a580616fcb5e"_address);
    EXPECT_EQ(creation_address({}, Hash{}, {}),
              "0xe33c0c7f7df4809055c3eba6c09cfe4baf1bd9e0"_address);
}

TEST(Accounts, eip7702_delegations_name_their_target) {
    constexpr Address TARGET{{0x07, 0x4e}};
    const Bytes code = delegation_to(TARGET);
    EXPECT_EQ(to_hex(code), "ef0100074e000000000000000000000000000000000000");
    EXPECT_EQ(delegation_target(code), TARGET);
    EXPECT_EQ(delegation_target({}), std::nullopt);
    EXPECT_EQ(delegation_target(BytesView{code}.first(22)), std::nullopt);
    Bytes other = code;
    other[2] = 1;
    EXPECT_EQ(delegation_target(other), std::nullopt);
}

TEST(Accounts, empty_code_has_the_hash_of_nothing) {
    EXPECT_EQ(EMPTY_CODE_HASH, keccak256({}));
}

}  // namespace
}  // namespace otento::crypto
