#include <ledger/execution/failure.hpp>

#include <common/base/uint256.hpp>

#include <fmt/core.h>

namespace otento::execution {

using evm::Status;

namespace {

constexpr size_t SELECTOR_SIZE = 4;
constexpr size_t WORD_SIZE = 32;
constexpr uint8_t ERROR_SELECTOR[] = {0x08, 0xc3, 0x79, 0xa0};  // Error(string)
constexpr uint8_t PANIC_SELECTOR[] = {0x4e, 0x48, 0x7b, 0x71};  // Panic(uint256)

/// Describes a Solidity panic code. Source: Solidity documentation, "Panic via assert and Error via
/// require".
std::string panic_text(uint64_t code) {
    switch (code) {
        case 0x00:
            return "generic panic";
        case 0x01:
            return "assert(false)";
        case 0x11:
            return "arithmetic underflow or overflow";
        case 0x12:
            return "division or modulo by zero";
        case 0x21:
            return "enum overflow";
        case 0x22:
            return "invalid encoded storage byte array accessed";
        case 0x31:
            return "out-of-bounds array access; popping on an empty array";
        case 0x32:
            return "out-of-bounds access of an array or bytesN";
        case 0x41:
            return "out of memory";
        case 0x51:
            return "uninitialized function";
        default:
            return fmt::format("unknown panic code: {:#x}", code);
    }
}

/// Returns ABI word `index` after the selector, or nothing if it is missing or does not fit in 64
/// bits.
std::optional<uint64_t> word_at(BytesView output, size_t index) {
    const size_t at = SELECTOR_SIZE + index * WORD_SIZE;
    if (output.size() < at + WORD_SIZE) {
        return std::nullopt;
    }
    const auto value = uint256::load_be32(output.data() + at);
    return value.fits_u64() ? std::optional(value.low64()) : std::nullopt;
}

}  // namespace

std::string_view failure_text(Status status) noexcept {
    switch (status) {
        case Status::success:
            return "success";
        case Status::revert:
            return "execution reverted";
        case Status::out_of_gas:
            return "out of gas";
        case Status::invalid_instruction:
            return "invalid opcode: INVALID";
        case Status::undefined_instruction:
            return "invalid opcode: undefined instruction";
        case Status::stack_underflow:
            return "stack underflow";
        case Status::stack_overflow:
            return "stack limit reached 1024";
        case Status::bad_jump_destination:
            return "invalid jump destination";
        case Status::invalid_memory_access:
            return "return data out of bounds";
        case Status::static_mode_violation:
            return "write protection";
        case Status::call_depth_exceeded:
            return "max call depth exceeded";
        case Status::insufficient_balance:
            return "insufficient balance for transfer";
        case Status::create_collision:
            return "contract address collision";
        case Status::max_code_size_exceeded:
            return "max code size exceeded";
        case Status::max_initcode_size_exceeded:
            return "max initcode size exceeded";
        case Status::invalid_code:
            return "invalid code: must not begin with 0xef";
        case Status::nonce_overflow:
            return "nonce uint64 overflow";
        case Status::precompile_failure:
            return "precompiled contract failed";
    }
    return "execution failed";
}

std::optional<std::string> revert_reason(BytesView output) {
    if (output.size() < SELECTOR_SIZE) {
        return std::nullopt;
    }
    const BytesView selector = output.first(SELECTOR_SIZE);
    if (equal(selector, PANIC_SELECTOR)) {
        const auto code = word_at(output, 0);
        return code ? std::optional(panic_text(*code)) : std::nullopt;
    }
    if (!equal(selector, ERROR_SELECTOR) || word_at(output, 0) != WORD_SIZE) {
        return std::nullopt;
    }
    const auto length = word_at(output, 1);
    const size_t text_at = SELECTOR_SIZE + 2 * WORD_SIZE;
    if (!length || *length > output.size() - text_at) {
        return std::nullopt;
    }
    return std::string(as_text(output.subspan(text_at, *length)));
}

}  // namespace otento::execution
