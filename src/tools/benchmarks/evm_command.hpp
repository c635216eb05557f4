// `otento bench evm`: times EVM programs and checks what they give.
#pragma once

#include <common/base/bytes.hpp>
#include <ledger/evm/fork.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::benchmarks {

struct EvmOptions {
    std::vector<std::string> files = {};  ///< Of programs; empty if there is `code`.
    std::optional<Bytes> code = {};
    Bytes input = {};
    uint64_t gas = 0;
    std::string filter = {};             ///< Part of a program's name.
    std::optional<evm::Fork> fork = {};  ///< Empty: the first one that a program runs on.
    uint64_t samples = 0;
    double min_time_s = 0;
    bool json = false;
};

/// @return  Exit code: 0 every program gave what it must, 1 one did not, 2 a file cannot be read.
[[nodiscard]] int run_evm(const EvmOptions& options);

}  // namespace otento::benchmarks
