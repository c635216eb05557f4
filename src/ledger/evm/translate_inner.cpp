#include <ledger/evm/translate_inner.hpp>

#include <ledger/evm/ops_arithmetic.hpp>

namespace otento::evm {
namespace {

/// Result of an opcode that only computes; `b` and `c` are for those that take them.
uint256 result_of(uint8_t op, const uint256& a, const uint256& b = {}, const uint256& c = {}) {
    switch (op) {
#define UNARY(number, name, ...) \
    case number:                 \
        return __VA_ARGS__;
#define BINARY(number, name, ...) UNARY(number, name, __VA_ARGS__)
#define TERNARY(number, name, ...) UNARY(number, name, __VA_ARGS__)
#include <ledger/evm/opcodes.inc>
        default:
            ASSERT(op == OP_EXP);
            return exp(a, b);
    }
}

class InnerTranslator {
  public:
    InnerTranslator(BlockBuilder& block, const ForkRules& rules, const CodeLayout& code, size_t at)
        : block_(block),
          stack_(block.stack()),
          rules_(rules),
          code_(code),
          at_(at),
          op_(code.opcode(at)),
          forms_(OPCODE_FORMS[op_]) {}

    void translate() {
        switch (forms_.kind) {
            case OpcodeKind::push:
                block_.push_constant(
                    uint256::from_be({code_.data() + at_ + 1, immediate_size(op_)}));
                break;
            case OpcodeKind::dup:
                stack_.push(stack_.at(stack_.top() - (op_ - OP_DUP1)));
                break;
            case OpcodeKind::swap:
                stack_.swap(op_ - OP_SWAP1 + 1);
                break;
            case OpcodeKind::unary:
                translate_unary();
                break;
            case OpcodeKind::binary:
                translate_binary();
                break;
            case OpcodeKind::ternary:
                translate_ternary();
                break;
            case OpcodeKind::pushed:
                block_.emit_result(forms_.form, 0, 0);
                break;
            case OpcodeKind::metered:
                translate_metered();
                break;
            case OpcodeKind::copying:
                translate_copy();
                break;
            default:
                translate_other();
        }
    }

  private:
    void translate_other() {
        switch (op_) {
            case OP_POP:
                stack_.release(stack_.take());
                break;
            case OP_PC:
                block_.push_constant(at_);
                break;
            case OP_CALLDATALOAD:
                translate_load(Op::CALLDATALOAD_r, Op::CALLDATALOAD_s, NONE);
                break;
            case OP_MLOAD:
                translate_load(Op::MLOAD_r, Op::MLOAD_s, Op::MLOAD_near);
                break;
            case OP_MSTORE:
                translate_mstore();
                break;
            default: {
                ASSERT(op_ == OP_MSTORE8);
                const Value where = block_.take_in_slot();
                const Value word = block_.take_in_slot();
                block_.release(where, word);
                block_.emit({.op = Op::MSTORE8_rr,
                             .a = BlockBuilder::offset(where.slot),
                             .b = BlockBuilder::offset(word.slot)});
            }
        }
    }

    void translate_unary() {
        const Value a = stack_.take();
        if (a.constant) {
            block_.push_constant(result_of(op_, a.word));
            return;
        }
        stack_.release(a);
        block_.emit_result(forms_.form, BlockBuilder::offset(a.slot), 0);
    }

    void translate_binary() {
        const Value a = stack_.take();
        const Value b = stack_.take();
        if (a.constant && b.constant) {
            block_.push_constant(result_of(op_, a.word, b.word));
        } else if (a.constant && forms_.sr != NONE && BlockBuilder::is_small(a.word)) {
            stack_.release(b);
            block_.emit_result(forms_.sr, static_cast<int32_t>(a.word.low64()),
                               BlockBuilder::offset(b.slot));
        } else if (const Op form = a.constant ? forms_.kr : forms_.rk;
                   (a.constant || b.constant) && form != NONE) {
            block_.release(a, b);
            block_.emit_result(form, block_.place_of(a), block_.place_of(b));
        } else {
            emit_of_slots(a, b);
        }
    }

