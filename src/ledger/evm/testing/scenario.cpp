// Generates EVM test programs from arbitrary bytes.
#include <ledger/evm/testing/ways.hpp>

#include <ledger/evm/fork_rules.hpp>
#include <ledger/evm/testing/program.hpp>

namespace otento::evm::testing {
namespace {

/// Supplies the generator's decisions from a byte string. After the last byte, every decision is
/// zero.
class Choices {
  public:
    explicit Choices(BytesView bytes) : rest_(bytes) {}

    [[nodiscard]] bool done() const noexcept { return rest_.empty(); }
    uint8_t byte() noexcept {
        if (rest_.empty()) {
            return 0;
        }
        const uint8_t first = rest_.front();
        rest_ = rest_.subspan(1);
        return first;
    }
    /// Returns a choice from 0 to `count` - 1. `count` must be at most 256.
    size_t below(size_t count) noexcept { return byte() * count / 256; }
    [[nodiscard]] Choices take(size_t size) noexcept {
        const BytesView taken = rest_.first(std::min(size, rest_.size()));
        rest_ = rest_.subspan(taken.size());
        return Choices{taken};
    }
    [[nodiscard]] size_t size() const noexcept { return rest_.size(); }

  private:
    BytesView rest_;
};

/// Generates a program of basic blocks that jump to each other. It tracks the stack height so that
/// most opcodes have their operands. The program ends by storing the top of its stack and returning
/// its memory.
class Writer {
  public:
    Writer(Choices choices, Fork fork) : choices_(choices), rules_(fork_rules(fork)) {}

    [[nodiscard]] Bytes write() {
        while (!choices_.done()) {
            add_block();
        }
        begin_block();
        for (uint8_t key = 0; key < 3; ++key) {
            add(Program{} << push(key) << OP_SSTORE);
        }
        add(return_memory(0xff));
        for (const auto& [at, next] : jumps_) {
            const uint8_t choice = code_[at];
            // Jump to the PUSH operand, which is an invalid destination.
            const bool fails = choice >= 250;
            // Rarely jump backwards, because loops run out of gas.
            const size_t first = choice < 16 ? 0 : next;
            const size_t target =
                fails ? at : destinations_[first + choice % (destinations_.size() - first)];
            code_[at] = static_cast<uint8_t>(target >> 8);
            code_[at + 1] = static_cast<uint8_t>(target);
        }
        return code_;
    }

  private:
    void add(const Bytes& code) { append(code_, code); }

    void begin_block() {
        destinations_.push_back(code_.size());
        code_.push_back(OP_JUMPDEST);
    }

    void add_block() {
        constexpr size_t LENGTH_MAX = 40;
        begin_block();
        for (size_t left = choices_.below(LENGTH_MAX); left > 0 && !choices_.done(); --left) {
            add_something();
        }
        if (const size_t kind = choices_.below(8); kind < 6) {
            add_jump(kind);
        }
    }

    void add_something() {
        const size_t kind = choices_.below(16);
        if (kind < 4) {
            add_word();
        } else if (kind < 6) {
            add_with_operands(static_cast<uint8_t>(OP_DUP1 + choices_.below(16)));
        } else if (kind < 8) {
            add_with_operands(static_cast<uint8_t>(OP_SWAP1 + choices_.below(16)));
        } else if (kind == 8) {
            add_call();
        } else if (kind == 9) {
            add_memory_near();
        } else {
            add_any();
        }
    }

    /// Pushes a word: usually a small one, which suits memory, jumps and shifts, and otherwise a
    /// boundary value.
    void add_word() {
        static const std::array<uint256, 16> SPECIAL = {
            ~uint256{},         ~uint256{} - 30,
            uint256{1} << 255,  (uint256{1} << 255) - 1,
            uint256{1} << 32,   uint256{1} << 33,
            uint256{1} << 64,   uint256{UINT64_MAX},
            uint256{INT32_MAX}, uint256{255},
            uint256{256},       uint256{31},
            uint256{32},        uint256::from(FIRST),
            uint256{0xffff},    uint256{0x1234567890abcdef, 0x42, 0x42, 0x8000000000000042}};
        const uint8_t choice = choices_.byte();
        add(push(choice < 192 ? uint256{uint64_t{choice} % 70} : SPECIAL[choice % 16]));
        ++height_;
    }

    /// Adds a random opcode. Opcodes that end the program or do not exist in the fork are added
    /// only rarely.
    void add_any() {
        const uint8_t op = choices_.byte();
        const bool ends = op == OP_STOP || op == OP_RETURN || op == OP_REVERT ||
                          op == OP_SELFDESTRUCT || op == OP_JUMP || op == OP_JUMPI ||
                          rules_.gas[op] == UNDEFINED_GAS;
        if (ends && choices_.byte() >= 16) {
            return;
        }
        add_with_operands(op);
        for (unsigned left = immediate_size(op); left > 0; --left) {
            code_.push_back(choices_.byte());
        }
    }

    void add_with_operands(uint8_t op) {
        while (height_ < STACK_USE[op].in && !choices_.done()) {
            add_word();
        }
        code_.push_back(op);
        height_ = std::max(0, height_ - STACK_USE[op].in) + STACK_USE[op].out;
    }

