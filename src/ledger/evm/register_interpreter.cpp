// Runs code in register form (translation.hpp). Labels are named after RegisterOp; R() is a slot,
// K() a constant, S() a small number in the instruction itself.
#include <ledger/evm/ops_arithmetic.hpp>
#include <ledger/evm/ops_call.hpp>
#include <ledger/evm/ops_memory.hpp>
#include <ledger/evm/ops_state.hpp>
#include <ledger/evm/translation.hpp>

namespace otento::evm {

namespace {

[[gnu::always_inline]] inline uint256& word_at(uint256* sp, int32_t offset) noexcept {
    return *reinterpret_cast<uint256*>(reinterpret_cast<char*>(sp) + offset);
}
[[gnu::always_inline]] inline const uint256& word_at(const uint256* base, int32_t offset) noexcept {
    return *reinterpret_cast<const uint256*>(reinterpret_cast<const char*>(base) + offset);
}
[[gnu::always_inline]] inline uint256* moved(uint256* sp, int32_t offset) noexcept {
    return reinterpret_cast<uint256*>(reinterpret_cast<char*>(sp) + offset);
}

/// Where `more` behind a word is; out of memory's reach if no gas could pay for it.
[[gnu::always_inline]] inline uint64_t place_near(const uint256& word, int32_t more) noexcept {
    constexpr uint64_t BEYOND = MEMORY_SIZE_MAX;
    const auto distance = static_cast<uint64_t>(int64_t{more});
    if (names_memory(word)) [[likely]] {
        const uint64_t place = word.low64() + distance;
        return std::min(place, BEYOND);  // Below zero is far beyond.
    }
    const uint64_t sign = more < 0 ? ~uint64_t{0} : 0;
    const uint256 place = word + uint256{distance, sign, sign, sign};
    return names_memory(place) ? place.low64() : BEYOND;
}

/// 1 + the block that begins at a valid jump destination, else 0.
[[gnu::always_inline]] inline uint32_t block_at(const Translation& translation,
                                                const uint256& target) noexcept {
    if (!target.fits_u64() || target.low64() >= translation.blocks.size()) {
        return 0;
    }
    return translation.blocks[static_cast<size_t>(target.low64())];
}

}  // namespace

#define R(offset) word_at(sp, (offset))
#define K(offset) word_at(constants, (offset))
#define S(number)                     \
    uint256 {                         \
        static_cast<uint32_t>(number) \
    }

#define DISPATCH() goto* LABELS[static_cast<size_t>(ip->op)]
#define NEXT(count)    \
    do {               \
        ip += (count); \
        DISPATCH();    \
    } while (false)

// `ip` is at a block's check: pay for the block and enter it.
#define ENTER_BLOCK()                                                                          \
    do {                                                                                       \
        const uint64_t price = static_cast<uint32_t>(ip->a);                                   \
        const uint32_t stack = static_cast<uint32_t>(ip->b);                                   \
        if (gas < price ||                                                                     \
            reinterpret_cast<char*>(sp) - reinterpret_cast<char*>(floor) < (stack & 0xffff) || \
            reinterpret_cast<char*>(limit) - reinterpret_cast<char*>(sp) < (stack >> 16))      \
            [[unlikely]] {                                                                     \
            goto unaffordable;                                                                 \
        }                                                                                      \
        gas -= price;                                                                          \
        NEXT(1);                                                                               \
    } while (false)

#define JUMP_TO_BLOCK(index)         \
    do {                             \
        ip = instructions + (index); \
        ENTER_BLOCK();               \
    } while (false)

#define CHECKED(call)                                    \
    const OpResult result = (call);                      \
    if (result.status != Status::success) [[unlikely]] { \
        status = result.status;                          \
        goto faulted;                                    \
    }                                                    \
    gas = result.gas;

Exit interpret_registers(Machine& m, Frame& f) noexcept {
#define REGISTER_OP(name) &&L_##name,
    static const void* const LABELS[] = {
#include <ledger/evm/register_ops.inc>
    };
    constexpr bool TRACED = false;
    const Instruction* ip = f.instruction;
    const Instruction* const instructions = f.translation->instructions.data();
    const uint256* const constants = f.translation->constants.data();
    uint256* sp = f.sp;
    uint256* const floor = f.stack_floor;
    uint256* const limit = floor + STACK_LIMIT;
    uint64_t gas = f.gas;
    Status status = Status::success;
    DISPATCH();

L_begin:
    ENTER_BLOCK();

L_move: {
    R(ip->to) = R(ip->a);
    NEXT(1);
}
L_move_k: {
    R(ip->to) = K(ip->a);
    NEXT(1);
}
L_move_s: {
    R(ip->to) = uint256{static_cast<uint32_t>(ip->a) |
                        static_cast<uint64_t>(static_cast<uint32_t>(ip->b)) << 32};
    NEXT(1);
}
L_exchange: {
    const uint256 word = R(ip->to);
    R(ip->to) = R(ip->a);
    R(ip->a) = word;
    NEXT(1);
}
L_advance: {
    sp = moved(sp, ip->to);
    ++ip;
    ENTER_BLOCK();
}

// Inside a block, with operands in slots.
#define OF_ONE(label, first, ...)  \
    L_##label : {                  \
        const uint256& a = first;  \
        R(ip->to) = (__VA_ARGS__); \
        NEXT(1);                   \
    }
#define OF_TWO(label, first, second, ...) \
    L_##label : {                         \
        const uint256& a = first;         \
        const uint256& b = second;        \
        R(ip->to) = (__VA_ARGS__);        \
        NEXT(1);                          \
    }
