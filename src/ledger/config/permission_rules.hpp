// Where the contracts are that say who may do what: `config.otento.permissions` of a genesis
// document, and GoQuorum's permission-config.json, with the same keys
// (docs/reference/permission-contracts.md#configuration).
#pragma once

#include <ledger/config/json_input.hpp>
#include <ledger/types/genesis.hpp>

namespace otento::config {

/// What the contracts take: letters, digits, - and _.
[[nodiscard]] bool names_an_organisation(std::string_view text);

/// Of a new ledger: its own contracts are in block 0, and only their administrators must be named.
/// `nodes` lists enode URLs of the administrators' organisation; without it the ledger does not say
/// which nodes may connect.
[[nodiscard]] Result<types::PermissionRules, Error> read_permissions(const JsonInput& value);
/// The object again; read_permissions gives back the same value.
[[nodiscard]] std::string print_permissions(const types::PermissionRules& rules);

/// permission-config.json: contracts that a chain from GoQuorum has.
[[nodiscard]] Result<types::PermissionRules, Error> load_permission_config(const std::string& path);

}  // namespace otento::config
