// Deploys the permission contracts of a new chain into block 0, with the network administrators
// already registered. There is thus no setup procedure that could be left half done.
#pragma once

#include <common/base/result.hpp>
#include <ledger/types/genesis.hpp>

#include <string>

namespace otento::permission_genesis {

/// Adds the initialised permission contracts to the accounts of `genesis`. Does nothing if its
/// configuration names no administrators or the contracts are already there.
[[nodiscard]] Result<void, std::string> write_contracts(types::Genesis& genesis);

}  // namespace otento::permission_genesis
