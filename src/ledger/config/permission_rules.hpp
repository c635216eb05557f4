// Reads the configuration of the permission contracts, from `config.otento.permissions` in a
// genesis file or from GoQuorum's permission-config.json. Both use the same keys
// (docs/reference/permission-contracts.md#configuration).
#pragma once

#include <ledger/config/json_input.hpp>
#include <ledger/types/genesis.hpp>

namespace otento::config {

/// Returns true if `text` is a valid organisation name: one or more letters, digits, - or _.
[[nodiscard]] bool is_organisation_name(std::string_view text);

/// Reads `config.otento.permissions` of a new chain. Otento deploys the contracts in block 0, so
/// only the administrators are required. The optional `nodes` lists the enode URLs of the
/// administrators' organisation; without it, the contracts do not restrict which nodes may connect.
[[nodiscard]] Result<types::PermissionRules, Error> read_permissions(const JsonInput& value);
/// Formats `rules` as a JSON object that read_permissions() parses back to the same value.
[[nodiscard]] std::string print_permissions(const types::PermissionRules& rules);

/// Reads GoQuorum's permission-config.json, which lists the permission contracts of a migrated
/// chain.
[[nodiscard]] Result<types::PermissionRules, Error> load_permission_config(const std::string& path);

}  // namespace otento::config
