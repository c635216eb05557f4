// Register form against the plain interpreter: whatever a program does, gas and status included,
// both do the same.
#include <ledger/evm/testing/evm_fixture.hpp>
#include <ledger/evm/translation.hpp>

namespace otento::evm::testing {
namespace {

using Translations = EvmTest;  // The fixture runs both interpreters and compares.

TEST_F(Translations, permutations_of_the_stack) {
    const Program numbers = Program{} << push(1) << push(2) << push(3) << push(4) << push(5);
    const Program digits = times(4, Program{} << push(10) << OP_MUL << OP_ADD);
    for (const Program& shuffle :
         {Program{} << OP_SWAP1, Program{} << OP_SWAP4, Program{} << OP_SWAP1 << OP_SWAP2,
          Program{} << OP_SWAP1 << OP_SWAP2 << OP_SWAP3 << OP_SWAP4,
          Program{} << OP_DUP3 << OP_SWAP4 << OP_POP, Program{} << OP_SWAP2 << OP_SWAP4 << OP_SWAP1,
          Program{} << OP_DUP1 << OP_SWAP5 << OP_ADD}) {
        // JUMPDEST makes the translator put the stack in order, with the numbers from another
        // block.
        (void)word_of(Program{} << numbers << OP_JUMPDEST << shuffle << OP_JUMPDEST << digits);
    }
}

TEST_F(Translations, results_do_not_overwrite_what_is_still_needed) {
    // The sum's own place holds a word that the swap moved elsewhere.
    EXPECT_EQ(word_of(Program{} << push(1) << push(2) << push(3) << OP_JUMPDEST << OP_SWAP2
                                << OP_DUP2 << OP_ADD << OP_JUMPDEST << push(10) << OP_MUL << OP_ADD
                                << push(10) << OP_MUL << OP_ADD),
              uint256{3 + 10 * (2 + 10 * 3)});
}

TEST_F(Translations, folded_constants) {
    EXPECT_EQ(word_of(Program{} << push(1) << push(1) << push(160) << OP_SHL << OP_SUB),
              (uint256{1} << 160) - 1);
    EXPECT_EQ(word_of(Program{} << push(18) << push(10) << OP_EXP),
              uint256{1'000'000'000'000'000'000});
    EXPECT_EQ(gas_of(Program{} << push(18) << push(10) << OP_EXP), 6U + 10 + 50);
}

TEST_F(Translations, jumps_to_computed_constants) {
    // PUSH 3 PUSH 4 ADD JUMP over INVALID.
    const Bytes code{OP_PUSH1, 3, OP_PUSH1, 4, OP_ADD, OP_JUMP, OP_INVALID, OP_JUMPDEST, OP_STOP};
    EXPECT_EQ(run(code).status, Status::success);
    Bytes wrong = code;
    wrong[1] = 2;
    EXPECT_EQ(run(wrong).status, Status::bad_jump_destination);
}

TEST_F(Translations, branches_of_every_kind) {
    for (const Opcode op : {OP_LT, OP_GT, OP_SLT, OP_SGT, OP_EQ}) {
        for (int zeros = 0; zeros < 3; ++zeros) {
            for (const uint256& a : {uint256{1}, uint256{2}, MAX}) {
                for (const uint256& b : {uint256{1}, uint256{2}, MAX}) {
                    for (const bool constant_b : {false, true}) {
                        Program code;
                        input = to_bytes(b.to_be());
                        append(input, a.to_be());
                        code << (constant_b ? push(b) : Program{} << push(0) << OP_CALLDATALOAD)
                             << push(32) << OP_CALLDATALOAD << op
                             << times(static_cast<size_t>(zeros), Program{} << OP_ISZERO);
                        const size_t target = code.size() + 3 + 1;
                        code << push(target) << OP_JUMPI << OP_STOP << OP_JUMPDEST << OP_INVALID;
                        run(code);
                    }
                }
            }
        }
    }
}

/// Words that memory is addressed by are sums more often than not.
TEST_F(Translations, memory_near_a_word) {
    for (const uint256& base : {uint256{}, uint256{64}, uint256{1} << 32, uint256{1} << 33,
                                uint256{1} << 64, uint256{1} << 255, MAX - 31, MAX}) {
        for (const uint256& more : {uint256{1}, uint256{32}, uint256{INT32_MAX}, uint256{1} << 31,
                                    uint256{1} << 33, MAX - 63, MAX - 31, MAX}) {
            input = to_bytes(base.to_be());
            const Program sum = Program{} << push(0) << OP_CALLDATALOAD << push(more) << OP_ADD;
            (void)run(Program{} << push(0x5555) << sum << OP_MSTORE << sum << OP_MLOAD
                                << return_top());
            // The sum is needed again, or what it was made of.
            (void)run(Program{} << sum << OP_DUP1 << OP_MLOAD << OP_ADD << return_top());
            (void)run(Program{} << push(0) << OP_CALLDATALOAD << OP_DUP1 << push(more) << OP_ADD
                                << OP_MLOAD << OP_SUB << return_top());
        }
    }
}

TEST_F(Translations, gas_handed_to_calls) {
    // Writes what it was given.
    host.make_contract(OTHER, Program{} << OP_GAS << return_top());
    for (const Opcode call : {OP_CALL, OP_CALLCODE, OP_DELEGATECALL, OP_STATICCALL}) {
        const bool has_value = call == OP_CALL || call == OP_CALLCODE;
        const Program code = Program{} << push(32) << push(0) << push(0) << push(0)
                                       << (has_value ? push(0) : Program{})
                                       << push(uint256::from(OTHER)) << OP_GAS << call << OP_GAS
                                       << OP_ADD << push(0) << OP_MLOAD << OP_ADD << return_top();
        for (const Fork which : {Fork::homestead, Fork::byzantium, Fork::osaka}) {
            fork = which;
            for (gas = 0; gas < 4'000; gas += gas < 60 ? 1 : 13) {
                (void)run(code);
                host.rollback(0);
            }
        }
    }
}

TEST_F(Translations, know_every_block) {
    AnalysedCode code;
    code.assign(
        Bytes{OP_JUMPDEST, OP_JUMPDEST, OP_PUSH1, OP_JUMPDEST, OP_STOP, OP_ADD, OP_JUMPDEST});
    const auto translation = translate(code, fork_rules(Fork::osaka));
    const auto is_block = [&](size_t at) {
        return translation->blocks[at] != 0 &&
               translation->instructions[translation->blocks[at] - 1].op == RegisterOp::begin;
    };
    EXPECT_TRUE(is_block(0));
    EXPECT_TRUE(is_block(1));
    EXPECT_FALSE(is_block(3));
    EXPECT_TRUE(is_block(6));
}

TEST_F(Translations, runs_of_destinations) {
    const Program run_of_them = times(1000, Program{} << OP_JUMPDEST);
    for (const uint64_t target : {4U, 5U, 500U, 1003U}) {
        Program code;
        code << OP_PUSH2 << BytesView{uint256{target}.to_be()}.last(2) << OP_JUMP << run_of_them
             << push(1) << return_top();
        EXPECT_EQ(gas_of(code), 3U + 8 + (1004 - target) + 3 + 3 + 6 + 6) << target;
    }
}

TEST_F(Translations, long_straight_code) {
    EXPECT_EQ(word_of(Program{} << push(0) << times(3000, Program{} << push(1) << OP_ADD)),
              uint256{3000});
    EXPECT_EQ(word_of(times(1000, push(1)) << times(999, Program{} << OP_ADD)), uint256{1000});
    (void)run(times(1000, push(1)) << times(5000, Program{} << OP_SWAP16 << OP_DUP5 << OP_ADD));
}

}  // namespace
}  // namespace otento::evm::testing
