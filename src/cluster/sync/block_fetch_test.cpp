// Tests fetching missing blocks from members and from a replaced chain database.
#include <cluster/sync/block_fetch.hpp>
#include <cluster/sync/requests.hpp>
#include <cluster/sync/state_server.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::sync {
namespace {

using chain::Backfill;
using chain::Chain;
using namespace chain::testing;

constexpr uint64_t HEIGHT = 600;
constexpr uint64_t FORMER_HEIGHT = 200;

/// Counts the requests that a member receives over all connections.
struct RequestCounts {
    std::atomic<uint64_t> lowest = UINT64_MAX;
    std::atomic<uint64_t> requests = 0;
};

/// A fake member that serves blocks from a chain in this process.
class FakeBlockServer final : public p2p::Conversation {
  public:
    FakeBlockServer(const Chain& chain, RequestCounts& asked)
        : blocks_(chain.store(), chain::BlockStore::first_column(), {}), asked_(asked) {}

    bool lies = false;

    Result<Bytes, std::string> ask(Bytes request, uint32_t) override {
        const uint64_t from = std::get<GetBlocks>(*decode_request(request)).from;
        auto blocks = *read_blocks(blocks_, from);
        blocks.resize(std::min<size_t>(blocks.size(), 50));
        if (lies) {
            blocks.back().receipts = blocks.front().block;
        }
        ++asked_.requests;
        asked_.lowest = std::min<uint64_t>(asked_.lowest, from + 1 - blocks.size());
        return encode_blocks(blocks);
    }
    [[nodiscard]] const p2p::NodeKey& peer_key() const noexcept override { return key_; }

  private:
    const chain::BlockStore blocks_;
    RequestCounts& asked_;
    p2p::NodeKey key_;
};

class BlockFetchTest : public ::testing::Test {
  protected:
    TempFolder folder;
    types::Genesis world = genesis();
    std::unique_ptr<Chain> giver = open_chain(folder.path("giver"), world);
    RequestCounts asked;

