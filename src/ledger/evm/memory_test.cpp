#include <ledger/evm/memory.hpp>

#include <common/base/random.hpp>

#include <gtest/gtest.h>

namespace otento::evm {
namespace {

TEST(FrameMemory, grows_by_zeros_whatever_an_earlier_frame_left) {
    Random random(3);
    Memory memory;
    for (int frame = 0; frame < 200; ++frame) {
        for (uint64_t steps = random.below(30); steps > 0; --steps) {
            const uint64_t before = memory.size();
            ASSERT_TRUE(memory.grow(before + 32 * (1 + random.below(steps % 9 == 0 ? 200 : 3))));
            Bytes expected(before, 0xff);
            expected.resize(memory.size());
            ASSERT_TRUE(equal({memory.data(), memory.size()}, expected));
            std::memset(memory.data(), 0xff, memory.size());
        }
        frame % 20 == 0 ? memory.release() : memory.clear();
    }
}

}  // namespace
}  // namespace otento::evm
