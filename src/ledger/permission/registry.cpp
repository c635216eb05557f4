#include <ledger/permission/registry.hpp>

#include <common/crypto/keccak.hpp>
#include <ledger/permission/call_data.hpp>

#include <fmt/core.h>

namespace otento::permission {
namespace {

// The storage slots of the contracts' lists and index mappings, and the number of slots per list
// element.
constexpr uint64_t ORG_LIST = 4;
constexpr uint64_t ORG_INDEX = 5;
constexpr uint64_t ORG_SIZE = 8;
constexpr uint64_t ROLE_LIST = 1;
constexpr uint64_t ROLE_INDEX = 2;
constexpr uint64_t ROLE_SIZE = 4;
constexpr uint64_t ACCOUNT_LIST = 1;
constexpr uint64_t ACCOUNT_INDEX = 2;
constexpr uint64_t ACCOUNT_SIZE = 5;
constexpr uint64_t NODE_LIST = 1;
constexpr uint64_t NODE_INDEX = 3;  // Only v2 indexes nodes by key; v1 indexes them by URL.
constexpr uint64_t NODE_SIZE_V1 = 3;
constexpr uint64_t NODE_SIZE_V2 = 5;
constexpr uint64_t VOTER_LIST = 1;

constexpr uint64_t SUB_ORGANISATIONS_MAX = 10'000;

/// Returns boolean number `index` from a storage word that packs several.
bool flag(const uint256& word, unsigned index) {
    return ((word >> (8 * index)).low64() & 0xff) != 0;
}

uint16_t port_in(const uint256& word, unsigned index) {
    return static_cast<uint16_t>((word >> (16 * index)).low64());
}

/// Returns the records of the permission contract's array at storage slot `at`, in insertion order.
/// It skips records that were proposed and then withdrawn.
template <typename At>
auto list(const Slots& slots, uint64_t at, At&& record) {
    std::vector<std::invoke_result_t<At&, const uint256&>> out;
    const uint64_t count = slots.number(at, Registry::RECORDS_MAX);
    for (uint64_t position = 0; position < count; ++position) {
        auto made = record(position);
        if constexpr (requires { made.status; }) {
            if (made.status == 0) {
                continue;  // The record was proposed and then withdrawn.
            }
        }
        out.push_back(std::move(made));
    }
    return out;
}

/// Returns the public key in an enode URL, or `url` itself if it is not one.
std::string key_in(const std::string& url) {
    constexpr std::string_view SCHEME = "enode://";
    const size_t end = url.find('@');
    return url.starts_with(SCHEME) && end != std::string::npos
               ? url.substr(SCHEME.size(), end - SCHEME.size())
               : url;
}

}  // namespace

Registry::Registry(const PermissionRules& rules, const state::StateView& state)
    : rules_(rules),
      organisations_(state, rules.organisations),
      roles_(state, rules.roles),
      accounts_(state, rules.accounts),
      nodes_(state, rules.nodes),
      voters_(state, rules.voters) {}

// --- Records by position

Organisation Registry::organisation_at(const uint256& position) const {
    const uint256 at = Slots::element(ORG_LIST, position, ORG_SIZE);
    Organisation out{.full_id = organisations_.text(at + 3),
                     .id = organisations_.text(at),
                     .parent = organisations_.text(at + 2),
                     .ultimate_parent = organisations_.text(at + 4),
                     .level = organisations_.number(at + 6),
                     .status = organisations_.number(at + 1)};
    const uint64_t sub_organisations = organisations_.number(at + 7, SUB_ORGANISATIONS_MAX);
    for (uint64_t i = 0; i < sub_organisations; ++i) {
        const uint256 part = organisations_.word(Slots::element(at + 7, i, 1));
        out.sub_organisations.push_back(
            organisations_.text(Slots::element(ORG_LIST, part, ORG_SIZE) + 3));
    }
    return out;
}

Role Registry::role_at(const uint256& position) const {
    const uint256 at = Slots::element(ROLE_LIST, position, ROLE_SIZE);
    const uint256 flags = roles_.word(at + 3);
    return {.id = roles_.text(at),
            .organisation = roles_.text(at + 1),
            .access = roles_.number(at + 2),
            .is_voter = flag(flags, 0),
            .is_admin = flag(flags, 1),
            .is_active = flag(flags, 2)};
}

AccountRecord Registry::account_at(const uint256& position) const {
    const uint256 at = Slots::element(ACCOUNT_LIST, position, ACCOUNT_SIZE);
    return {.address = accounts_.word(at).to_address(),
            .organisation = accounts_.text(at + 1),
            .role = accounts_.text(at + 2),
            .status = accounts_.number(at + 3),
            .is_admin = flag(accounts_.word(at + 4), 0)};
}

Node Registry::node_at(const uint256& position) const {
    if (rules_.model == PermissionRules::Model::v1) {
        const uint256 at = Slots::element(NODE_LIST, position, NODE_SIZE_V1);
        std::string url = nodes_.text(at);
        return {.key = key_in(url),
                .url = url,
                .organisation = nodes_.text(at + 1),
                .status = nodes_.number(at + 2)};
    }
    const uint256 at = Slots::element(NODE_LIST, position, NODE_SIZE_V2);
    const uint256 ports = nodes_.word(at + 2);
    std::string key = nodes_.text(at);
    const std::string host = nodes_.text(at + 1);
    const bool is_v6 = host.find(':') != std::string::npos;
    return {.key = key,
            .url = fmt::format("enode://{}@{}{}{}:{}?discport=0&raftport={}", key, is_v6 ? "[" : "",
                               host, is_v6 ? "]" : "", port_in(ports, 0), port_in(ports, 1)),
            .organisation = nodes_.text(at + 3),
            .status = nodes_.number(at + 4)};
}

// --- Lists

std::vector<Organisation> Registry::organisations() const {
    return list(organisations_, ORG_LIST,
                [this](const uint256& position) { return organisation_at(position); });
}

std::vector<Role> Registry::roles() const {
    return list(roles_, ROLE_LIST, [this](const uint256& position) { return role_at(position); });
}

std::vector<AccountRecord> Registry::accounts() const {
    return list(accounts_, ACCOUNT_LIST,
                [this](const uint256& position) { return account_at(position); });
}

std::vector<Node> Registry::nodes() const {
    return list(nodes_, NODE_LIST, [this](const uint256& position) { return node_at(position); });
}

Proposal Registry::proposal() const {
    const uint256 at = Slots::element(VOTER_LIST, 0, 1);
    return {.kind = voters_.number(at + 7),
            .organisation = voters_.text(at + 4),
            .node = voters_.text(at + 5),
            .account = voters_.word(at + 6).to_address(),
            .votes = voters_.number(at + 3),
            .voters = voters_.number(at + 2)};
}

// --- Lookups

bool Registry::is_empty() const {
    return accounts_.word(ACCOUNT_LIST).is_zero();
}

std::optional<AccountRecord> Registry::account(const Address& address) const {
    const uint256 position =
        accounts_.word(Slots::entry(ACCOUNT_INDEX, uint256::from(address).to_be()));
    if (position.is_zero()) {
        return std::nullopt;
    }
    AccountRecord out = account_at(position - 1);
    return out.status == 0 ? std::nullopt : std::optional(std::move(out));
}

uint256 Registry::position_of(const std::string& organisation) const {
    return organisations_.word(Slots::entry(ORG_INDEX, crypto::keccak256(bytes_of(organisation))));
}

bool Registry::is_active(const std::string& organisation, std::string& ultimate_parent) const {
    constexpr uint64_t SUSPENSION_PROPOSED = 3;
    const auto is_operating = [this](const uint256& at) {
        const uint64_t status = organisations_.number(at + 1);
        return status == APPROVED || status == SUSPENSION_PROPOSED;
    };
    const uint256 position = position_of(organisation);
    const uint256 at = Slots::element(ORG_LIST, position - 1, ORG_SIZE);
    if (position.is_zero() || !is_operating(at)) {
        return false;
    }
    ultimate_parent = organisations_.text(at + 4);
    const uint256 above = ultimate_parent == organisation ? position : position_of(ultimate_parent);
    return !above.is_zero() && is_operating(Slots::element(ORG_LIST, above - 1, ORG_SIZE));
}

std::optional<Role> Registry::role(const std::string& name, const std::string& organisation,
                                   const std::string& ultimate_parent) const {
    for (const std::string& of : {organisation, ultimate_parent}) {
        const Hash key = crypto::keccak256(encode_arguments({name, of}));
        const uint256 position = roles_.word(Slots::entry(ROLE_INDEX, key));
        if (!position.is_zero()) {
            Role found = role_at(position - 1);
            if (found.is_active) {
                return found;
            }
        }
    }
    return std::nullopt;
}

bool Registry::is_approved_node(std::string_view key) const {
    if (rules_.model == PermissionRules::Model::v1) {
        for (const Node& node : nodes()) {
            if (node.key == key) {
                return node.status == APPROVED;
            }
        }
        return false;
    }
    const Hash name = crypto::keccak256(encode_arguments({std::string(key)}));
    const uint256 position = nodes_.word(Slots::entry(NODE_INDEX, name));
    return !position.is_zero() &&
           nodes_.number(Slots::element(NODE_LIST, position - 1, NODE_SIZE_V2) + 4) == APPROVED;
}

}  // namespace otento::permission
