#include <ledger/config/permission_rules.hpp>

#include <common/base/hex.hpp>
#include <ledger/config/enode.hpp>
#include <ledger/config/genesis_values.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::config {
namespace {

using types::PermissionRules;

struct ContractField {
    std::string_view key;
    Address PermissionRules::* address;
};
constexpr ContractField CONTRACTS[] = {
    {"upgrdableAddress", &PermissionRules::upgradable},  // The misspelling is GoQuorum's.
    {"interfaceAddress", &PermissionRules::facade},
    {"implAddress", &PermissionRules::implementation},
    {"nodeMgrAddress", &PermissionRules::nodes},
    {"accountMgrAddress", &PermissionRules::accounts},
    {"roleMgrAddress", &PermissionRules::roles},
    {"voterMgrAddress", &PermissionRules::voters},
    {"orgMgrAddress", &PermissionRules::organisations},
};
struct TextField {
    std::string_view key;
    std::string PermissionRules::* text;
};
constexpr TextField TEXTS[] = {
    {"nwAdminOrg", &PermissionRules::admin_organisation},
    {"nwAdminRole", &PermissionRules::admin_role},
    {"orgAdminRole", &PermissionRules::organisation_role},
};
struct LimitField {
    std::string_view key;
    uint64_t PermissionRules::* limit;
};
constexpr LimitField LIMITS[] = {
    {"subOrgBreadth", &PermissionRules::breadth},
    {"subOrgDepth", &PermissionRules::depth},
};

/// The address of Otento's first permission contract. The others follow consecutively, in the order
/// of CONTRACTS.
constexpr uint64_t OWN_ADDRESSES = 0x07e7'7000;

Result<void, Error> read_nodes(const JsonInput& list, PermissionRules& out) {
    TRY_VOID(list.want(JsonKind::array));
    for (const JsonInput entry : list) {
        TRY_VOID(entry.want(JsonKind::string));
        const auto enode = parse_enode(entry.text());
        if (!enode) {
            return Err(entry.error(enode.error().message));
        }
        out.first_nodes.push_back({.key = to_hex(enode->node_id),
                                   .host = enode->host,
                                   .p2p_port = enode->tcp_port,
                                   .raft_port = enode->raft_port.value_or(0)});
    }
    return {};
}

/// Reads the keys that the genesis file and permission-config.json share. A missing key leaves its
/// field in `out` unchanged.
Result<void, Error> read_fields(const JsonInput& value, PermissionRules& out) {
    TRY_VOID(value.want(JsonKind::object));
    for (const ContractField& field : CONTRACTS) {
        auto address = value.find(field.key);
        if (!address && field.address == &PermissionRules::upgradable) {
            address = value.find("upgradableAddress");
        }
        if (address) {
            TRY(out.*field.address, address_of(*address));
        }
    }
    for (const TextField& field : TEXTS) {
        if (const auto text = value.find(field.key)) {
            TRY_VOID(text->want(JsonKind::string));
            out.*field.text = text->text();
        }
    }
    for (const LimitField& field : LIMITS) {
        if (const auto limit = value.find(field.key)) {
            TRY(out.*field.limit, number64_of(*limit));
        }
    }
    if (const auto accounts = value.find("accounts")) {
        TRY_VOID(accounts->want(JsonKind::array));
        for (const JsonInput account : *accounts) {
            TRY(const Address address, address_of(account));
            out.first_administrators.push_back(address);
        }
    }
    if (const auto nodes = value.find("nodes")) {
        TRY_VOID(read_nodes(*nodes, out));
    }
    return {};
}

}  // namespace

bool is_organisation_name(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '_' || c == '-';
    });
}

Result<PermissionRules, Error> read_permissions(const JsonInput& value) {
    PermissionRules out;
    for (uint64_t i = 0; i < std::size(CONTRACTS); ++i) {
        out.*CONTRACTS[i].address = uint256{OWN_ADDRESSES + i}.to_address();
    }
    out.admin_role = "ADMIN";
    out.organisation_role = "ORGADMIN";
    TRY_VOID(read_fields(value, out));
    if (!is_organisation_name(out.admin_organisation)) {
        return Err(
            value.error("\"nwAdminOrg\" must be the name of the network administrators' "
                        "organisation, using only letters, digits, - and _"));
    }
    if (out.first_administrators.empty()) {
        return Err(value.error(
            "\"accounts\" must list the address of at least one initial administrator"));
    }
    if (out.admin_role == out.organisation_role) {
        return Err(value.error("nwAdminRole and orgAdminRole must differ"));
    }
    return out;
}

std::string print_permissions(const PermissionRules& rules) {
    std::string out = "{";
    const auto add = [&](std::string_view key, const std::string& value) {
        out += fmt::format("{} \"{}\": {}", out.size() == 1 ? "" : ",", key, value);
    };
    const auto quoted = [](std::string_view text) { return fmt::format("\"{}\"", text); };
    const auto list = [&](const auto& values, auto&& text_of) {
        std::string texts;
        for (const auto& value : values) {
            texts += (texts.empty() ? "" : ", ") + quoted(text_of(value));
        }
        return "[" + texts + "]";
    };
    for (const TextField& field : TEXTS) {
        add(field.key, quoted(rules.*field.text));
    }
    for (const LimitField& field : LIMITS) {
        add(field.key, std::to_string(rules.*field.limit));
    }
    add("accounts",
        list(rules.first_administrators, [](const Address& account) { return to_hex0x(account); }));
    add("nodes", list(rules.first_nodes, [](const PermissionRules::FirstNode& node) {
            return to_string(Enode{
                .node_id = *fixed_from_hex<64>(node.key),
                .host = node.host,
                .tcp_port = node.p2p_port,
                .discport = 0,
                .raft_port = node.raft_port == 0 ? std::nullopt : std::optional(node.raft_port)});
        }));
    for (const ContractField& field : CONTRACTS) {
        add(field.key, quoted(to_hex0x(rules.*field.address)));
    }
    return out + " }";
}

Result<PermissionRules, Error> load_permission_config(const std::string& path) {
    TRY(const JsonDocument document, read_json_file(path));
    const JsonInput root = document.root();
    PermissionRules out;
    out.breadth = out.depth = 0;  // This file must set both limits, so there are no defaults.
    TRY_VOID(read_fields(root, out));
    // These messages are GoQuorum's, so that its users can search for them.
    const auto reject = [&](std::string_view what) {
        return Err(
            root.error(fmt::format("{} in permission-config.json. Network cannot boot up", what)));
    };
    if (const auto model = root.find("permissionModel"); model && !model->text().empty()) {
        if (model->text() != "v1" && model->text() != "v2") {
            return reject("invalid permissions model type passed");
        }
        out.model = model->text() == "v1" ? PermissionRules::Model::v1 : PermissionRules::Model::v2;
    } else {
        out.model = PermissionRules::Model::v1;  // GoQuorum had only this model before 21.1.
    }
    if (out.first_administrators.empty()) {
        return reject("no accounts given");
    }
    if (out.breadth == 0 || out.depth == 0) {
        return reject("sub org breadth depth not passed");
    }
    const auto is_missing = [&](const ContractField& field) {
        return (out.*field.address) == Address{};
    };
    if (std::ranges::any_of(CONTRACTS, is_missing)) {
        return reject("missing contract addresses");
    }
    return out;
}

}  // namespace otento::config
