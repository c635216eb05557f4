#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/permission/call_data.hpp>
#include <ledger/permission/rights.hpp>
#include <ledger/state/memory_state.hpp>

#include <gtest/gtest.h>

namespace otento::permission {
namespace {

using Storage = std::map<Hash, Hash>;

void append_to(Hash& word, std::string_view text) {
    std::copy(text.begin(), text.end(), word.data());
}

/// A fake contract whose storage follows the layout in the Solidity documentation.
class Contract {
  public:
    void number(const uint256& slot, const uint256& value) {
        storage[slot.to_be()] = value.to_be();
    }
    void text(const uint256& slot, std::string_view value) {
        if (value.size() < 32) {
            Hash word;
            append_to(word, value);
            word[31] = static_cast<uint8_t>(2 * value.size());
            storage[slot.to_be()] = word;
            return;
        }
        number(slot, 2 * value.size() + 1);
        const uint256 begin = uint256::from(crypto::keccak256(slot.to_be()));
        for (size_t at = 0; at < value.size(); at += 32) {
            Hash word;
            append_to(word, value.substr(at, 32));
            storage[(begin + uint256{at / 32}).to_be()] = word;
        }
    }
    Storage storage;
};

const std::string KEY(128, 'a');

TEST(CallData, is_laid_out_as_contracts_read_it) {
    // This is the example from the ABI specification.
    const Bytes call = encode_call("sam(bytes,bool,uint256[])", {});
    EXPECT_EQ(to_hex(call), "a5643bf2");
    const Bytes data = encode_arguments({uint256{7}, std::string("dave")});
    EXPECT_EQ(to_hex(data), std::string(63, '0') + "7" + std::string(62, '0') + "40" +
                                std::string(63, '0') + "4" + "64617665" + std::string(56, '0'));
}

/// GoQuorum's v1 model identifies nodes by URL and has different access levels.
TEST(Registry, reads_the_first_model) {
    PermissionRules rules;
    rules.model = PermissionRules::Model::v1;
    rules.organisations = uint256{1}.to_address();
    rules.nodes = uint256{2}.to_address();
    rules.roles = uint256{3}.to_address();
    rules.accounts = uint256{4}.to_address();
    const Address clerk = uint256{99}.to_address();

    Contract organisations;
    organisations.number(4, 1);
    const uint256 org = Slots::element(4, 0, 8);
    organisations.text(org, "SUN");
    organisations.number(org + 1, 2);
    organisations.text(org + 3, "SUN");
    organisations.text(org + 4, "SUN");
    organisations.number(org + 6, 1);
    organisations.number(Slots::entry(5, crypto::keccak256(bytes_of("SUN"))), 1);

    Contract nodes;
    nodes.number(1, 1);
    const uint256 node = Slots::element(1, 0, 3);
    const std::string url = "enode://" + KEY + "@10.0.0.1:30303?discport=0&raftport=50400";
    nodes.text(node, url);
    nodes.text(node + 1, "SUN");
    nodes.number(node + 2, 2);

    Contract roles;
    roles.number(1, 1);
    const uint256 role = Slots::element(1, 0, 4);
    roles.text(role, "CLERK");
    roles.text(role + 1, "SUN");
    roles.number(role + 2, 1);
    roles.number(role + 3, uint256{1} << 16);  // Active, and neither voter nor administrator.
    roles.number(Slots::entry(2, crypto::keccak256(encode_arguments({"CLERK", "SUN"}))), 1);

    Contract accounts;
    accounts.number(1, 1);
    const uint256 account = Slots::element(1, 0, 5);
    accounts.number(account, uint256::from(clerk));
    accounts.text(account + 1, "SUN");
    accounts.text(account + 2, "CLERK");
    accounts.number(account + 3, 2);
    accounts.number(Slots::entry(2, uint256::from(clerk).to_be()), 1);

    state::MemoryState state;
    state.put(rules.organisations, 1, 0, {}, organisations.storage);
    state.put(rules.nodes, 1, 0, {}, nodes.storage);
    state.put(rules.roles, 1, 0, {}, roles.storage);
    state.put(rules.accounts, 1, 0, {}, accounts.storage);
    const Registry registry(rules, state);
    ASSERT_EQ(registry.nodes().size(), 1u);
    EXPECT_EQ(registry.nodes()[0].url, url);
    EXPECT_EQ(registry.nodes()[0].key, KEY);
    EXPECT_TRUE(registry.is_approved_node(KEY));
    constexpr uint8_t TRANSFER_AND_CALL = 5;
    EXPECT_EQ(acts_of(clerk, rules, state), TRANSFER_AND_CALL);
}

/// A configuration may point to any contract, so the registry must cope with arbitrary storage
/// contents.
TEST(Registry, copes_with_arbitrary_storage_contents) {
    PermissionRules rules;
    const Address everything = uint256{1}.to_address();
    rules.organisations = rules.nodes = rules.roles = rules.accounts = rules.voters = everything;
    Storage storage;
    for (uint64_t slot = 0; slot < 12; ++slot) {
        storage[uint256{slot}.to_be()] = uint256{slot * 3 + 1}.to_be();
    }
    state::MemoryState state;
    state.put(everything, 1, 0, {}, storage);
    const Registry registry(rules, state);
    EXPECT_LE(registry.organisations().size(), Registry::RECORDS_MAX);
    EXPECT_LE(registry.accounts().size(), Registry::RECORDS_MAX);
    static_cast<void>(registry.proposal());
    EXPECT_EQ(acts_of(everything, rules, state), 0);
}

TEST(Rights, permit_everything_until_the_first_account_is_registered) {
    const PermissionRules rules;
    const state::MemoryState state;
    EXPECT_EQ(acts_of(uint256{5}.to_address(), rules, state), 7);
}

}  // namespace
}  // namespace otento::permission
