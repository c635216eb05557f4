// Runs a program in every way that a node may choose and says where they differ: nodes choose by
// what they have run before, so a difference would fork the ledger.
#pragma once

#include <ledger/evm/evm.hpp>

#include <bitset>
#include <string>
#include <utility>

namespace otento::evm::testing {

/// Where the contracts of a scenario live, and who calls the first of them.
inline constexpr Address FIRST{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x20}};
inline constexpr Address SECOND{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x21}};
inline constexpr Address SENDER{{0xca, 0x11}};

struct Scenario {
    Rules rules;
    uint64_t gas = 0;
    uint64_t value = 0;
    Bytes input;
    Bytes first;
    Bytes second;
    bool creates = false;  ///< The code of FIRST runs as init code instead.
};

/// The plain interpreter, the same reporting steps, register form from the first use on, and code
/// that becomes hot on the way. Each keeps its EVM from scenario to scenario.
class Ways {
  public:
    Ways();
    ~Ways();
    Ways(const Ways&) = delete;
    Ways& operator=(const Ways&) = delete;

    /// Runs the scenario, and again with one unit of gas less than it took, in every way. Empty if
    /// all show the same: results, gas, refund, logs, state and what the host was asked in which
    /// order. Else what differs, and the programs.
    [[nodiscard]] std::string difference(const Scenario& scenario);
    /// Opcodes that some scenario has reached.
    [[nodiscard]] const std::bitset<256>& opcodes_run() const noexcept { return opcodes_run_; }
    /// Transactions that succeeded.
    [[nodiscard]] size_t successes() const noexcept { return successes_; }

  private:
    class Way;
    std::bitset<256> opcodes_run_;
    size_t successes_ = 0;
    std::vector<std::unique_ptr<Way>> ways_;
};

/// Bytes turned into a scenario: two programs that mostly keep within their stacks and call one
/// another, under some fork. The same bytes give the same scenario.
[[nodiscard]] Scenario scenario_of(BytesView choices);

}  // namespace otento::evm::testing
