// Error messages for failed executions. They match geth's, because client libraries search for
// those strings.
#pragma once

#include <common/base/bytes.hpp>
#include <ledger/evm/evm.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::execution {

[[nodiscard]] std::string_view failure_text(evm::Status status) noexcept;

/// Decodes the reason from revert data in Solidity's Error(string) or Panic(uint256) format.
/// Returns nothing for any other data.
[[nodiscard]] std::optional<std::string> revert_reason(BytesView output);

}  // namespace otento::execution
