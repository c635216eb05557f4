// Turns the input into plausible EVM programs. Every execution mode must give the same result and
// use exactly the same gas.
#include <ledger/evm/testing/ways.hpp>

#include <cstdio>
#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento::evm::testing;
    static Ways ways;
    if (const std::string found = ways.difference(scenario_of({data, size})); !found.empty()) {
        std::fprintf(stderr, "%s\n", found.c_str());
        std::abort();
    }
    return 0;
}
