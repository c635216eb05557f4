// The contract as solc made it of contracts/Coin.sol.
#pragma once

#include <string_view>

namespace otento::coin {

[[nodiscard]] std::string_view bytecode_hex() noexcept;
[[nodiscard]] std::string_view abi_json() noexcept;

}  // namespace otento::coin
