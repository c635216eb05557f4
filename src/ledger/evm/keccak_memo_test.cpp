#include <ledger/evm/keccak_memo.hpp>

#include <gtest/gtest.h>

namespace otento::evm {
namespace {

TEST(KeccakMemo, tells_inputs_apart_that_differ_in_one_byte_or_in_their_length) {
    KeccakMemo memo;
    const auto check_twice = [&memo](const Bytes& data) {
        const uint256 expected = uint256::from(crypto::keccak256(data));
        return memo.hash(data) == expected && memo.hash(data) == expected;
    };
    for (const size_t size : {32U, 64U, 32U, 0U, 33U, 96U}) {
        const Bytes zeros(size);
        ASSERT_TRUE(check_twice(zeros)) << size;
        for (size_t at = 0; at < size; ++at) {
            Bytes other = zeros;
            other[at] = 1;
            ASSERT_TRUE(check_twice(other) && check_twice(zeros)) << at << " of " << size;
        }
    }
}

}  // namespace
}  // namespace otento::evm
