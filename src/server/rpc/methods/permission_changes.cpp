// Implements the quorumPermission_* methods that change organisations, roles, accounts and nodes
// (docs/reference/permission-contracts.md#rpc-methods). Each sends a transaction to the permission
// contracts, signed by one of this node's accounts, and returns the outcome once the transaction is
// in a block.
#include <common/base/hex.hpp>
#include <ledger/config/enode.hpp>
#include <ledger/permission/call_data.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/methods/permissions.hpp>
#include <server/rpc/simulation/call_scene.hpp>
#include <server/rpc/submission/signing.hpp>

#include <fmt/core.h>

#include <utility>

namespace otento::rpc {
namespace {

using permission::Argument;

enum class ParameterKind : char {
    text = 't',
    node = 'n',
    address = 'a',
    number = 'u',
    boolean = 'b',
};

struct Change {
    std::string_view method;
    std::string_view signature;
    std::string_view summary;
    std::string_view function;  ///< Name of the contract function to call.
    /// The types of the RPC method's parameters, one letter each as defined by ParameterKind. For
    /// example, "ta" means a text and an address.
    std::string_view kinds;
    /// If true, the permission contract's function takes the RPC method's first two parameters in
    /// reverse order.
    bool swapped = false;
    /// If true, the RPC method's first parameter is an account that must already have a role in the
    /// permission contracts.
    bool needs_known_account = false;
};

/// GoQuorum's gas limit for permission transactions. An estimate could be too low, because what a
/// vote writes depends on its block's timestamp.
constexpr uint64_t DEFAULT_GAS = 4'712'384;
constexpr char DONE[] = "\"Action completed successfully\"";

constexpr Change CHANGES[] = {
    {"quorumPermission_addOrg", "organisation, enode, account, [sender] -> done",
     "Proposes a new organisation with its first node and administrator account.", "addOrg", "tna"},
    {"quorumPermission_approveOrg", "organisation, enode, account, [sender] -> done",
     "Votes, as a network administrator, to approve a proposed organisation.", "approveOrg", "tna"},
    {"quorumPermission_updateOrgStatus", "organisation, action, [sender] -> done",
     "Proposes to suspend an organisation (action 1) or to reactivate it (action 2).",
     "updateOrgStatus", "tu"},
    {"quorumPermission_approveOrgStatus", "organisation, action, [sender] -> done",
     "Votes, as a network administrator, to approve a proposed suspension or reactivation of an "
     "organisation.",
     "approveOrgStatus", "tu"},
    {"quorumPermission_assignAdminRole", "organisation, account, role, [sender] -> done",
     "Proposes to make an account a network administrator or the administrator of an organisation.",
     "assignAdminRole", "tat"},
    {"quorumPermission_approveAdminRole", "organisation, account, [sender] -> done",
     "Votes, as a network administrator, to approve a proposed administrator.", "approveAdminRole",
     "ta"},
    {"quorumPermission_recoverBlackListedNode", "organisation, enode, [sender] -> done",
     "Proposes to restore a blacklisted node.", "startBlacklistedNodeRecovery", "tn"},
    {"quorumPermission_approveBlackListedNodeRecovery", "organisation, enode, [sender] -> done",
     "Votes, as a network administrator, to restore a blacklisted node.",
     "approveBlacklistedNodeRecovery", "tn"},
    {"quorumPermission_recoverBlackListedAccount", "organisation, account, [sender] -> done",
     "Proposes to restore a blacklisted account.", "startBlacklistedAccountRecovery", "ta"},
    {"quorumPermission_approveBlackListedAccountRecovery",
     "organisation, account, [sender] -> done",
     "Votes, as a network administrator, to restore a blacklisted account.",
     "approveBlacklistedAccountRecovery", "ta"},
    {"quorumPermission_addSubOrg", "parent, organisation, enode, [sender] -> done",
     "Creates a sub-organisation, optionally with a node.", "addSubOrg", "ttn"},
    {"quorumPermission_addNode", "organisation, enode, [sender] -> done",
     "Adds a node to an organisation.", "addNode", "tn"},
    {"quorumPermission_updateNodeStatus", "organisation, enode, action, [sender] -> done",
     "Deactivates (action 1), reactivates (action 2) or blacklists (action 3) a node of an "
     "organisation.",
     "updateNodeStatus", "tnu"},
    {"quorumPermission_addNewRole",
     "organisation, role, access, isVoter, isAdmin, [sender] -> done",
     "Creates a role with the given access level in an organisation.", "addNewRole", "ttubb", true},
    {"quorumPermission_removeRole", "organisation, role, [sender] -> done",
     "Removes a role from an organisation.", "removeRole", "tt", true},
    {"quorumPermission_addAccountToOrg", "account, organisation, role, [sender] -> done",
     "Adds an account to an organisation with the given role.", "assignAccountRole", "att"},
    {"quorumPermission_changeAccountRole", "account, organisation, role, [sender] -> done",
     "Gives an account of an organisation a different role.", "assignAccountRole", "att", false,
     true},
    {"quorumPermission_updateAccountStatus", "organisation, account, action, [sender] -> done",
     "Suspends (action 1), reactivates (action 2) or blacklists (action 3) an account of an "
     "organisation.",
     "updateAccountStatus", "tau"},
    {"quorumPermission_withdrawPendingOp", "[sender] -> done",
     "Withdraws the proposed permission change that is waiting for the administrators' approval.",
     "withdrawPendingOp", ""},
};

/// Parses an action or access code. Some libraries send it as a one-digit string instead of a
/// number.
Result<uint64_t, jsonrpc::Cause> decode_code(jsonrpc::Value value) {
    const std::string_view text = value.text();
    if (value.is_string() && text.size() == 1 && text[0] >= '0' && text[0] <= '9') {
        return static_cast<uint64_t>(text[0] - '0');
    }
    return jsonrpc::decode_number64(value, "expected a number");
}

/// The arguments of a call to a permission contract, with their Solidity types. In version 2 of
/// GoQuorum's contracts, one node's address is passed as four arguments.
struct Arguments {
    std::vector<Argument> values;
    std::vector<std::string_view> types;

