// Runs a program in every EVM execution mode and reports any difference. Each node picks a mode
// based on what it has executed before, so a difference would fork the chain.
#pragma once

#include <ledger/evm/evm.hpp>

#include <bitset>
#include <string>
#include <utility>

namespace otento::evm::testing {

/// The addresses of a scenario's two contracts, and of the account that calls the first one.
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
    bool creates = false;  ///< If true, `first` runs as init code instead of being called.
};

/// Compares four execution modes: the plain interpreter, the plain interpreter with step tracing,
/// the register interpreter from the first call, and a switch to the register interpreter once the
/// code is hot. Each mode reuses its EVM across scenarios.
class Ways {
  public:
    Ways();
    ~Ways();
    Ways(const Ways&) = delete;
    Ways& operator=(const Ways&) = delete;

    /// Runs the scenario in every mode, then again with one unit of gas less than it used. Returns
    /// an empty string if results, gas, refunds, logs, state and the order of host calls all agree.
    /// Otherwise describes the difference and the programs.
    [[nodiscard]] std::string difference(const Scenario& scenario);
    /// Returns the set of opcodes that the scenarios so far have executed.
    [[nodiscard]] const std::bitset<256>& opcodes_run() const noexcept { return opcodes_run_; }
    /// Returns the number of transactions that have succeeded so far.
    [[nodiscard]] size_t successes() const noexcept { return successes_; }

  private:
    class Way;
    std::bitset<256> opcodes_run_;
    size_t successes_ = 0;
    std::vector<std::unique_ptr<Way>> ways_;
};

/// Deterministically generates a scenario from arbitrary bytes: a fork and two programs that call
/// each other and mostly avoid stack errors.
[[nodiscard]] Scenario scenario_of(BytesView choices);

}  // namespace otento::evm::testing
