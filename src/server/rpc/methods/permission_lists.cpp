// Implements the quorumPermission_* methods that list organisations, roles, accounts and nodes in
// GoQuorum's format (docs/reference/permission-contracts.md#rpc-methods), and otento_permissions,
// which returns all of them with the pending proposal.
#include <common/base/hex.hpp>
#include <ledger/permission/admission.hpp>
#include <ledger/permission/display_names.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/methods/permissions.hpp>
#include <server/rpc/submission/fill.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
using permission::Registry;

void write_texts(Writer& out, const std::vector<std::string>& texts) {
    out.begin_array();
    for (const std::string& text : texts) {
        out.string(text);
    }
    out.end_array();
}

void write_fields(Writer& out, const permission::Organisation& one) {
    out.key("fullOrgId").string(one.full_id);
    out.key("orgId").string(one.id);
    out.key("parentOrgId").string(one.parent);
    out.key("ultimateParent").string(one.ultimate_parent);
    out.key("level").number(one.level);
    write_texts(out.key("subOrgList"), one.sub_organisations);
    out.key("status").number(one.status);
}

void write_fields(Writer& out, const permission::Role& one) {
    out.key("roleId").string(one.id);
    out.key("orgId").string(one.organisation);
    out.key("access").number(one.access);
    out.key("isVoter").boolean(one.is_voter);
    out.key("isAdmin").boolean(one.is_admin);
    out.key("active").boolean(one.is_active);
}

void write_fields(Writer& out, const permission::AccountRecord& one) {
    out.key("acctId").data(one.address);
    out.key("orgId").string(one.organisation);
    out.key("roleId").string(one.role);
    out.key("isOrgAdmin").boolean(one.is_admin);
    out.key("status").number(one.status);
}

void write_fields(Writer& out, const permission::Node& one) {
    out.key("orgId").string(one.organisation);
    out.key("url").string(one.url);
    out.key("status").number(one.status);
}

template <typename T>
void write_list(Writer& out, const std::vector<T>& list) {
    out.begin_array();
    for (const T& one : list) {
        out.begin_object();
        write_fields(out, one);
        out.end_object();
    }
    out.end_array();
}

/// Writes a list of permission entries, such as accounts or roles, as a JSON array under `key`.
/// Each entry gets an extra field called `name` with its numeric status or access level in words.
template <typename T>
void write_described(Writer& out, std::string_view key, const std::vector<T>& list,
                     std::string_view name, const auto& display_name) {
    out.key(key).begin_array();
    for (const T& one : list) {
        out.begin_object();
        write_fields(out, one);
        out.key(name).string(display_name(one));
        out.end_object();
    }
    out.end_array();
}

/// Writes, as JSON, the RPC method and parameters that an administrator must call to approve the
/// pending permission proposal.
void write_approval(Writer& out, const permission::Proposal& proposal,
                    const std::vector<permission::Node>& nodes) {
    const auto node = std::ranges::find_if(nodes, [&](const permission::Node& one) {
        return !proposal.node.empty() && (one.key == proposal.node || one.url == proposal.node);
    });
    const std::string url = node == nodes.end() ? proposal.node : node->url;
    const std::string account = to_hex0x(proposal.account);
    struct Approval {
        std::string_view method;
        std::vector<std::string> texts;
        uint64_t action = 0;
    };
    const Approval approvals[] = {
        {"", {}},
        {"approveOrg", {proposal.organisation, url, account}},
        {"approveOrgStatus", {proposal.organisation}, 1},
        {"approveOrgStatus", {proposal.organisation}, 2},
        {"approveAdminRole", {proposal.organisation, account}},
        {"approveBlackListedNodeRecovery", {proposal.organisation, url}},
        {"approveBlackListedAccountRecovery", {proposal.organisation, account}},
    };
    const Approval& approval = approvals[proposal.kind < std::size(approvals) ? proposal.kind : 0];
    out.key("method").string(approval.method);
    out.key("params").begin_array();
    for (const std::string& text : approval.texts) {
        out.string(text);
    }
    if (approval.action != 0) {
        out.number(approval.action);
    }
    out.end_array();
}

