// The interpreter: one loop over code bytes, compiled with and without tracing. Every opcode has a
// label; the next one is reached by a jump through a table of labels, so that the processor
// predicts each of these jumps by itself.
//
// Stack use is a constant per opcode and checked against it; so is gas where it never changed,
// otherwise it is read from the fork's table. An opcode that the fork lacks has a price nobody can
// pay, so its absence costs nothing to check; `failed` then finds out which of the three it was.
#include <ledger/evm/ops_arithmetic.hpp>
#include <ledger/evm/ops_call.hpp>
#include <ledger/evm/ops_memory.hpp>
#include <ledger/evm/ops_state.hpp>

namespace otento::evm {
namespace {

/// Why the checks before an opcode failed, in the order of the Yellow Paper's Z.
Status reason_of_failure(const Machine& m, const Frame& f, uint8_t op, const uint256* sp) noexcept {
    if (m.fork->gas[op] == UNDEFINED_GAS) {
        return op == OP_INVALID ? Status::invalid_instruction : Status::undefined_instruction;
    }
    const int64_t height = sp - f.stack_floor;
    if (height < STACK_USE[op].in) {
        return Status::stack_underflow;
    }
    if (height - STACK_USE[op].in + STACK_USE[op].out > STACK_LIMIT) {
        return Status::stack_overflow;
    }
    return Status::out_of_gas;
}

/// The N bytes behind a PUSH; code is padded, so wider loads are safe.
template <unsigned N>
[[gnu::always_inline]] inline uint256 load_immediate(const uint8_t* bytes) noexcept {
    uint256 out;
    constexpr unsigned WHOLE = N / 8;
    constexpr unsigned REST = N % 8;
    for (unsigned i = 0; i < WHOLE; ++i) {
        out.limbs[i] = load_be<uint64_t>(bytes + REST + 8 * (WHOLE - 1 - i));
    }
    if constexpr (REST != 0) {
        out.limbs[WHOLE] = load_be<uint64_t>(bytes) >> (64 - 8 * REST);
    }
    return out;
}

struct Label {
    uint8_t op;
    const void* address;
};

template <size_t N>
consteval std::array<const void*, 256> by_opcode(const Label (&labels)[N], const void* otherwise) {
    std::array<const void*, 256> out{};
    out.fill(otherwise);
    for (const Label& label : labels) {
        out[label.op] = label.address;
    }
    return out;
}

}  // namespace

// The next opcode's label. TRACED notes the state before it.
#define DISPATCH()                                      \
    do {                                                \
        if constexpr (TRACED) {                         \
            m.step = {pc, gas, f.memory.size(), false}; \
            if (m.tracer->stopped()) [[unlikely]] {     \
                goto failed;                            \
            }                                           \
        }                                               \
        goto* LABELS[*pc];                              \
    } while (false)

#define NEXT(bytes)    \
    do {               \
        pc += (bytes); \
        DISPATCH();    \
    } while (false)

// Label, stack check and static gas.
#define BEGIN(name)                                                               \
    L_##name : if constexpr (STACK_USE[OP_##name].in > 0) {                       \
        if (sp < floor + STACK_USE[OP_##name].in) [[unlikely]] {                  \
            goto failed;                                                          \
        }                                                                         \
    }                                                                             \
    if constexpr (STACK_USE[OP_##name].out > STACK_USE[OP_##name].in) {           \
        constexpr int ADDED = STACK_USE[OP_##name].out - STACK_USE[OP_##name].in; \
        if (sp >= floor + (STACK_LIMIT + 1 - ADDED)) [[unlikely]] {               \
            goto failed;                                                          \
        }                                                                         \
    }                                                                             \
    if constexpr (has_constant_gas(OP_##name)) {                                  \
        constexpr uint64_t PRICE = FORK_RULES[0].gas[OP_##name];                  \
        if constexpr (PRICE != 0) {                                               \
            if (!spend(gas, PRICE)) [[unlikely]] {                                \
                goto failed;                                                      \
            }                                                                     \
        }                                                                         \
    } else {                                                                      \
        if (!spend(gas, rules.gas[OP_##name])) [[unlikely]] {                     \
            goto failed;                                                          \
        }                                                                         \
    }

// As BEGIN, for opcodes whose price is known by then. Functions report the step themselves.
#define BEGIN_PAID(name) \
    BEGIN(name)          \
    report<TRACED>(m, f, sp, gas);

#define CHECKED(call)                                    \
    const OpResult result = (call);                      \
    if (result.status != Status::success) [[unlikely]] { \
        status = result.status;                          \
        goto faulted;                                    \
    }

template <bool TRACED>
Exit interpret(Machine& m, Frame& f) noexcept {
#define OPCODE(number, name, in, out) {number, &&L_##name},
    static constexpr Label BY_NAME[] = {
#include <ledger/evm/opcodes.inc>
    };
    static constexpr std::array<const void*, 256> LABELS = by_opcode(BY_NAME, &&L_undefined);

    const uint8_t* pc = f.pc;
    uint256* sp = f.sp;
    uint64_t gas = f.gas;
    uint256* const floor = f.stack_floor;
    const ForkRules& rules = *m.fork;
    Status status = Status::success;
    DISPATCH();

#define UNARY(number, name, ...)  \
    BEGIN_PAID(name) {            \
        const uint256& a = sp[0]; \
        sp[0] = (__VA_ARGS__);    \
        NEXT(1);                  \
    }
#define BINARY(number, name, ...)  \
    BEGIN_PAID(name) {             \
        const uint256& a = sp[0];  \
        const uint256& b = sp[-1]; \
        sp[-1] = (__VA_ARGS__);    \
        --sp;                      \
        NEXT(1);                   \
    }
#define TERNARY(number, name, ...) \
    BEGIN_PAID(name) {             \
        const uint256& a = sp[0];  \
        const uint256& b = sp[-1]; \
        const uint256& c = sp[-2]; \
        sp[-2] = (__VA_ARGS__);    \
        sp -= 2;                   \
        NEXT(1);                   \
    }
#define PUSHED(number, name, ...) \
    BEGIN_PAID(name) {            \
        *++sp = (__VA_ARGS__);    \
        NEXT(1);                  \
    }
#define PUSH(number, name, n)              \
    BEGIN_PAID(name) {                     \
        *++sp = load_immediate<n>(pc + 1); \
        NEXT(1 + n);                       \
    }
#define DUP(number, name, n) \
    BEGIN_PAID(name) {       \
        sp[1] = sp[1 - n];   \
        ++sp;                \
        NEXT(1);             \
    }
#define SWAP(number, name, n)       \
    BEGIN_PAID(name) {              \
        const uint256 word = sp[0]; \
        sp[0] = sp[-n];             \
        sp[-n] = word;              \
        NEXT(1);                    \
    }
#define METERED(number, name, ...)                                   \
    BEGIN(name) {                                                    \
        CHECKED((__VA_ARGS__)(m, f, sp, gas, sp[0], sp[-1], sp[-1])) \
        gas = result.gas;                                            \
        --sp;                                                        \
        NEXT(1);                                                     \
    }
#define COPYING(number, name, ...)                                   \
    BEGIN(name) {                                                    \
        CHECKED((__VA_ARGS__)(m, f, sp, gas, sp[0], sp[-1], sp[-2])) \
        gas = result.gas;                                            \
        sp -= 3;                                                     \
        NEXT(1);                                                     \
    }
#define CALLED(number, name, in, out, ...)    \
    BEGIN(name) {                             \
        CHECKED((__VA_ARGS__)(m, f, sp, gas)) \
        gas = result.gas;                     \
        sp += (out) - (in);                   \
        NEXT(1);                              \
    }
// Without a frame for the message we go on at once.
#define MESSAGE(number, name, in, out, ...)   \
    BEGIN(name) {                             \
        CHECKED((__VA_ARGS__)(m, f, sp, gas)) \
        f.gas = result.gas;                   \
        f.sp = sp + (out) - (in);             \
        f.pc = pc + 1;                        \
        if (m.enter_callee(f)) {              \
            return Exit::callee;              \
        }                                     \
        gas = f.gas;                          \
        sp = f.sp;                            \
        NEXT(1);                              \
    }
#define ENDING(number, name, in, how, ...)    \
    BEGIN(name) {                             \
        CHECKED((__VA_ARGS__)(m, f, sp, gas)) \
        f.gas = result.gas;                   \
        f.status = (how);                     \
        return Exit::halt;                    \
    }
#include <ledger/evm/opcodes.inc>

    BEGIN_PAID(CALLDATALOAD) {
        sp[0] = load_word(f.input, sp[0]);
        NEXT(1);
    }
    BEGIN_PAID(POP) {
        --sp;
        NEXT(1);
    }
    BEGIN(MLOAD) {
        if (!names_memory(sp[0]) || !load_memory<TRACED>(m, f, sp, gas, sp[0].low64(), sp[0]))
            [[unlikely]] {
            goto failed;
        }
        NEXT(1);
    }
    BEGIN(MSTORE) {
        if (!names_memory(sp[0]) || !store_memory<TRACED>(m, f, sp, gas, sp[0].low64(), sp[-1]))
            [[unlikely]] {
            goto failed;
        }
        sp -= 2;
        NEXT(1);
    }
    BEGIN(MSTORE8) {
        if (!names_memory(sp[0]) ||
            !store_memory_byte<TRACED>(m, f, sp, gas, sp[0].low64(), sp[-1])) [[unlikely]] {
            goto failed;
        }
        sp -= 2;
        NEXT(1);
    }
    BEGIN_PAID(JUMP) {
        if (!f.code->is_jump_destination(sp[0])) [[unlikely]] {
            status = Status::bad_jump_destination;
            goto faulted;
        }
        pc = f.code->data() + sp[0].low64();
        --sp;
        DISPATCH();
    }
    BEGIN_PAID(JUMPI) {
        if (sp[-1].is_zero()) {
            sp -= 2;
            NEXT(1);
        }
        if (!f.code->is_jump_destination(sp[0])) [[unlikely]] {
            status = Status::bad_jump_destination;
            goto faulted;
        }
        pc = f.code->data() + sp[0].low64();
        sp -= 2;
        DISPATCH();
    }
    BEGIN_PAID(PC) {
        *++sp = static_cast<uint64_t>(pc - f.code->data());
        NEXT(1);
    }
    BEGIN_PAID(JUMPDEST) {
        NEXT(1);
    }

L_INVALID:
L_undefined:
failed:
    status = reason_of_failure(m, f, *pc, sp);
faulted:
    if constexpr (TRACED) {
        m.report_fault(f, sp, status);
    }
    f.gas = 0;
    f.status = status;
    f.output = {};
    return Exit::halt;
}

template Exit interpret<false>(Machine&, Frame&) noexcept;
template Exit interpret<true>(Machine&, Frame&) noexcept;

}  // namespace otento::evm
