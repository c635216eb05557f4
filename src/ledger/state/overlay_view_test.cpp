#include <ledger/state/overlay_view.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/state/memory_state.hpp>
#include <ledger/state/testing/accounts.hpp>

#include <gtest/gtest.h>

namespace otento::state {
namespace {

using namespace literals;
using testing::A;
using testing::B;
using testing::ONE;

const Hash TWO = "0x0000000000000000000000000000000000000000000000000000000000000002"_hash;

class OverlayViewTest : public ::testing::Test {
  protected:
    OverlayViewTest() { base.put(A, 1, 5, {0x60}, {{ONE, ONE}, {TWO, TWO}}); }

    static StateDiff change(const Address& address, AccountDiff diff) {
        StateDiff out;
        out.accounts[address] = std::move(diff);
        return out;
    }

    MemoryState base;
    OverlayView view{base};
};

TEST_F(OverlayViewTest, shows_the_base_where_nothing_changed) {
    view.apply(change(B, {.balance = 7, .code_hash = types::EMPTY_CODE_HASH}));
    EXPECT_EQ(view.account(A)->balance, uint256{5});
    EXPECT_EQ(*view.code(view.account(A)->code_hash), Bytes{0x60});
    EXPECT_EQ(view.storage(A, ONE), ONE);
    EXPECT_TRUE(view.has_storage(A));
    EXPECT_EQ(view.account(B)->balance, uint256{7});
    EXPECT_FALSE(view.has_storage(B));
    EXPECT_FALSE(base.account(B));
}

TEST_F(OverlayViewTest, single_slots_hide_those_of_the_base) {
    view.apply(change(A, {.code_hash = types::EMPTY_CODE_HASH, .storage = {{ONE, Hash{}}}}));
    EXPECT_EQ(view.storage(A, ONE), Hash{});
    EXPECT_EQ(view.storage(A, TWO), TWO);
}

TEST_F(OverlayViewTest, an_account_that_comes_back_has_lost_its_slots) {
    view.apply(change(A, {.deleted = true}));
    EXPECT_FALSE(view.account(A));
    EXPECT_EQ(view.storage(A, ONE), Hash{});
    view.apply(change(A, {.nonce = 3, .code_hash = types::EMPTY_CODE_HASH}));
    EXPECT_EQ(view.account(A)->nonce, 3U);
    EXPECT_EQ(view.storage(A, ONE), Hash{});
    EXPECT_FALSE(view.has_storage(A));
}

TEST_F(OverlayViewTest, cleared_storage_keeps_what_came_with_it) {
    view.apply(change(
        A,
        {.storage_cleared = true, .code_hash = types::EMPTY_CODE_HASH, .storage = {{TWO, ONE}}}));
    EXPECT_EQ(view.storage(A, ONE), Hash{});
    EXPECT_EQ(view.storage(A, TWO), ONE);
    EXPECT_TRUE(view.has_storage(A));
}

}  // namespace
}  // namespace otento::state