template <auto LIST>
Answer list_records(Context& context, const Params&, Writer& out) {
    TRY(const PermissionRules* rules, permission_rules(context));
    TRY(const auto list, read_registry(context, *rules, [](const Registry& registry) {
            return (registry.*LIST)();
        }));
    write_list(out, list);
    return {};
}

/// Writes the entries of `list` that belong to `organisation`. Like GoQuorum, writes null instead
/// of an empty list.
template <typename T>
void write_own(Writer& out, std::string_view key, std::vector<T> list,
               const std::string& organisation) {
    std::erase_if(list, [&](const T& one) { return one.organisation != organisation; });
    out.key(key);
    list.empty() ? static_cast<void>(out.null()) : write_list(out, list);
}

Answer get_org_details(Context& context, const Params& params, Writer& out) {
    TRY(const auto wanted, params.required(0, jsonrpc::decode_text));
    TRY(const PermissionRules* rules, permission_rules(context));
    struct All {
        std::vector<permission::Organisation> organisations;
        std::vector<permission::Role> roles;
        std::vector<permission::AccountRecord> accounts;
        std::vector<permission::Node> nodes;
    };
    TRY(auto all, read_registry(context, *rules, [](const Registry& registry) {
            return All{registry.organisations(), registry.roles(), registry.accounts(),
                       registry.nodes()};
        }));
    const auto found =
        std::ranges::find(all.organisations, wanted, &permission::Organisation::full_id);
    if (found == all.organisations.end()) {
        return Err(server_error("org does not exist"));
    }
    out.begin_object();
    write_own(out, "nodeList", std::move(all.nodes), wanted);
    write_own(out, "roleList", std::move(all.roles), wanted);
    write_own(out, "acctList", std::move(all.accounts), wanted);
    out.key("subOrgList");
    found->sub_organisations.empty() ? static_cast<void>(out.null())
                                     : write_texts(out, found->sub_organisations);
    out.end_object();
    return {};
}

Answer transaction_allowed(Context& context, const Params& params, Writer& out) {
    TRY(auto call, params.required(0, eth_json::decode_call));
    TRY_VOID(permission_rules(context));
    types::Transaction tx;
    tx.to = call.to;
    tx.value = call.value.value_or(uint256{});
    tx.data = call.input ? *std::move(call.input) : std::move(call.data).value_or(Bytes{});
    if (call.authorization_list) {
        tx.authorization_list = *std::move(call.authorization_list);
    }
    TRY(const uint8_t acts, next_acts(*context.view, call.from.value_or(Address{})));
    out.boolean(permission::may_submit(tx, acts));
    return {};
}

/// Implements quorumPermission_connectionAllowed. Only the node key is checked, because Otento
/// authenticates peers by key and not by address.
Answer connection_allowed(Context& context, const Params& params, Writer& out) {
    TRY(const auto key, params.required(0, jsonrpc::decode_text));
    TRY(const PermissionRules* rules, permission_rules(context));
    TRY(const bool approved, read_registry(context, *rules, [&](const Registry& registry) {
            return registry.is_approved_node(key);
        }));
    out.boolean(approved);
    return {};
}

