// An in-memory chain with the permission contracts. The organisation ACME administers it through
// accounts 1, 2 and 3.
#pragma once

#include <ledger/execution/call.hpp>
#include <ledger/execution/failure.hpp>
#include <ledger/permission/call_data.hpp>
#include <ledger/permission/rights.hpp>
#include <ledger/permission_genesis/contracts.hpp>
#include <ledger/state/memory_state.hpp>

namespace otento::permission_genesis::testing {

using permission::Argument;
using permission::Registry;
using types::PermissionRules;

inline Address account(uint64_t number) {
    return uint256{0xa0000 + number}.to_address();
}
/// Returns a node key that repeats `digit` 128 times.
inline std::string key(char digit) {
    return std::string(128, digit);
}

class TestChain {
  public:
    explicit TestChain(const std::vector<Address>& administrators = {account(1), account(2),
                                                                     account(3)}) {
        PermissionRules made;
        Address PermissionRules::* const addresses[] = {
            &PermissionRules::upgradable,     &PermissionRules::facade,
            &PermissionRules::implementation, &PermissionRules::organisations,
            &PermissionRules::nodes,          &PermissionRules::roles,
            &PermissionRules::accounts,       &PermissionRules::voters};
        for (uint64_t i = 0; i < std::size(addresses); ++i) {
            made.*addresses[i] = uint256{0x7000 + i}.to_address();
        }
        made.admin_organisation = "ACME";
        made.admin_role = "ADMIN";
        made.organisation_role = "ORGADMIN";
        made.first_administrators = administrators;
        made.first_nodes = {{.key = key('1'), .host = "10.0.0.1", .p2p_port = 7, .raft_port = 8}};
        rules = std::make_shared<const PermissionRules>(made);
        types::Genesis genesis;
        genesis.config.permissions = rules;
        ASSERT(write_contracts(genesis).has_value());
        for (const auto& [address, written] : genesis.alloc) {
            world.put(address, written.nonce, written.balance, written.code, written.storage);
        }
    }

    /// Calls a contract function and applies its changes. Returns an empty string on success, or
    /// else the revert reason.
    std::string send(const Address& from, std::string_view function,
                     const std::vector<Argument>& arguments, uint64_t timestamp = 1000) {
        state::State changes(world);
        const execution::TxResult done =
            call(changes, from, permission::encode_call(function, arguments), timestamp);
        if (done.status != evm::Status::success) {
            return execution::revert_reason(done.output).value_or("?");
        }
        world.apply(changes.diff());
        return {};
    }
    /// Calls a read-only contract function and returns its output.
    Bytes ask(std::string_view function, const std::vector<Argument>& arguments) {
        state::State changes(world);
        return call(changes, {}, permission::encode_call(function, arguments), 1000).output;
    }

    std::string add_org(const Address& from, const std::string& name, char node, uint64_t admin) {
        return organisation("addOrg", from, name, node, admin);
    }
    std::string approve_org(const Address& from, const std::string& name, char node,
                            uint64_t admin) {
        return organisation("approveOrg", from, name, node, admin);
    }
    uint8_t acts(const Address& who) const { return permission::acts_of(who, *rules, world); }
    Registry registry() const { return {*rules, world}; }
    /// Adds the contracts with their current storage to the accounts of `genesis`.
    void add_to(types::Genesis& genesis) const {
        for (const auto& [address, made] : world.accounts()) {
            if (!made.code->empty()) {
                genesis.alloc[address] = {.nonce = made.nonce,
                                          .balance = made.balance,
                                          .code = *made.code,
                                          .storage = made.storage};
            }
        }
    }

    std::shared_ptr<const PermissionRules> rules;
    state::MemoryState world;

  private:
    execution::TxResult call(state::State& changes, const Address& from, Bytes data,
                             uint64_t timestamp) const {
        constexpr uint64_t GAS = 50'000'000;
        execution::CallRequest request;
        request.from = from;
        request.tx.to = rules->facade;
        request.tx.gas_limit = GAS;
        request.tx.data = std::move(data);
        execution::Rules byzantium;
        byzantium.evm.fork = evm::Fork::byzantium;
        execution::BlockContext block;
        block.timestamp = timestamp;
        block.gas_limit = GAS;
        return execution::call(changes, byzantium, block, request).value();
    }
    std::string organisation(std::string_view function, const Address& from,
                             const std::string& name, char node, uint64_t admin) {
        return send(from, std::string(function) + "(string,string,string,uint16,uint16,address)",
                    {name, key(node), "h", uint256{1}, uint256{2}, uint256::from(account(admin))});
    }
};

}  // namespace otento::permission_genesis::testing
