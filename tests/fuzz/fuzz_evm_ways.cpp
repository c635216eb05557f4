// Bytes turned into plausible programs: every way of running them must do the same, to the last
// unit of gas.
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
