// What contracts/permission compiles to, as the ledger keeps it; made when this is built.
#pragma once

#include <string_view>

namespace otento::permission_genesis {

/// Empty: there is no such contract.
[[nodiscard]] std::string_view code_hex(std::string_view contract) noexcept;

}  // namespace otento::permission_genesis
