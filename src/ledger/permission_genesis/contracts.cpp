#include <ledger/permission_genesis/contracts.hpp>

#include <common/base/hex.hpp>
#include <ledger/execution/call.hpp>
#include <ledger/execution/failure.hpp>
#include <ledger/execution/rules.hpp>
#include <ledger/permission/call_data.hpp>
#include <ledger/permission_genesis/artifact.hpp>
#include <ledger/state/memory_state.hpp>

#include <fmt/core.h>

namespace otento::permission_genesis {
namespace {

using permission::Argument;
using types::PermissionRules;

constexpr uint64_t GAS = 100'000'000;  // Gas limit of each setup call. No account pays for it.

/// An in-memory state on which the calls that initialise the permission contracts run. It starts
/// with only those contracts, as their constructors would leave them.
class SetupState {
  public:
    explicit SetupState(const PermissionRules& rules) : rules_(rules) {
        const Address& above = rules.upgradable;
        put("PermissionsUpgradable", above, {Address{}, rules.implementation, rules.facade});
        put("PermissionsInterface", rules.facade, {rules.implementation, above});
        put("PermissionsImplementation", rules.implementation,
            {above, rules.organisations, rules.roles, rules.accounts, rules.voters, rules.nodes});
        put("OrgManager", rules.organisations, {above});
        put("NodeManager", rules.nodes, {above});
        put("RoleManager", rules.roles, {above});
        put("AccountManager", rules.accounts, {above});
        put("VoterManager", rules.voters, {above});
    }

    [[nodiscard]] Result<void, std::string> call(std::string_view function,
                                                 const std::vector<Argument>& arguments) {
        state::State changes(world_);
        execution::CallRequest request;
        request.tx.to = rules_.facade;
        request.tx.gas_limit = GAS;
        request.tx.data = permission::encode_call(function, arguments);
        execution::Rules rules;
        rules.evm.fork = evm::Fork::byzantium;  // The contracts are compiled for this fork.
        execution::BlockContext block;
        block.gas_limit = GAS;
        const auto done = execution::call(changes, rules, block, request);
        if (!done || done->status != evm::Status::success) {
            return Err(
                fmt::format("the permission contracts rejected the setup call {}: {}", function,
                            done ? execution::revert_reason(done->output)
                                       .value_or(std::string(execution::failure_text(done->status)))
                                 : std::string(to_string(done.error()))));
        }
        world_.apply(changes.diff());
        return {};
    }

    [[nodiscard]] const state::MemoryState& world() const noexcept { return world_; }

  private:
    /// Deploys `contract` at `address`, with `variables` in its first storage slots.
    void put(std::string_view contract, const Address& address,
             const std::vector<Address>& variables) {
        std::map<Hash, Hash> storage;
        for (size_t slot = 0; slot < variables.size(); ++slot) {
            storage[uint256{slot}.to_be()] = uint256::from(variables[slot]).to_be();
        }
        const auto code = from_hex(code_hex(contract));
        ASSERT(code && !code->empty());
        world_.put(address, 1, 0, *code, storage);
    }

    const PermissionRules& rules_;
    state::MemoryState world_;
};

}  // namespace

Result<void, std::string> write_contracts(types::Genesis& genesis) {
    if (!genesis.config.permissions || genesis.config.permissions->first_administrators.empty()) {
        return {};
    }
    const PermissionRules& rules = *genesis.config.permissions;
    if (const auto there = genesis.alloc.find(rules.facade);
        there != genesis.alloc.end() && !there->second.code.empty()) {
        return {};
    }
    SetupState setup(rules);
    TRY_VOID(setup.call("setPolicy(string,string,string)",
                        {rules.admin_organisation, rules.admin_role, rules.organisation_role}));
    TRY_VOID(setup.call("init(uint256,uint256)", {uint256{rules.breadth}, uint256{rules.depth}}));
    for (const PermissionRules::FirstNode& node : rules.first_nodes) {
        TRY_VOID(
            setup.call("addAdminNode(string,string,uint16,uint16)",
                       {node.key, node.host, uint256{node.p2p_port}, uint256{node.raft_port}}));
    }
    for (const Address& account : rules.first_administrators) {
        TRY_VOID(setup.call("addAdminAccount(address)", {uint256::from(account)}));
    }
    TRY_VOID(setup.call("updateNetworkBootStatus()", {}));
    for (const auto& [address, account] : setup.world().accounts()) {
        if (account.code->empty()) {
            continue;  // Skip the account that made the setup calls.
        }
        types::GenesisAccount& written = genesis.alloc[address];
        written.nonce = account.nonce;
        written.code = *account.code;
        written.storage = account.storage;
    }
    return {};
}

}  // namespace otento::permission_genesis