    [[nodiscard]] Address choose_address() {
        const uint8_t choice = choices_.byte();
        switch (choice % 4) {
            case 0:
                return FIRST;
            case 1:
                return SECOND;
            case 2:
                return uint256{uint64_t{choice} / 4 % 19}.to_address();
            default:
                return choice < 128 ? NOBODY : SECOND;
        }
    }

    /// Adds a call with plausible arguments, or a contract creation from init code in memory.
    void add_call() {
        constexpr std::array KINDS = {OP_CALL,   OP_CALLCODE, OP_DELEGATECALL, OP_STATICCALL,
                                      OP_CREATE, OP_CREATE2,  OP_SELFDESTRUCT, OP_CALL};
        const Opcode kind = KINDS[choices_.below(KINDS.size())];
        const uint64_t value = choices_.below(4);
        if (kind == OP_SELFDESTRUCT) {
            add(Program{} << push(choose_address()) << OP_BALANCE);
        } else if (kind == OP_CREATE || kind == OP_CREATE2) {
            add_init_code();
            const uint64_t size = choices_.below(33);
            add(Program{} << (kind == OP_CREATE2 ? push(value) : Program{}) << push(size) << push(0)
                          << push(value) << kind);
        } else {
            const CallArguments arguments{.op = kind,
                                          .to = choose_address(),
                                          .gas = uint64_t{choices_.byte()} * 100,
                                          .value = value,
                                          .input_offset = choices_.below(64),
                                          .input_size = choices_.below(200),
                                          .output_offset = choices_.below(64),
                                          .output_size = choices_.below(64)};
            Bytes code = call(arguments);
            if (choices_.below(2) == 0) {  // Forward all remaining gas, as compiled code does.
                code.resize(code.size() - 1 - push(arguments.gas).size());
                append(code, Bytes{OP_GAS, kind});
            }
            add(code);
        }
        ++height_;
    }

    /// Stores init code in memory that deploys ten random bytes: PUSH1 10 DUP1 PUSH1 11 PUSH1 0
    /// CODECOPY PUSH1 0 RETURN.
    void add_init_code() {
        Bytes init_code{OP_PUSH1, 10,          OP_DUP1,  OP_PUSH1, 11,       OP_PUSH1,
                        0,        OP_CODECOPY, OP_PUSH1, 0,        OP_RETURN};
        while (init_code.size() < 21) {
            init_code.push_back(choices_.byte());
        }
        add(store_bytes(init_code));
    }

    /// Adds an MLOAD or MSTORE at a base address plus an offset, the usual pattern in compiled
    /// code.
    void add_memory_near() {
        add_with_operands(static_cast<uint8_t>(OP_DUP1 + choices_.below(3)));
        add_word();
        if (choices_.below(2) == 0) {
            add_with_operands(OP_SWAP1);
        }
        add_with_operands(OP_ADD);
        add_with_operands(choices_.below(2) == 0 ? OP_MSTORE : OP_MLOAD);
    }

    void add_jump(size_t kind) {
        if (kind < 2) {
            add_with_operands(static_cast<uint8_t>(OP_LT + choices_.below(6)));
        }
        if (kind < 4 && height_ == 0) {
            add_word();
        }
        code_.push_back(OP_PUSH2);
        jumps_.emplace_back(code_.size(), destinations_.size());
        append(code_, Bytes{choices_.byte(), 0});
        // End the basic block here, so that the translator no longer knows the jump target.
        if (choices_.below(4) == 0) {
            append(code_, Bytes{OP_GAS, OP_POP});
        }
        code_.push_back(kind < 4 ? OP_JUMPI : OP_JUMP);
        height_ = std::max(0, height_ - (kind < 4 ? 1 : 0));
    }

    Choices choices_;
    const ForkRules& rules_;
    Bytes code_;
    std::vector<size_t> destinations_;
    /// For each unresolved jump, the offset of its target operand and the index of the next block.
    std::vector<std::pair<size_t, size_t>> jumps_;
    int height_ = 0;
};

}  // namespace

Scenario scenario_of(BytesView bytes) {
    Choices choices{bytes};
    Scenario out;
    out.rules.fork = static_cast<Fork>(choices.below(static_cast<size_t>(Fork::osaka) + 1));
    const uint8_t flags = choices.byte();
    out.rules.quorum_no_touch_on_zero_value = (flags & 3) == 1;
    out.rules.quorum_no_touch_on_staticcall = (flags & 3) == 2;
    out.rules.quorum_no_homestead = (flags & 3) == 3;
    out.creates = (flags & 0x70) == 0x70;
    out.value = flags >> 7;
    out.gas = uint64_t{choices.byte()} * uint64_t{choices.byte()} * 40;
    for (size_t size = choices.below(80); size > 0; --size) {
        out.input.push_back(choices.byte());
    }
    out.second = Writer{choices.take(choices.size() / 3), out.rules.fork}.write();
    out.first = Writer{choices, out.rules.fork}.write();
    return out;
}

}  // namespace otento::evm::testing
