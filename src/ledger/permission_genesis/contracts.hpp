// The permission contracts of a new ledger: they are in block 0, with the network's administrators
// entered, so that there is no procedure that could end half-way.
#pragma once

#include <common/base/result.hpp>
#include <ledger/types/genesis.hpp>

#include <string>

namespace otento::permission_genesis {

/// Adds them to the accounts of a genesis whose rules name administrators, unless they are there.
[[nodiscard]] Result<void, std::string> write_contracts(types::Genesis& genesis);

}  // namespace otento::permission_genesis