    void SetUp() override {
        while (giver->head_number() < HEIGHT) {
            const uint64_t number = giver->head_number() + 1;
            ASSERT_TRUE(giver->commit(
                build(*giver, nullptr, {transfer(key(1), number - 1, key(2).address, 1)}, number),
                number));
            if (number == FORMER_HEIGHT) {
                ASSERT_TRUE(giver->store().checkpoint(folder.path("former")));
            }
        }
        ASSERT_TRUE(chain::checkpoint_state(giver->store(), folder.path("taker")));
    }
    [[nodiscard]] chain::ChainOptions options() const {
        return {.path = folder.path("taker"), .genesis = world, .create = false};
    }
    [[nodiscard]] std::unique_ptr<Chain> taker_with(uint64_t newest) {
        {
            FakeBlockServer member(*giver, asked);
            auto missing = *(*Chain::open(options()))->backfill();
            EXPECT_TRUE(fetch_blocks(missing, member_block_source(member),
                                     [&](uint64_t blocks, uint64_t) { return blocks < newest; }));
        }
        auto opened = Chain::open(options());
        EXPECT_TRUE(opened) << opened.error().detail;
        return *std::move(opened);
    }
    [[nodiscard]] Dialer::Members members(bool lies = false) {
        Dialer::Members out;
        auto member = std::make_unique<FakeBlockServer>(*giver, asked);
        member->lies = lies;
        out.push_back(std::move(member));
        return out;
    }
    static bool wait_for_all(const Chain& chain) {
        const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(120);
        while (chain::missing_blocks(*chain.view()) != 0) {
            if (std::chrono::steady_clock::now() > until) {
                return false;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
        }
        return true;
    }
};

TEST_F(BlockFetchTest, stops_when_the_callback_returns_false) {
    const auto taker = taker_with(257);
    EXPECT_EQ(chain::missing_blocks(*taker->view()), HEIGHT - 301) << "six answers of fifty";
}

TEST_F(BlockFetchTest, distinguishes_invalid_blocks_from_missing_ones) {
    auto missing = *(*Chain::open(options()))->backfill();
    const auto always = [](uint64_t, uint64_t) { return true; };
    const auto lied = fetch_blocks(missing, member_block_source(*members(true)[0]), always);
    ASSERT_FALSE(lied);
    EXPECT_TRUE(lied.error().invalid) << lied.error().text;
    const auto none =
        fetch_blocks(missing, [](uint64_t) { return std::vector<chain::StoredBlock>(); }, always);
    ASSERT_FALSE(none);
    EXPECT_FALSE(none.error().invalid);
    EXPECT_EQ(none.error().text,
              "cannot fetch old blocks: the source (another member or the replaced chain database) "
              "does not have block 599");
}

TEST_F(BlockFetchTest, completes_a_live_chain_and_deletes_the_replaced_one) {
    const auto taker = taker_with(257);
    {
        const BlockFetcher fetcher(*taker->backfill(), {{.path = folder.path("former")}},
                                   [this] { return members(); });
        ASSERT_TRUE(wait_for_all(*taker));
    }
    EXPECT_GT(asked.lowest, FORMER_HEIGHT - 50) << "what was here needs no network";
    EXPECT_FALSE(std::filesystem::exists(folder.path("former")));
    for (uint64_t n = 0; n <= HEIGHT; ++n) {
        EXPECT_EQ((*taker->view()->block(n))->hash, (*giver->view()->block(n))->hash);
    }
}

TEST_F(BlockFetchTest, continues_after_a_member_sends_invalid_blocks) {
    const auto taker = taker_with(257);
    std::atomic<int> rounds = 0;
    const BlockFetcher fetcher(*taker->backfill(), {{.path = folder.path("nothing")}},
                               [&] { return members(++rounds == 1); });
    EXPECT_TRUE(wait_for_all(*taker));
    EXPECT_GE(rounds, 2);
}

TEST_F(BlockFetchTest, uses_the_replaced_chain_when_no_member_responds) {
    const auto taker = taker_with(HEIGHT - FORMER_HEIGHT);
    const BlockFetcher fetcher(*taker->backfill(), {{.path = folder.path("former")}},
                               [] { return Dialer::Members(); });
    EXPECT_TRUE(wait_for_all(*taker));
}

TEST_F(BlockFetchTest, resumes_after_an_interruption) {
    auto taker = taker_with(257);
    const uint64_t missing = chain::missing_blocks(*taker->view());
    {
        const BlockFetcher fetcher(*taker->backfill(), {{.path = folder.path("nothing")}},
                                   [] { return Dialer::Members(); });
    }
    taker.reset();
    taker = *Chain::open(options());
    EXPECT_EQ(chain::missing_blocks(*taker->view()), missing);
    const BlockFetcher fetcher(*taker->backfill(), {{.path = folder.path("nothing")}},
                               [this] { return members(); });
    EXPECT_TRUE(wait_for_all(*taker));
}

TEST_F(BlockFetchTest, repairs_a_damaged_block_when_it_is_read) {
    taker_with(HEIGHT).reset();
    std::atomic<BlockFetcher*> fetcher = nullptr;
    chain::ChainOptions careful = options();
    careful.recent_blocks = 1;
    careful.on_damage = [&](const chain::ChainDamage& damage) {
        if (BlockFetcher* const ready = fetcher.load()) {
            ready->repair(damage.block.value());
        }
    };
    const auto taker = *Chain::open(careful);
    BlockFetcher running(*taker->backfill(), {}, [this] { return members(); });
    fetcher = &running;
    auto batch = taker->store().batch();
    std::array<uint8_t, 8> number{};
    store_be(number.data(), uint64_t{100});
    for (const database::ColumnId column : chain::BlockStore::block_columns()) {
        batch.put(column, number, bytes_of("damaged"));
    }
    ASSERT_TRUE(taker->store().commit(batch));
    EXPECT_FALSE(taker->view()->block(100));
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(120);
    while (!taker->view()->block(100) && std::chrono::steady_clock::now() < until) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    const auto repaired = taker->view()->block(100);
    ASSERT_TRUE(repaired);
    EXPECT_EQ((*repaired)->hash, (*giver->view()->block(100))->hash);
    fetcher = nullptr;
}

TEST_F(BlockFetchTest, reads_from_a_damaged_chain_and_keeps_it) {
    const auto taker = taker_with(HEIGHT - FORMER_HEIGHT);
    {
        const BlockFetcher fetcher(*taker->backfill(),
                                   {{.path = folder.path("former"), .damaged = true}},
                                   [] { return Dialer::Members(); });
        EXPECT_TRUE(wait_for_all(*taker));
    }
    EXPECT_TRUE(std::filesystem::exists(folder.path("former") + "/CURRENT"));
}

}  // namespace
}  // namespace otento::sync
