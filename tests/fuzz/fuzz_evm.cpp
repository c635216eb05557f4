// Any bytes as code: every way of running them must do the same, to the last unit of gas.
//
// Input: fork, gas (2), gas factor, 32 bytes of call data, code. The second half of the code stands
// at another account, too, which a PUSH1 reaches.
#include <ledger/evm/testing/ways.hpp>

#include <cstdio>
#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    constexpr size_t HEAD = 36;
    if (size < HEAD) {
        return 0;
    }
    const BytesView code{data + HEAD, size - HEAD};
    evm::testing::Scenario scenario;
    scenario.rules.fork =
        static_cast<evm::Fork>(data[0] % (static_cast<unsigned>(evm::Fork::osaka) + 1));
    scenario.gas = load_be<uint16_t>(data + 1) * (1 + uint64_t{data[3]} % 8);
    scenario.input = to_bytes(BytesView{data + 4, HEAD - 4});
    scenario.first = to_bytes(code);
    scenario.second = to_bytes(code.subspan(code.size() / 2));
    static evm::testing::Ways ways;
    if (const std::string found = ways.difference(scenario); !found.empty()) {
        std::fprintf(stderr, "%s\n", found.c_str());
        std::abort();
    }
    return 0;
}
