#include <ledger/evm/opcodes.hpp>

namespace otento::evm {

std::string_view opcode_name(uint8_t op) noexcept {
    switch (op) {
#define OPCODE(number, name, in, out) \
    case number:                      \
        return #name;
#include <ledger/evm/opcodes.inc>
        default:
            return {};
    }
}

}  // namespace otento::evm
