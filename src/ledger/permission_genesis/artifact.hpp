// The compiled bytecode of contracts/permission, which is generated at build time.
#pragma once

#include <string_view>

namespace otento::permission_genesis {

/// Returns the deployed bytecode of `contract` in hex, or an empty string if there is no such
/// contract.
[[nodiscard]] std::string_view code_hex(std::string_view contract) noexcept;

}  // namespace otento::permission_genesis
