// Reads the records of a chain's permission contracts directly from their storage. Otento's
// contracts and both GoQuorum models use the same layout (contracts/permission,
// docs/reference/permission-contracts.md#stored-records).
#pragma once

#include <ledger/permission/slots.hpp>
#include <ledger/types/genesis.hpp>

#include <optional>
#include <vector>

namespace otento::permission {

using types::PermissionRules;

/// An organisation or sub-organisation. docs/reference/permission-contracts.md#status-codes lists
/// the `status` values of all records.
struct Organisation {
    std::string full_id;  ///< The organisation's full dotted name, such as "ACME.SALES".
    std::string id;
    std::string parent;
    /// The top-level organisation that contains this one, or this one itself.
    std::string ultimate_parent;
    uint64_t level = 0;
    uint64_t status = 0;
    std::vector<std::string> sub_organisations{};
};

struct Role {
    std::string id;
    std::string organisation;
    uint64_t access = 0;
    bool is_voter = false;
    bool is_admin = false;
    bool is_active = false;
};

struct AccountRecord {
    Address address;
    std::string organisation;
    std::string role;
    uint64_t status = 0;
    bool is_admin = false;
};

struct Node {
    std::string key;  ///< The node's public key as 128 hexadecimal digits.
    std::string url;
    std::string organisation;
    uint64_t status = 0;
};

/// The change that is waiting for the votes of the network administrators.
struct Proposal {
    uint64_t kind = 0;  ///< The type of the proposed change; 0 if no proposal is pending.
    std::string organisation;
    std::string node;
    Address account;
    uint64_t votes = 0;
    uint64_t voters = 0;
};

constexpr uint64_t APPROVED = 2;  ///< The status of an approved organisation, node or account.

/// Reads the permission records at one state. It is not thread-safe, and the rules and the state
/// must outlive it.
class Registry {
  public:
    /// Maximum number of records read from one list in the permission contracts.
    static constexpr uint64_t RECORDS_MAX = 1'000'000;

    Registry(const PermissionRules& rules, const state::StateView& state);

    [[nodiscard]] std::vector<Organisation> organisations() const;
    [[nodiscard]] std::vector<Role> roles() const;
    [[nodiscard]] std::vector<AccountRecord> accounts() const;
    [[nodiscard]] std::vector<Node> nodes() const;
    [[nodiscard]] Proposal proposal() const;

    /// Returns true if the contracts have no accounts yet, because the first administrators have
    /// not been added.
    [[nodiscard]] bool is_empty() const;
    /// Returns the record of the account at `address`, or nothing if it has none.
    [[nodiscard]] std::optional<AccountRecord> account(const Address& address) const;
    /// Returns true if `organisation` and its top-level organisation are both approved and not
    /// suspended. In that case, stores the top-level organisation's name in `ultimate_parent`.
    [[nodiscard]] bool is_active(const std::string& organisation,
                                 std::string& ultimate_parent) const;
    /// Returns the active role `name` of `organisation`, or else that of its top-level organisation
    /// `ultimate_parent`. Returns nothing if neither has it.
    [[nodiscard]] std::optional<Role> role(const std::string& name, const std::string& organisation,
                                           const std::string& ultimate_parent) const;
    /// Returns true if the node with this public key currently has the status "approved".
    [[nodiscard]] bool is_approved_node(std::string_view key) const;

  private:
    [[nodiscard]] Organisation organisation_at(const uint256& position) const;
    [[nodiscard]] Role role_at(const uint256& position) const;
    [[nodiscard]] AccountRecord account_at(const uint256& position) const;
    [[nodiscard]] Node node_at(const uint256& position) const;
    /// Returns the organisation's position in the contract's list, counting from 1, or 0 if it does
    /// not exist.
    [[nodiscard]] uint256 position_of(const std::string& organisation) const;

    const PermissionRules& rules_;
    const Slots organisations_;
    const Slots roles_;
    const Slots accounts_;
    const Slots nodes_;
    const Slots voters_;
};

}  // namespace otento::permission
