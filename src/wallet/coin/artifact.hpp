// The compiled form of contracts/Coin.sol, which the build generates with solc.
#pragma once

#include <string_view>

namespace otento::coin {

/// Returns the coin contract's creation bytecode in hexadecimal.
[[nodiscard]] std::string_view bytecode_hex() noexcept;
/// Returns the coin contract's ABI as JSON.
[[nodiscard]] std::string_view abi_json() noexcept;

}  // namespace otento::coin
