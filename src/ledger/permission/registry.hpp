// What the permission contracts of a ledger hold, read out of their storage: GoQuorum's of both
// models and ours lie alike (contracts/permission,
// docs/reference/permission-contracts.md#stored-records).
#pragma once

#include <ledger/permission/slots.hpp>
#include <ledger/types/genesis.hpp>

#include <optional>
#include <vector>

namespace otento::permission {

using types::PermissionRules;

/// Numbers of a status are those of docs/reference/permission-contracts.md#status-codes.
struct Organisation {
    std::string full_id;  ///< "ACME.SALES" of a part.
    std::string id;
    std::string parent;
    std::string whole;  ///< That it is part of; itself if it is nobody's.
    uint64_t level = 0;
    uint64_t status = 0;
    std::vector<std::string> parts{};
};

struct Role {
    std::string id;
    std::string organisation;
    uint64_t access = 0;
    bool is_voter = false;
    bool is_admin = false;
    bool is_active = false;
};

struct Holder {
    Address address;
    std::string organisation;
    std::string role;
    uint64_t status = 0;
    bool is_admin = false;
};

struct Node {
    std::string key;  ///< 128 hexadecimal digits.
    std::string url;
    std::string organisation;
    uint64_t status = 0;
};

/// What waits for the network's administrators.
struct Proposal {
    uint64_t kind = 0;  ///< 0: nothing.
    std::string organisation;
    std::string node;
    Address account;
    uint64_t votes = 0;
    uint64_t voters = 0;
};

constexpr uint64_t APPROVED = 2;  ///< Of organisations, nodes and accounts alike.

/// One owner; rules and state outlive it.
class Registry {
  public:
    static constexpr uint64_t RECORDS_MAX = 1'000'000;  ///< Of a kind, in one answer.

    Registry(const PermissionRules& rules, const state::StateView& state);

    [[nodiscard]] std::vector<Organisation> organisations() const;
    [[nodiscard]] std::vector<Role> roles() const;
    [[nodiscard]] std::vector<Holder> accounts() const;
    [[nodiscard]] std::vector<Node> nodes() const;
    [[nodiscard]] Proposal proposal() const;

    /// Nobody is entered yet: the contracts wait for their first administrators.
    [[nodiscard]] bool is_empty() const;
    /// Empty if nobody knows it.
    [[nodiscard]] std::optional<Holder> account(const Address& address) const;
    /// Whether it and the whole that it is part of may go on; `whole` is told then.
    [[nodiscard]] bool is_active(const std::string& organisation, std::string& whole) const;
    /// The active one of that name in the organisation, else in the whole.
    [[nodiscard]] std::optional<Role> role(const std::string& name, const std::string& organisation,
                                           const std::string& whole) const;
    /// By the node's key: approved, and nothing since.
    [[nodiscard]] bool is_approved_node(std::string_view key) const;

  private:
    [[nodiscard]] Organisation organisation_at(const uint256& place) const;
    [[nodiscard]] Role role_at(const uint256& place) const;
    [[nodiscard]] Holder account_at(const uint256& place) const;
    [[nodiscard]] Node node_at(const uint256& place) const;
    /// From 1 on; 0: there is none.
    [[nodiscard]] uint256 place_of(const std::string& organisation) const;

    const PermissionRules& rules_;
    const Slots organisations_;
    const Slots roles_;
    const Slots accounts_;
    const Slots nodes_;
    const Slots voters_;
};

}  // namespace otento::permission
