// Opcodes that stay within their frame: loads and stores, EXP, KECCAK256, copies, and how a frame
// ends. Where operands are taken by reference the register interpreter has them in slots; `sp` only
// matters to a tracer then.
#pragma once

#include <ledger/evm/ops.hpp>
#include <ledger/evm/ops_arithmetic.hpp>

#include <common/crypto/keccak.hpp>

namespace otento::evm {

/// CALLDATALOAD: the word at `offset`, zeros behind the end.
[[nodiscard]] inline uint256 load_word(BytesView source, const uint256& offset) noexcept {
    if (!offset.fits_u64() || offset.low64() >= source.size()) {
        return {};
    }
    const BytesView from = source.subspan(static_cast<size_t>(offset.low64()));
    if (from.size() >= 32) {
        return uint256::load_be32(from.data());
    }
    uint8_t word[32] = {};
    std::memcpy(word, from.data(), from.size());
    return uint256::load_be32(word);
}

/// False if no gas could pay for a byte there; what is left is small enough to add to.
[[nodiscard, gnu::always_inline]] inline bool names_memory(const uint256& offset) noexcept {
    static_assert(MEMORY_SIZE_MAX <= uint64_t{1} << 33);
    return (offset.limbs[0] >> 33 | offset.limbs[1] | offset.limbs[2] | offset.limbs[3]) == 0;
}

// MLOAD, MSTORE and MSTORE8 at a place that names_memory(); false if out of gas. Inline by force:
// they are most of what hot loops do, and `gas` is to stay in a register.

template <bool TRACED>
[[nodiscard, gnu::always_inline]] inline bool load_memory(Machine& m, Frame& f, const uint256* sp,
                                                          uint64_t& gas, uint64_t place,
                                                          uint256& out) noexcept {
    if (!spend_memory(f.memory, place + 32, gas)) [[unlikely]] {
        return false;
    }
    report<TRACED>(m, f, sp, gas);
    out = uint256::load_be32(f.memory.data() + place);
    return true;
}

template <bool TRACED>
[[nodiscard, gnu::always_inline]] inline bool store_memory(Machine& m, Frame& f, const uint256* sp,
                                                           uint64_t& gas, uint64_t place,
                                                           const uint256& word) noexcept {
    if (!spend_memory(f.memory, place + 32, gas)) [[unlikely]] {
        return false;
    }
    report<TRACED>(m, f, sp, gas);
    word.store_be32(f.memory.data() + place);
    return true;
}

template <bool TRACED>
[[nodiscard, gnu::always_inline]] inline bool store_memory_byte(Machine& m, Frame& f,
                                                                const uint256* sp, uint64_t& gas,
                                                                uint64_t place,
                                                                const uint256& word) noexcept {
    if (!spend_memory(f.memory, place + 1, gas)) [[unlikely]] {
        return false;
    }
    report<TRACED>(m, f, sp, gas);
    f.memory.data()[place] = static_cast<uint8_t>(word.low64());
    return true;
}

template <bool TRACED>
OpResult op_exp(Machine& m, Frame& f, const uint256* sp, uint64_t gas, const uint256& base,
                const uint256& exponent, uint256& out) noexcept {
    if (!spend(gas, exp_gas(*m.fork, exponent))) {
        return out_of_gas();
    }
    report<TRACED>(m, f, sp, gas);
    out = exp(base, exponent);
    return {gas};
}

template <bool TRACED>
[[gnu::noinline]] OpResult op_keccak256(Machine& m, Frame& f, const uint256* sp, uint64_t gas,
                                        const uint256& offset, const uint256& size,
                                        uint256& out) noexcept {
    Region region;
    if (!spend_region(f.memory, offset, size, GAS_KECCAK256_WORD, gas, region)) {
        return out_of_gas();
    }
    report<TRACED>(m, f, sp, gas);
    out = m.hashes.hash({f.memory.data() + region.offset, static_cast<size_t>(region.size)});
    return {gas};
}

/// CALLDATACOPY and CODECOPY.
template <bool TRACED>
[[gnu::noinline]] OpResult copy_to_memory(Machine& m, Frame& f, const uint256* sp, uint64_t gas,
                                          const uint256& to, const uint256& from,
                                          const uint256& size, BytesView source) noexcept {
    Region region;
    if (!spend_region(f.memory, to, size, GAS_COPY_WORD, gas, region)) {
        return out_of_gas();
    }
    report<TRACED>(m, f, sp, gas);
    if (region.size != 0) {
        copy_padded(f.memory.data() + region.offset, region.size, source, from);
    }
    return {gas};
}

template <bool TRACED>
OpResult op_calldatacopy(Machine& m, Frame& f, const uint256* sp, uint64_t gas, const uint256& to,
                         const uint256& from, const uint256& size) noexcept {
    return copy_to_memory<TRACED>(m, f, sp, gas, to, from, size, f.input);
}

template <bool TRACED>
OpResult op_codecopy(Machine& m, Frame& f, const uint256* sp, uint64_t gas, const uint256& to,
                     const uint256& from, const uint256& size) noexcept {
    return copy_to_memory<TRACED>(m, f, sp, gas, to, from, size, {f.code->data(), f.code->size()});
}

/// EIP-211: reading past the end is an error, not zeros, even for size 0.
template <bool TRACED>
[[gnu::noinline]] OpResult op_returndatacopy(Machine& m, Frame& f, uint256* sp,
                                             uint64_t gas) noexcept {
    const uint256& offset = sp[-1];
    const uint256& size = sp[-2];
    const uint64_t available = f.return_data.size();
    if (!offset.fits_u64() || !size.fits_u64() || offset.low64() > available ||
        size.low64() > available - offset.low64()) {
        return failed(Status::invalid_memory_access);
    }
    Region region;
    if (!spend_region(f.memory, sp[0], size, GAS_COPY_WORD, gas, region)) {
        return out_of_gas();
    }
    report<TRACED>(m, f, sp, gas);
    if (region.size != 0) {
        std::memcpy(f.memory.data() + region.offset, f.return_data.data() + offset.low64(),
                    static_cast<size_t>(region.size));
    }
    return {gas};
}

template <bool TRACED>
[[gnu::noinline]] OpResult op_extcodecopy(Machine& m, Frame& f, uint256* sp,
                                          uint64_t gas) noexcept {
    Region region;
    if (!spend_region(f.memory, sp[-1], sp[-3], GAS_COPY_WORD, gas, region)) {
        return out_of_gas();
    }
    const Address address = sp[0].to_address();
    if (!spend_account_access(m, address, gas)) {
        return out_of_gas();
    }
    report<TRACED>(m, f, sp, gas);
    if (region.size != 0) {
        const CodeRef code = m.host.code(address);
        copy_padded(f.memory.data() + region.offset, region.size, *code.bytes, sp[-2]);
    }
    return {gas};
}

/// EIP-5656
template <bool TRACED>
[[gnu::noinline]] OpResult op_mcopy(Machine& m, Frame& f, const uint256* sp, uint64_t gas,
                                    const uint256& to, const uint256& from,
                                    const uint256& size) noexcept {
    Region target;
    Region source;
    if (!to_region(to, size, target) || !to_region(from, size, source) ||
        !spend(gas, GAS_COPY_WORD * words_of(target.size)) ||
        !spend_memory(f.memory, std::max(target.end(), source.end()), gas)) {
        return out_of_gas();
    }
    report<TRACED>(m, f, sp, gas);
    if (target.size != 0) {
        std::memmove(f.memory.data() + target.offset, f.memory.data() + source.offset,
                     static_cast<size_t>(target.size));
    }
    return {gas};
}

template <bool TRACED>
OpResult op_stop(Machine& m, Frame& f, const uint256* sp, uint64_t gas) noexcept {
    report<TRACED>(m, f, sp, gas);
    f.output = {};
    return {gas};
}

/// RETURN and REVERT leave with a part of memory.
template <bool TRACED>
[[gnu::noinline]] OpResult op_return(Machine& m, Frame& f, uint256* sp, uint64_t gas) noexcept {
    Region region;
    if (!spend_region(f.memory, sp[0], sp[-1], 0, gas, region)) {
        return out_of_gas();
    }
    report<TRACED>(m, f, sp, gas);
    f.output = {f.memory.data() + region.offset, static_cast<size_t>(region.size)};
    return {gas};
}

}  // namespace otento::evm