#define UNARY(number, name, ...) OF_ONE(name, R(ip->a), __VA_ARGS__)
#define BINARY(number, name, ...)                      \
    OF_TWO(name##_rr, R(ip->a), R(ip->b), __VA_ARGS__) \
    OF_TWO(name##_rk, R(ip->a), K(ip->b), __VA_ARGS__) \
    OF_TWO(name##_kr, K(ip->a), R(ip->b), __VA_ARGS__)
#define INDEXED(number, name, ...)                     \
    OF_TWO(name##_rr, R(ip->a), R(ip->b), __VA_ARGS__) \
    OF_TWO(name##_sr, S(ip->a), R(ip->b), __VA_ARGS__)
#define TERNARY(number, name, ...)     \
    L_##name : {                       \
        const uint256& a = R(ip->a);   \
        const uint256& b = R(ip->b);   \
        const uint256& c = R(ip[1].a); \
        R(ip->to) = (__VA_ARGS__);     \
        NEXT(2);                       \
    }
#define PUSHED(number, name, ...)  \
    L_##name : {                   \
        R(ip->to) = (__VA_ARGS__); \
        NEXT(1);                   \
    }
#define METERED(number, name, ...)                                           \
    L_##name : {                                                             \
        CHECKED((__VA_ARGS__)(m, f, sp, gas, R(ip->a), R(ip->b), R(ip->to))) \
        NEXT(1);                                                             \
    }
#define COPYING(number, name, ...) METERED(number, name, __VA_ARGS__)

// A comparison, or the jump that depends on it: its target follows in an instruction of its own.
#define JUMP_ON(label, first, second, ...)                   \
    L_##label : {                                            \
        const uint256& a = first;                            \
        const uint256& b = second;                           \
        const bool taken = (__VA_ARGS__) != (ip->flag != 0); \
        sp = moved(sp, ip->to);                              \
        if (taken) {                                         \
            JUMP_TO_BLOCK(ip[1].a);                          \
        }                                                    \
        ip += 2;                                             \
        ENTER_BLOCK();                                       \
    }
#define COMPARISON(number, name, ...)                        \
    BINARY(number, name, as_word(__VA_ARGS__))               \
    JUMP_ON(name##_jump_rr, R(ip->a), R(ip->b), __VA_ARGS__) \
    JUMP_ON(name##_jump_rk, R(ip->a), K(ip->b), __VA_ARGS__) \
    JUMP_ON(name##_jump_kr, K(ip->a), R(ip->b), __VA_ARGS__)

// The last opcode of a block, on a stack that is in order.
#define CALLED(number, name, in, out, ...)    \
    L_##name : {                              \
        sp = moved(sp, ip->to);               \
        CHECKED((__VA_ARGS__)(m, f, sp, gas)) \
        sp += (out) - (in);                   \
        ++ip;                                 \
        ENTER_BLOCK();                        \
    }
// What GAS pushes is without the price of the opcode behind it, which the block has paid.
#define MESSAGE(number, name, in, out, ...)                  \
    L_GAS_##name : {                                         \
        sp = moved(sp, ip->to);                              \
        *++sp = uint256{gas + static_cast<uint32_t>(ip->a)}; \
        goto name##_now;                                     \
    }                                                        \
    L_##name : {                                             \
        sp = moved(sp, ip->to);                              \
    }                                                        \
    name##_now : {                                           \
        CHECKED((__VA_ARGS__)(m, f, sp, gas))                \
        f.gas = gas;                                         \
        f.sp = sp + (out) - (in);                            \
        f.instruction = ip + 1;                              \
        if (m.enter_callee(f)) {                             \
            return Exit::callee;                             \
        }                                                    \
        gas = f.gas;                                         \
        sp = f.sp;                                           \
        ++ip;                                                \
        ENTER_BLOCK();                                       \
    }
