#include <wallet/custody/vault.hpp>

#include <gtest/gtest.h>

namespace otento::custody {
namespace {

TEST(Vault, decrypts_only_for_the_same_owner_and_master_key) {
    Hash master;
    master.bytes.fill(7);
    Hash key;
    key.bytes.fill(9);
    const Vault vault(master);
    const std::string sealed = vault.seal(key, "hanako");
    EXPECT_EQ(*vault.open(sealed, "hanako"), key);
    EXPECT_NE(vault.seal(key, "hanako"), sealed) << "each encryption uses a new IV";
    EXPECT_FALSE(vault.open(sealed, "taro"));
    EXPECT_FALSE(Vault(key).open(sealed, "hanako"));
    for (size_t i = 0; i < sealed.size(); ++i) {
        std::string damaged = sealed;
        damaged[i] = damaged[i] == '0' ? '1' : '0';
        EXPECT_FALSE(vault.open(damaged, "hanako")) << i;
    }
    EXPECT_FALSE(vault.open("", "hanako"));
    EXPECT_FALSE(vault.open(sealed.substr(2), "hanako"));
}

}  // namespace
}  // namespace otento::custody