/// Implements otento_permissions. The result is null if the chain has no permission contracts.
Answer otento_permissions(Context& context, const Params&, Writer& out) {
    const auto rules = permission_rules(context);
    if (!rules) {
        out.null();
        return {};
    }
    const auto written = read_registry(context, **rules, [&](const Registry& registry) {
        const auto nodes = registry.nodes();
        out.begin_object();
        out.key("administrators").string((*rules)->admin_organisation);
        write_described(
            out, "organisations", registry.organisations(), "state", [](const auto& one) {
                return permission::display_name(permission::ORGANISATION_STATES, one.status);
            });
        write_described(out, "roles", registry.roles(), "allows", [&](const auto& one) {
            return permission::access_name((*rules)->model, one.access);
        });
        write_described(out, "accounts", registry.accounts(), "state", [](const auto& one) {
            return permission::display_name(permission::ACCOUNT_STATES, one.status);
        });
        write_described(out, "nodes", nodes, "state", [](const auto& one) {
            return permission::display_name(permission::NODE_STATES, one.status);
        });
        const permission::Proposal proposal = registry.proposal();
        out.key("pending");
        if (proposal.kind == 0) {
            out.null();
        } else {
            out.begin_object();
            out.key("kind").number(proposal.kind);
            out.key("what").string(permission::display_name(permission::PROPOSALS, proposal.kind));
            out.key("orgId").string(proposal.organisation);
            out.key("votes").number(proposal.votes);
            out.key("voters").number(proposal.voters);
            write_approval(out, proposal, nodes);
            out.end_object();
        }
        out.end_object();
        return true;
    });
    return written ? Answer{} : Err(written.error());
}

}  // namespace

Result<const PermissionRules*, Error> permission_rules(const Context& context) {
    const auto& rules = context.view->config().permissions;
    if (!rules) {
        return Err(
            coded_error(error_codes::PERMISSIONS_NOT_CONFIGURED,
                        "quorumPermission is not available: this chain has no permission contracts",
                        jsonrpc::METHOD_NOT_FOUND));
    }
    return rules.get();
}

Result<uint8_t, Error> next_acts(const chain::ChainView& view, const Address& account) {
    const auto& rules = view.config().permissions;
    if (!rules || view.head_number() + 1 < rules->from_block) {
        return permission::ALL_ACTS;
    }
    TRY(const StateAt at, find_state(view, jsonrpc::BlockParam{}));
    return available(at.state.read([&](const state::StateView& state) {
        return permission::acts_of(account, *rules, state);
    }));
}

void add_permission_list_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "quorumPermission_orgList",
         .reads = Reads::chain,
         .signature = "-> organisations",
         .summary = "Lists all organisations with their status.",
         .sync = list_records<&Registry::organisations>,
         .slow = true},
        {.name = "quorumPermission_roleList",
         .reads = Reads::chain,
         .signature = "-> roles",
         .summary = "Lists the roles of all organisations.",
         .sync = list_records<&Registry::roles>,
         .slow = true},
        {.name = "quorumPermission_acctList",
         .reads = Reads::chain,
         .signature = "-> accounts that have a role",
         .summary = "Lists the accounts that have a role.",
         .sync = list_records<&Registry::accounts>,
         .slow = true},
        {.name = "quorumPermission_nodeList",
         .reads = Reads::chain,
         .signature = "-> nodes of the organisations",
         .summary = "Lists the nodes of all organisations.",
         .sync = list_records<&Registry::nodes>,
         .slow = true},
        {.name = "quorumPermission_getOrgDetails",
         .reads = Reads::chain,
         .signature = "organisation -> its nodes, roles, accounts and sub-organisations",
         .summary = "Returns the nodes, roles, accounts and sub-organisations of one organisation.",
         .sync = get_org_details,
         .slow = true},
        {.name = "quorumPermission_transactionAllowed",
         .reads = Reads::chain,
         .signature = "call -> whether its sender may send it",
         .summary = "Returns whether a transaction's sender is permitted to send it.",
         .sync = transaction_allowed},
        {.name = "quorumPermission_connectionAllowed",
         .reads = Reads::chain,
         .signature = "node id, [host], [port], [raftPort] -> whether it may connect",
         .summary = "Returns whether the node with the given public key is permitted to connect; "
                    "the host and ports are ignored.",
         .sync = connection_allowed,
         .slow = true},
        {.name = "otento_permissions",
         .reads = Reads::chain,
         .signature = "-> organisations, roles, accounts, nodes and the pending proposal, or null",
         .summary = "Returns all organisations, roles, accounts and nodes and the pending "
                    "proposal, or null if the chain has no permission contracts.",
         .sync = otento_permissions,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
