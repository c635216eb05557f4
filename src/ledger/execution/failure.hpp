// What failed executions are called: geth's words, which libraries search for.
#pragma once

#include <common/base/bytes.hpp>
#include <ledger/evm/evm.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::execution {

[[nodiscard]] std::string_view failure_text(evm::Status status) noexcept;

/// Reason of Error(string) and Panic(uint256) as Solidity encodes them; empty for other data.
[[nodiscard]] std::optional<std::string> revert_reason(BytesView output);

}  // namespace otento::execution