    void emit_of_slots(Value a, Value b) {
        a = block_.in_slot(a);
        b = block_.in_slot(b);
        block_.release(a, b);
        block_.emit_result(forms_.form, BlockBuilder::offset(a.slot), BlockBuilder::offset(b.slot));
    }

    /// The third operand follows in an instruction of its own.
    void translate_ternary() {
        Value a = stack_.take();
        Value b = stack_.take();
        Value c = stack_.take();
        if (a.constant && b.constant && c.constant) {
            block_.push_constant(result_of(op_, a.word, b.word, c.word));
            return;
        }
        a = block_.in_slot(a);
        b = block_.in_slot(b);
        c = block_.in_slot(c);
        block_.release(a, b);
        stack_.release(c);
        block_.emit_result(forms_.form, BlockBuilder::offset(a.slot), BlockBuilder::offset(b.slot));
        block_.emit({.op = Op::bail, .a = BlockBuilder::offset(c.slot)});
    }

    void translate_metered() {
        const Value a = stack_.take();
        const Value b = stack_.take();
        if (op_ == OP_EXP && a.constant && b.constant) {
            block_.account_gas(exp_gas(rules_, b.word));
            block_.push_constant(result_of(op_, a.word, b.word));
        } else {
            emit_of_slots(a, b);
        }
    }

    void translate_load(Op by_slot, Op by_number, Op by_near) {
        const Value where = stack_.take();
        if (where.constant && BlockBuilder::is_small(where.word)) {
            block_.emit_result(by_number, static_cast<int32_t>(where.word.low64()), 0);
            return;
        }
        const Value slot = block_.in_slot(where);
        stack_.release(slot);
        if (by_near != NONE) {
            if (const auto near = block_.take_back(slot)) {
                block_.emit_result(by_near, near->slot, near->more);
                return;
            }
        }
        block_.emit_result(by_slot, BlockBuilder::offset(slot.slot), 0);
    }

    void translate_mstore() {
        const Value where = stack_.take();
        const Value word = block_.take_in_slot();
        if (where.constant && BlockBuilder::is_small(where.word)) {
            stack_.release(word);
            block_.emit({.op = Op::MSTORE_sr,
                         .a = static_cast<int32_t>(where.word.low64()),
                         .b = BlockBuilder::offset(word.slot)});
            return;
        }
        const Value slot = block_.in_slot(where);
        block_.release(slot, word);
        if (const auto near = block_.take_back(slot)) {
            block_.emit({.op = Op::MSTORE_near,
                         .to = near->more,
                         .a = near->slot,
                         .b = BlockBuilder::offset(word.slot)});
            return;
        }
        block_.emit({.op = Op::MSTORE_rr,
                     .a = BlockBuilder::offset(slot.slot),
                     .b = BlockBuilder::offset(word.slot)});
    }

    /// Destination, source, and size in `to`.
    void translate_copy() {
        const Value destination = block_.take_in_slot();
        const Value source = block_.take_in_slot();
        const Value size = block_.take_in_slot();
        block_.release(destination, source);
        stack_.release(size);
        block_.emit({.op = forms_.form,
                     .to = BlockBuilder::offset(size.slot),
                     .a = BlockBuilder::offset(destination.slot),
                     .b = BlockBuilder::offset(source.slot)});
    }

    BlockBuilder& block_;
    SymbolicStack& stack_;
    const ForkRules& rules_;
    const CodeLayout& code_;
    size_t at_;
    uint8_t op_;
    const OpcodeForms& forms_;
};

}  // namespace

void translate_inner(BlockBuilder& block, const ForkRules& rules, const CodeLayout& code,
                     size_t at) {
    InnerTranslator{block, rules, code, at}.translate();
}

}  // namespace otento::evm