    void add(std::string_view type, Argument value) {
        types.push_back(type);
        values.push_back(std::move(value));
    }
    /// Returns the argument types as a comma-separated list, such as "string,uint256".
    [[nodiscard]] std::string signature() const {
        std::string out;
        for (const std::string_view type : types) {
            out.append(out.empty() ? "" : ",").append(type);
        }
        return out;
    }
};

Result<void, Error> add_node(Arguments& out, const std::string& url, PermissionRules::Model model) {
    if (model == PermissionRules::Model::v1) {
        out.add("string", url);
        return {};
    }
    config::Enode node;
    if (!url.empty()) {
        const auto read = config::parse_enode(url);
        if (!read) {
            return Err(server_error("Invalid enode id: " + read.error().message));
        }
        node = *read;
    }
    out.add("string", url.empty() ? "" : to_hex(node.node_id));
    out.add("string", node.host);
    out.add("uint16", uint256{node.tcp_port});
    out.add("uint16", uint256{node.raft_port.value_or(0)});
    return {};
}

Result<Bytes, Error> call_data(const Change& change, const Params& params,
                               PermissionRules::Model model) {
    Arguments out;
    for (size_t i = 0; i < change.kinds.size(); ++i) {
        switch (ParameterKind{change.kinds[i]}) {
            case ParameterKind::text: {
                TRY(auto text, params.required(i, jsonrpc::decode_text));
                out.add("string", std::move(text));
                break;
            }
            case ParameterKind::node: {
                TRY(const auto url, params.required(i, jsonrpc::decode_text));
                TRY_VOID(add_node(out, url, model));
                break;
            }
            case ParameterKind::address: {
                TRY(const auto address, params.required(i, jsonrpc::decode_address));
                out.add("address", uint256::from(address));
                break;
            }
            case ParameterKind::number: {
                TRY(const auto number, params.required(i, decode_code));
                out.add("uint256", uint256{number});
                break;
            }
            case ParameterKind::boolean: {
                TRY(const auto boolean, params.required(i, jsonrpc::decode_bool));
                out.add("bool", uint256{boolean ? 1u : 0u});
                break;
            }
        }
    }
    if (change.swapped) {
        std::swap(out.values[0], out.values[1]);
        std::swap(out.types[0], out.types[1]);
    }
    return permission::encode_call(fmt::format("{}({})", change.function, out.signature()),
                                   out.values);
}

/// Returns the JSON parameters for eth_sendTransaction, using the gas, gas price and nonce that the
/// client supplied, if any.
std::string describe(const Address& from, const Address& to, const Bytes& data,
                     const eth_json::CallObject& tx_options) {
    Writer out;
    out.begin_array().begin_object();
    out.member("from", from);
    out.member("to", to);
    out.member("input", data);
    out.member("gas", tx_options.gas.value_or(DEFAULT_GAS));
    if (tx_options.gas_price) {
        out.member("gasPrice", *tx_options.gas_price);
    }
    if (tx_options.nonce) {
        out.member("nonce", *tx_options.nonce);
    }
    return out.end_object().end_array().take();
}

/// Executes the transaction as a dry run, so that a transaction that the contracts would reject is
/// never sent.
Result<void, Error> dry_run(const Context& context, const Params& params) {
    TRY(auto call, params.required(0, eth_json::decode_call));
    TRY(const auto scene, make_scene(context, jsonrpc::BlockParam{}));
    const uint64_t gas = call_gas(context, call.gas);
    TRY(auto request, make_request(std::move(call), *scene));
    request.tx.gas_limit = gas;
    TRY(const auto result, scene->run([&](const state::StateView& state) {
        return execution::call(state, scene->rules, scene->block, request);
    }));
    if (!result) {
        return Err(call_refused(result.error(), gas));
    }
    if (result->status != evm::Status::success) {
        return Err(server_error(
            revert_reason(result->output).value_or(std::string(failure_text(result->status)))));
    }
    return {};
}

/// Returns the RPC result for a submitted permission transaction: success, or an error if it
/// reverted or is not in a block yet.
Outcome outcome_of(const Backend& backend, const Hash& hash) {
    const auto view = backend.view();
    TRY(const auto mined, find_just_mined(*view, hash));
    if (!mined) {
        return Err(coded_error(
            error_codes::PERMISSION_CHANGE_PENDING,
            fmt::format("the transaction {} is not in a block yet: request its receipt later",
                        to_hex0x(hash))));
    }
    // The transaction can fail despite the dry run if another transaction changed the permissions
    // first.
    return mined->block->receipts[mined->index].success
               ? Outcome(DONE)
               : Err(server_error(fmt::format("failed to execute permissions action: the contracts "
                                              "rejected the transaction {}",
                                              to_hex0x(hash))));
}

/// Returns the accounts to try as the sender of a permission transaction. That is `named` if the
/// client gave a sender. Some client libraries give none; all unlocked accounts are then returned.
Result<std::vector<Address>, Error> senders_of(const Context& context,
                                               const std::optional<Address>& named) {
    const keystore::Accounts& keys = context.backend.local_accounts().keys;
    std::vector<Address> out;
    for (const keystore::StoredKey& key : keys.list()) {
        if (named ? key.address == *named : keys.secret(key.address).has_value()) {
            out.push_back(key.address);
        }
    }
    for (const auto& [address, key] : context.options.permission_keys) {
        if (!named || address == *named) {
            out.push_back(address);
        }
    }
    if (!out.empty()) {
        return out;
    }
    return Err(server_error(named
                                ? "Invalid account id"
                                : "Invalid account id: no account of this node is unlocked; unlock "
                                  "one and pass {\"from\": ADDRESS} as the last parameter"));
}

/// Builds the transaction that makes the permission change `change`. It tries each possible sender
/// account in a dry run and uses the first one that the contracts accept.
Result<jsonrpc::Document, Error> prepare(const Context& context, const Change& change,
                                         const Params& params) {
    const auto contracts = permission_rules(context);
    const auto model = contracts ? (*contracts)->model : PermissionRules::Model::v2;
    TRY(const Bytes data, call_data(change, params, model));
    TRY(const auto given, params.optional(change.kinds.size(), eth_json::decode_call));
    TRY(const PermissionRules* rules, contracts);
    if (change.needs_known_account) {
        TRY(const auto account, params.required(0, jsonrpc::decode_address));
        TRY(const bool known, read_registry(context, *rules, [&](const auto& registry) {
                return registry.account(account).has_value();
            }));
        if (!known) {
            return Err(server_error("Account does not exists"));
        }
    }
    const auto tx_options = given.value_or(eth_json::CallObject{});
    TRY(const auto senders, senders_of(context, tx_options.from));
    std::optional<Error> rejection;
    for (const Address& from : senders) {
        auto document = jsonrpc::parse(describe(from, rules->facade, data, tx_options));
        ASSERT(document.has_value());
        auto tried = dry_run(context, Params(document->root()));
        if (tried) {
            return *std::move(document);
        }
        rejection = rejection ? rejection : std::move(tried).error();
    }
    return Err(*rejection);
}

/// Returns the account's key from --permissioned.keys, or else that of an unlocked account.
Result<Hash, Error> permission_key(const Context& context, const Params& params,
                                   const Address& account) {
    const auto& keys = context.options.permission_keys;
    if (const auto found = keys.find(account); found != keys.end()) {
        return found->second;
    }
    return unlocked_key(context, params, account);
}

template <size_t WHICH>
void run_change(Context& context, const Params& params, Reply reply) {
    const auto document = prepare(context, CHANGES[WHICH], params);
    if (!document) {
        reply(Err(document.error()));
        return;
    }
    const uint64_t deadline_ns =
        context.clock.monotonic_ns() + context.options.sync_timeout_ms * NS_PER_MS;
    send_transaction(
        context, Params(document->root()), permission_key,
        [&backend = context.backend, deadline_ns, reply = std::move(reply)](Outcome sent) {
            const auto hash =
                sent ? fixed_from_hex<32>(std::string_view(*sent).substr(1, 66)) : std::nullopt;
            if (!hash) {
                reply(std::move(sent));
                return;
            }
            backend.await_block(*hash, deadline_ns, [&backend, hash = *hash, reply] {
                reply(outcome_of(backend, hash));
            });
        });
}

template <size_t... I>
void add_all(std::vector<Method>& out, std::index_sequence<I...>) {
    (out.push_back({.name = CHANGES[I].method,
                    .reads = Reads::chain,
                    .signature = CHANGES[I].signature,
                    .summary = CHANGES[I].summary,
                    .async = run_change<I>,
                    .slow = true,
                    .changes_cluster = true}),
     ...);
}

}  // namespace

void add_permission_change_methods(std::vector<Method>& out) {
    add_all(out, std::make_index_sequence<std::size(CHANGES)>{});
}

}  // namespace otento::rpc