#define ENDING(number, name, in, how, ...)    \
    L_##name : {                              \
        sp = moved(sp, ip->to);               \
        CHECKED((__VA_ARGS__)(m, f, sp, gas)) \
        f.gas = gas;                          \
        f.status = (how);                     \
        return Exit::halt;                    \
    }
#include <ledger/evm/opcodes.inc>

    OF_ONE(CALLDATALOAD_r, R(ip->a), load_word(f.input, a))
    OF_ONE(CALLDATALOAD_s, S(ip->a), load_word(f.input, a))

L_MLOAD_r: {
    const uint256& place = R(ip->a);
    if (!names_memory(place) || !load_memory<TRACED>(m, f, sp, gas, place.low64(), R(ip->to)))
        [[unlikely]] {
        goto out_of_gas;
    }
    NEXT(1);
}
L_MLOAD_s: {
    const uint64_t place = static_cast<uint32_t>(ip->a);
    if (!load_memory<TRACED>(m, f, sp, gas, place, R(ip->to))) [[unlikely]] {
        goto out_of_gas;
    }
    NEXT(1);
}
L_MLOAD_near: {
    const uint64_t place = place_near(R(ip->a), ip->b);
    if (!load_memory<TRACED>(m, f, sp, gas, place, R(ip->to))) [[unlikely]] {
        goto out_of_gas;
    }
    NEXT(1);
}
L_MSTORE_rr: {
    const uint256& place = R(ip->a);
    if (!names_memory(place) || !store_memory<TRACED>(m, f, sp, gas, place.low64(), R(ip->b)))
        [[unlikely]] {
        goto out_of_gas;
    }
    NEXT(1);
}
L_MSTORE_sr: {
    const uint64_t place = static_cast<uint32_t>(ip->a);
    if (!store_memory<TRACED>(m, f, sp, gas, place, R(ip->b))) [[unlikely]] {
        goto out_of_gas;
    }
    NEXT(1);
}
L_MSTORE_near: {
    const uint64_t place = place_near(R(ip->a), ip->to);
    if (!store_memory<TRACED>(m, f, sp, gas, place, R(ip->b))) [[unlikely]] {
        goto out_of_gas;
    }
    NEXT(1);
}
L_MSTORE8_rr: {
    const uint256& place = R(ip->a);
    if (!names_memory(place) || !store_memory_byte<TRACED>(m, f, sp, gas, place.low64(), R(ip->b)))
        [[unlikely]] {
        goto out_of_gas;
    }
    NEXT(1);
}

L_JUMP: {
    sp = moved(sp, ip->to);
    const uint32_t block = block_at(*f.translation, sp[0]);
    if (block == 0) [[unlikely]] {
        status = Status::bad_jump_destination;
        goto faulted;
    }
    --sp;
    JUMP_TO_BLOCK(block - 1);
}
L_JUMPI: {
    sp = moved(sp, ip->to);
    if (sp[-1].is_zero()) {
        sp -= 2;
        ++ip;
        ENTER_BLOCK();
    }
    const uint32_t block = block_at(*f.translation, sp[0]);
    if (block == 0) [[unlikely]] {
        status = Status::bad_jump_destination;
        goto faulted;
    }
    sp -= 2;
    JUMP_TO_BLOCK(block - 1);
}
L_jump_to: {
    sp = moved(sp, ip->to);
    JUMP_TO_BLOCK(ip->a);
}
L_jump_unless_zero: {
    const bool taken = !R(ip->b).is_zero();
    sp = moved(sp, ip->to);
    if (taken) {
        JUMP_TO_BLOCK(ip->a);
    }
    ++ip;
    ENTER_BLOCK();
}
L_jump_if_zero: {
    const bool taken = R(ip->b).is_zero();
    sp = moved(sp, ip->to);
    if (taken) {
        JUMP_TO_BLOCK(ip->a);
    }
    ++ip;
    ENTER_BLOCK();
}

L_bail:
    // An opcode that the fork does not have.
    f.sp = moved(sp, ip->to);
    f.pc = f.code->data() + ip->a;
    f.gas = gas;
    f.instruction = nullptr;
    return interpret<false>(m, f);
unaffordable:
    f.sp = sp;
    f.pc = f.code->data() + ip->to;
    f.gas = gas;
    f.instruction = nullptr;
    return interpret<false>(m, f);
out_of_gas:
    status = Status::out_of_gas;
faulted:
    f.gas = 0;
    f.status = status;
    f.output = {};
    return Exit::halt;
}

}  // namespace otento::evm
