// The ledger driven by hand: an orderer that commits when told to, a clock that moves when told to,
// and as many ledgers as a scenario needs. What one proposes, the test hands to all as committed,
// or loses.
#include <cluster/consensus/ledger.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/txpool/recover.hpp>

#include <gtest/gtest.h>

#include <unistd.h>
#include <filesystem>

namespace otento::consensus {
namespace {

using ordering::Committed;
using ordering::Payload;

constexpr uint64_t CHAIN_ID = 1337;

class ManualClock final : public Clock {
  public:
    uint64_t now_ns = 1'000'000'000;
    uint64_t wall_ns = 1'800'000'000'000'000'000;
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ns; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return wall_ns; }
};

class ManualOrderer final : public ordering::Orderer {
  public:
    std::vector<Payload> proposed;
    ordering::Status current;
    std::optional<ordering::ProposeError> refuse;

    [[nodiscard]] Result<void, ordering::ProposeError> propose(Payload block,
                                                               ordering::Term) override {
        if (refuse) {
            return Err(*refuse);
        }
        proposed.push_back(std::move(block));
        return {};
    }
    [[nodiscard]] std::shared_ptr<const ordering::Status> status() const override {
        return std::make_shared<const ordering::Status>(current);
    }
};

Hash key_of(uint8_t n) {
    Hash key;
    key.bytes.fill(n);
    return key;
}

Address account_of(uint8_t n) {
    return crypto::address_of(*crypto::public_key(key_of(n)));
}

types::Genesis genesis() {
    types::Genesis out;
    out.config.chain_id = CHAIN_ID;
    out.config.forks = {.homestead_block = 0,
                        .eip150_block = 0,
                        .eip155_block = 0,
                        .eip158_block = 0,
                        .byzantium_block = 0,
                        .constantinople_block = 0,
                        .petersburg_block = 0,
                        .istanbul_block = 0,
                        .berlin_block = 0,
                        .london_block = 0,
                        .paris_block = 0,
                        .shanghai_time = 0,
                        .cancun_time = 0,
                        .prague_time = std::nullopt,
                        .osaka_time = std::nullopt};
    out.gas_limit = 3'000'000'000;
    for (uint8_t n = 100; n < 104; ++n) {
        out.alloc[account_of(n)].balance = uint256{1} << 100;
    }
    return out;
}

/// One node's ledger with everything around it, on a directory of its own.
class TestNode {
  public:
    TestNode(uint8_t id, Executor& executor, ManualClock& clock)
        : id_(id),
          path_(std::filesystem::temp_directory_path() /
                ("otento-ledger-" + std::to_string(getpid()) + "-" + std::to_string(id))) {
        std::filesystem::remove_all(path_);
        std::filesystem::create_directories(path_);
        auto opened =
            chain::Chain::open({.path = (path_ / "chain").string(), .genesis = genesis()});
        if (!opened) {
            ADD_FAILURE() << opened.error().detail;
            return;
        }
        chain = *std::move(opened);
        pool =
            std::make_unique<txpool::TxPool>(txpool::PoolLimits{}, make_pool_head(*chain, clock));
        for (uint8_t member = 1; member <= 3; ++member) {
            const MemberAddress address{.raft_id = member,
                                        .node_key = *crypto::public_key(key_of(member)),
                                        .host = "127.0.0.1",
                                        .p2p_port = 1,
                                        .raft_port = 2};
            orderer.current.configuration.members.push_back(
                {.id = member, .voter = true, .address = encode_member(address)});
        }
        ledger = std::make_unique<Ledger>(
            LedgerOptions{.raft_id = id, .node_secret_key = key_of(id)},
            Ledger::Parts{*chain, *pool, orderer, executor, clock,
                          [this](const HintsFrame& frame) { spread.push_back(frame); }});
    }
    ~TestNode() {
        ledger.reset();
        pool.reset();
        chain.reset();
        std::filesystem::remove_all(path_);
    }

    /// The ledger again, on the same chain, as after a restart; it does not know the old one's
    /// founders.
    void restart(Executor& executor, ManualClock& clock, std::vector<Hash> skipped = {}) {
        ledger.reset();
        ledger = std::make_unique<Ledger>(LedgerOptions{.raft_id = id_,
                                                        .node_secret_key = key_of(id_),
                                                        .skipped_blocks = std::move(skipped)},
                                          Ledger::Parts{*chain, *pool, orderer, executor, clock});
    }
    void lead(uint64_t term) { follow(term, id_); }
    void follow(uint64_t term, uint64_t leader) {
        ledger->on_leadership({.role = leader == id_ ? raft::Role::leader : raft::Role::follower,
                               .term = term,
                               .leader = leader});
    }

    std::unique_ptr<chain::Chain> chain;
    std::unique_ptr<txpool::TxPool> pool;
    ManualOrderer orderer;
    std::vector<HintsFrame> spread;
    std::unique_ptr<Ledger> ledger;

  private:
    uint8_t id_;
    std::filesystem::path path_;
};

class LedgerTest : public ::testing::Test {
  protected:
    InlineExecutor executor;
    ManualClock clock;
    TestNode a{1, executor, clock};
    TestNode b{2, executor, clock};
    uint64_t index = 0;

    /// Commits an entry on both nodes; null: a no-op.
    void commit(Payload payload, uint64_t term) {  // By value: proposals may follow at once.
        ++index;
        for (TestNode* node : {&a, &b}) {
            node->ledger->on_committed({Committed{
                .index = index, .term = term, .is_block = payload != nullptr, .payload = payload}});
            node->ledger->run();
        }
    }
    /// `a` leads term 1 and has applied its no-op.
    void start() {
        a.lead(1);
        b.follow(1, 1);
        commit(nullptr, 1);
    }
    txpool::RecoveredPtr transfer(uint8_t from, uint64_t nonce, uint64_t value = 1) {
        types::Transaction tx;
        tx.chain_id = CHAIN_ID;
        tx.nonce = nonce;
        tx.gas_limit = 21'000;
        tx.to = account_of(200);
        tx.value = value;
        types::sign(tx, key_of(from));
        const types::EncodedTransaction encoded{
            .encoded = std::make_shared<const Bytes>(types::encode_transaction(tx)),
            .hash = {},
            .accepted_ms = clock.wall_ns / NS_PER_MS};
        auto out = txpool::recover_each(
            {&encoded, 1}, a.chain->next_rules(nullptr, clock.wall_ns / 1'000'000'000), 1 << 17);
        EXPECT_TRUE(out[0]) << to_string(out[0].error());
        return *std::move(out[0]);
    }
    void submit(TestNode& node, txpool::RecoveredPtr tx) {
        const auto taken = node.ledger->submit(std::move(tx));
        EXPECT_TRUE(taken) << to_string(taken.error());
        EXPECT_TRUE(node.ledger->flush_accepted());
        node.ledger->run();
    }
    void pass_ms(uint64_t ms) {
        clock.now_ns += ms * NS_PER_MS;
        clock.wall_ns += ms * NS_PER_MS;
        a.ledger->run();
        b.ledger->run();
    }
    uint256 received(TestNode& node) {
        const auto account = node.chain->state(nullptr)->account(account_of(200));
        return account ? account->balance : uint256{};
    }
};

TEST_F(LedgerTest, a_lone_transaction_is_minted_at_once_and_applied_by_all) {
    start();
    submit(a, transfer(100, 0));
    ASSERT_EQ(a.orderer.proposed.size(), 1u);
    EXPECT_EQ(a.chain->head_number(), 0u) << "nothing is applied before it is committed";
    commit(a.orderer.proposed[0], 1);
    EXPECT_EQ(a.chain->head_number(), 1u);
    EXPECT_EQ(a.chain->head()->hash, b.chain->head()->hash);
    EXPECT_EQ(received(b), uint256{1});
    EXPECT_EQ(a.pool->counts().executable, 0u);
}

TEST_F(LedgerTest, a_state_that_cannot_be_read_is_read_again_and_halts_nothing) {
    start();
    const Hash key = crypto::keccak256(account_of(200));
    const auto damage = [&](TestNode& node, bool damaged) {
        auto batch = node.chain->store().batch();
        damaged ? batch.put(0, key, Bytes{0xff}) : batch.remove(0, key);
        ASSERT_TRUE(node.chain->store().commit(batch));
    };
    damage(a, true);
    submit(a, transfer(100, 0));
    EXPECT_TRUE(a.orderer.proposed.empty());
    EXPECT_EQ(a.ledger->status().state, LedgerState::waiting) << "somebody else had better lead";
    damage(a, false);
    pass_ms(1000);
    ASSERT_EQ(a.orderer.proposed.size(), 1u);
    EXPECT_EQ(a.ledger->status().state, LedgerState::running);

    damage(b, true);
    commit(a.orderer.proposed[0], 1);
    EXPECT_EQ(b.ledger->status().state, LedgerState::waiting);
    EXPECT_NE(b.ledger->status().reason, "");
    damage(b, false);
    pass_ms(1000);
    EXPECT_EQ(b.chain->head_number(), 1u);
    EXPECT_EQ(b.ledger->status().state, LedgerState::running);
}

// A log that is replayed after a restart has blocks of members that have left since.
TEST_F(LedgerTest, a_block_stays_valid_after_its_sealer_has_left) {
    start();
    submit(a, transfer(100, 0));
    ASSERT_EQ(a.orderer.proposed.size(), 1u);
    // b stops here; the cluster goes on without it and removes a.
    auto& members = b.orderer.current.configuration.members;
    members.erase(members.begin());
    b.restart(executor, clock);
    b.follow(1, 1);
    commit(a.orderer.proposed[0], 1);
    EXPECT_EQ(b.chain->head_number(), 1u);
    EXPECT_EQ(b.chain->head()->hash, a.chain->head()->hash);
    EXPECT_EQ(b.ledger->status().noop_blocks, 0u);
}

TEST_F(LedgerTest, whoever_was_never_a_member_seals_nothing) {
    const auto without_a = b.orderer.current.configuration;
    b.orderer.current.configuration.members.erase(b.orderer.current.configuration.members.begin());
    b.restart(executor, clock);
    start();
    submit(a, transfer(100, 0));
    ASSERT_EQ(a.orderer.proposed.size(), 1u);
    // The entry that makes it a member counts from where it stands.
    const auto joined = std::make_shared<const Bytes>(raft::encode_configuration(without_a));
    b.ledger->on_committed({Committed{
        .index = ++index, .term = 1, .is_block = true, .payload = a.orderer.proposed[0]}});
    b.ledger->run();
    EXPECT_EQ(b.chain->head_number(), 0u);
    b.ledger->on_committed(
        {Committed{.index = ++index, .term = 1, .is_block = false, .payload = joined},
         Committed{
             .index = ++index, .term = 1, .is_block = true, .payload = a.orderer.proposed[0]}});
    b.ledger->run();
    EXPECT_EQ(b.chain->head_number(), 1u);
    EXPECT_EQ(b.ledger->status().member_keys->size(), 3u);
}

TEST_F(LedgerTest, no_empty_blocks) {
    start();
    pass_ms(10'000);
    EXPECT_TRUE(a.orderer.proposed.empty());
}

TEST_F(LedgerTest, empty_blocks_come_only_as_far_as_somebody_waits_for_them) {
    start();
    submit(a, transfer(100, 0));
    commit(a.orderer.proposed[0], 1);
    b.ledger->await_block(3);
    a.ledger->await_block(3);
    a.ledger->await_block(1'000'000);  // Nobody waits for so many: a member is wrong.
    for (size_t height = 2; height <= 3; ++height) {
        pass_ms(50);
        ASSERT_EQ(a.orderer.proposed.size(), height);
        commit(a.orderer.proposed.back(), 1);
        EXPECT_EQ(b.chain->head_number(), height);
    }
    pass_ms(10'000);
    EXPECT_EQ(a.orderer.proposed.size(), 3u);
    EXPECT_TRUE(b.orderer.proposed.empty());
}

TEST_F(LedgerTest, blocks_keep_their_distance_once_a_pause_is_used_up) {
    start();
    submit(a, transfer(100, 0));
    submit(a, transfer(100, 1));
    EXPECT_EQ(a.orderer.proposed.size(), 2u) << "the second block builds on the uncommitted first";
    commit(a.orderer.proposed[0], 1);
    commit(a.orderer.proposed[1], 1);
    EXPECT_EQ(b.chain->head_number(), 2u);
    EXPECT_EQ(received(b), uint256{2});

    uint64_t nonce = 2;
    for (size_t before = 0; before != a.orderer.proposed.size(); ++nonce) {
        before = a.orderer.proposed.size();
        submit(a, transfer(100, nonce));
        if (a.orderer.proposed.size() != before) {
            commit(a.orderer.proposed.back(), 1);
        }
    }
    const size_t made = a.orderer.proposed.size();
    EXPECT_LT(made, 24u);
    pass_ms(49);
    EXPECT_EQ(a.orderer.proposed.size(), made);
    pass_ms(1);
    EXPECT_EQ(a.orderer.proposed.size(), made + 1);
}

TEST_F(LedgerTest, speculation_is_bounded) {
    start();
    for (uint64_t nonce = 0; nonce < 20; ++nonce) {
        submit(a, transfer(100, nonce));
        pass_ms(50);
    }
    EXPECT_EQ(a.orderer.proposed.size(), LedgerOptions{}.speculative_blocks_max);
}

TEST_F(LedgerTest, a_new_leader_waits_for_an_entry_of_its_term) {
    a.lead(1);
    submit(a, transfer(100, 0));
    EXPECT_TRUE(a.orderer.proposed.empty());
    commit(nullptr, 1);
    EXPECT_EQ(a.orderer.proposed.size(), 1u);
}

TEST_F(LedgerTest, transactions_of_a_lost_proposal_are_proposed_again) {
    start();
    submit(a, transfer(100, 0));
    a.follow(2, 2);  // Deposed before it was committed.
    b.lead(2);
    commit(nullptr, 2);
    a.lead(3);
    b.follow(3, 1);
    pass_ms(100);
    commit(nullptr, 3);
    ASSERT_EQ(a.orderer.proposed.size(), 2u);
    commit(a.orderer.proposed[1], 3);
    EXPECT_EQ(received(b), uint256{1});
}

TEST_F(LedgerTest, a_block_committed_in_another_term_than_it_was_sealed_in_halts_every_node) {
    start();
    submit(a, transfer(100, 0));
    a.follow(2, 2);
    commit(a.orderer.proposed[0], 2);
    for (TestNode* node : {&a, &b}) {
        EXPECT_EQ(node->chain->head_number(), 0u);
        EXPECT_EQ(node->ledger->status().state, LedgerState::halted);
        EXPECT_EQ(node->chain->applied_index(), index - 1);
    }
}

/// Two ledgers that began alike and went on apart, as after a restored backup that nobody noticed.
TEST_F(LedgerTest, a_committed_block_beside_ours_halts_the_node_and_says_so) {
    start();
    submit(a, transfer(100, 0));
    submit(b, transfer(100, 0, 7));
    const Payload other = a.orderer.proposed[0];
    b.lead(1);
    b.ledger->on_committed({Committed{.index = ++index, .term = 1, .payload = nullptr}});
    b.ledger->run();
    ASSERT_EQ(b.orderer.proposed.size(), 1u);
    b.ledger->on_committed({Committed{
        .index = ++index, .term = 1, .is_block = true, .payload = b.orderer.proposed[0]}});
    b.ledger->run();
    ASSERT_EQ(b.chain->head_number(), 1u);
    b.ledger->on_committed(
        {Committed{.index = ++index, .term = 1, .is_block = true, .payload = other}});
    b.ledger->run();
    EXPECT_EQ(b.chain->head_number(), 1u);
    EXPECT_EQ(b.ledger->status().state, LedgerState::halted);
    EXPECT_NE(b.ledger->status().reason.find("different histories"), std::string::npos)
        << b.ledger->status().reason;
}

TEST_F(LedgerTest, entries_that_come_back_to_a_damaged_log_are_compared_with_the_state) {
    start();
    submit(a, transfer(100, 0));
    commit(a.orderer.proposed[0], 1);
    const auto again = [&](TestNode& node, const Payload& payload) {
        node.ledger->on_committed(
            {Committed{.index = index, .term = 1, .is_block = true, .payload = payload}});
        node.ledger->run();
        return node.ledger->status().state;
    };
    EXPECT_EQ(again(b, a.orderer.proposed[0]), LedgerState::running);
    auto other = types::decode_block(*a.orderer.proposed[0]);
    ASSERT_TRUE(other);
    other->header.timestamp += 1;
    EXPECT_EQ(again(b, std::make_shared<const Bytes>(types::encode_block(*other))),
              LedgerState::halted);
}

TEST_F(LedgerTest, garbage_and_forgeries_halt_the_node_until_the_cluster_has_skipped_them) {
    start();
    submit(a, transfer(100, 0));
    const Payload valid = a.orderer.proposed[0];
    auto forged = types::decode_block(*valid);
    ASSERT_TRUE(forged);
    seal_header(forged->header, {.raft_id = 1, .term = 1, .timestamp_ns = clock.wall_ns},
                key_of(9));
    commit(std::make_shared<const Bytes>(Bytes{1, 2, 3}), 1);
    EXPECT_EQ(b.ledger->status().state, LedgerState::halted);
    EXPECT_EQ(b.chain->applied_index(), 1u);
    commit(std::make_shared<const Bytes>(types::encode_block(*forged)), 1);
    EXPECT_EQ(b.ledger->status().state, LedgerState::halted);
    EXPECT_EQ(b.chain->head_number(), 0u);
    commit(valid, 1);
    EXPECT_EQ(b.ledger->status().state, LedgerState::running);
    EXPECT_EQ(b.ledger->status().noop_blocks, 2u);
    EXPECT_EQ(b.chain->head_number(), 1u);
}

TEST_F(LedgerTest, an_operator_can_skip_a_block_that_no_node_can_execute) {
    start();
    submit(a, transfer(100, 0));
    auto block = types::decode_block(*a.orderer.proposed[0]);
    ASSERT_TRUE(block);
    block->header.state_root[0] ^= 1;
    seal_header(block->header, {.raft_id = 1, .term = 1, .timestamp_ns = clock.wall_ns}, key_of(1));
    const Hash hash = types::header_hash(block->header);
    const Payload invalid = std::make_shared<const Bytes>(types::encode_block(*block));
    commit(invalid, 1);
    EXPECT_NE(b.ledger->status().reason.find("--skipblock " + to_hex0x(hash)), std::string::npos);

    b.restart(executor, clock, {hash});
    b.ledger->on_committed(
        {Committed{.index = index, .term = 1, .is_block = true, .payload = invalid}});
    b.lead(2);
    commit(nullptr, 2);
    submit(b, transfer(100, 0));
    ASSERT_EQ(b.orderer.proposed.size(), 1u);
    commit(b.orderer.proposed[0], 2);
    for (TestNode* node : {&a, &b}) {
        EXPECT_EQ(node->chain->head_number(), 1u) << "also the node without the flag continues";
        EXPECT_EQ(node->ledger->status().state, LedgerState::running);
    }
}

TEST_F(LedgerTest, a_member_that_lies_about_the_state_halts_the_others_without_stopping_them) {
    start();
    submit(a, transfer(100, 0));
    auto block = types::decode_block(*a.orderer.proposed[0]);
    ASSERT_TRUE(block);
    block->header.state_root[0] ^= 1;
    seal_header(block->header, {.raft_id = 1, .term = 1, .timestamp_ns = clock.wall_ns}, key_of(1));
    commit(std::make_shared<const Bytes>(types::encode_block(*block)), 1);
    EXPECT_EQ(b.ledger->status().state, LedgerState::halted);
    commit(nullptr, 1);
    EXPECT_LT(b.chain->applied_index(), index) << "a halted ledger applies nothing";
    EXPECT_EQ(b.chain->view()->head_number(), 0u) << "and still answers";
}

TEST_F(LedgerTest, a_refused_proposal_frees_its_transactions) {
    start();
    submit(a, transfer(100, 0));
    ASSERT_EQ(a.orderer.proposed.size(), 1u);
    a.ledger->on_proposal_refused(a.orderer.proposed[0]);
    pass_ms(50);
    EXPECT_EQ(a.orderer.proposed.size(), 2u);
    EXPECT_EQ(a.ledger->status().proposals_lost, 1u);
}

TEST_F(LedgerTest, time_never_stands_still_or_runs_back) {
    start();
    submit(a, transfer(100, 0));
    commit(a.orderer.proposed[0], 1);
    clock.wall_ns -= 30'000 * NS_PER_MS;  // The wall clock jumps back.
    submit(a, transfer(100, 1));
    pass_ms(50);
    ASSERT_EQ(a.orderer.proposed.size(), 2u);
    commit(a.orderer.proposed[1], 1);
    EXPECT_EQ(b.chain->head_number(), 2u);
    EXPECT_NE(b.ledger->status().state, LedgerState::halted);
}

TEST_F(LedgerTest, mints_what_other_members_offer) {
    start();
    const std::vector<txpool::EncodedTransaction> offered{*transfer(100, 0), *transfer(101, 0)};
    a.ledger->on_offered(offered);
    a.ledger->on_offered(offered);
    a.ledger->run();
    EXPECT_EQ(a.pool->counts().executable, 2u);
    ASSERT_EQ(a.orderer.proposed.size(), 1u);
    commit(a.orderer.proposed[0], 1);
    EXPECT_EQ(received(b), uint256{2});
    const std::vector<Hash> committed = a.ledger->take_committed();
    EXPECT_EQ(committed.size(), 2u);
    EXPECT_EQ(b.ledger->take_committed(), committed);
    EXPECT_TRUE(a.ledger->take_committed().empty()) << "each is told once";
}

TEST_F(LedgerTest, nonsense_on_offer_is_ignored) {
    start();
    std::vector<txpool::EncodedTransaction> offered;
    for (const char* bytes : {"", "80", "c0", "01c0", "f8ff", "c3c20102"}) {
        offered.push_back({.encoded = std::make_shared<const Bytes>(*from_hex(bytes)), .hash = {}});
    }
    a.ledger->on_offered(offered);
    a.ledger->run();
    EXPECT_TRUE(a.orderer.proposed.empty());
}

TEST_F(LedgerTest, what_is_known_from_another_node_is_its_own_once_a_client_brings_it_too) {
    start();
    const txpool::RecoveredPtr gap = transfer(100, 1);  // Not executable: it stays.
    a.ledger->on_offered(std::vector<txpool::EncodedTransaction>{*gap});
    a.ledger->run();
    EXPECT_TRUE(a.pool->local_transactions().empty());
    const auto known = a.ledger->submit(gap);
    ASSERT_FALSE(known);
    EXPECT_EQ(to_string(known.error()), "already known");
    EXPECT_TRUE(a.ledger->flush_accepted());
    EXPECT_EQ(a.pool->local_transactions().size(), 1u);
}

class HintedLedgerTest : public LedgerTest {
  protected:
    static constexpr size_t CROWD = 130;
    uint64_t nonce = 0;

    void SetUp() override {
        if (!crypto::uses_hints()) {
            GTEST_SKIP() << "no hints on this machine";
        }
        start();
    }
    std::vector<txpool::EncodedTransaction> crowd(size_t count = CROWD) {
        std::vector<txpool::EncodedTransaction> out;
        while (out.size() < count) {
            out.push_back(*transfer(100, nonce++));
        }
        return out;
    }
    /// How many recoveries the follower is spared in the block of these.
    uint64_t spared(const std::vector<txpool::EncodedTransaction>& offered,
                    const std::function<void(HintsFrame&)>& on_the_way) {
        const uint64_t before = b.ledger->status().senders_hinted;
        a.ledger->on_offered(offered);
        pass_ms(50);
        HintsFrame hints = std::exchange(a.spread, {}).at(0);
        on_the_way(hints);
        b.ledger->on_hints(hints);
        commit(a.orderer.proposed.back(), 1);
        EXPECT_EQ(received(b), uint256{nonce});
        EXPECT_EQ(b.chain->head()->senders, std::vector(offered.size(), account_of(100)));
        return b.ledger->status().senders_hinted - before;
    }
};

TEST_F(HintedLedgerTest, a_block_is_the_same_whatever_becomes_of_its_hints) {
    const auto rich = *crypto::public_key(key_of(101));
    EXPECT_EQ(spared(crowd(), [](HintsFrame&) {}), CROWD);
    EXPECT_EQ(spared(crowd(), [&](HintsFrame& frame) { frame.hints[5]->key = rich; }), 0U);
    EXPECT_EQ(spared(crowd(), [](HintsFrame& frame) { frame.block_hash[0] ^= 1; }), 0U);
    EXPECT_EQ(spared(crowd(), [](HintsFrame& frame) { frame.hints.pop_back(); }), CROWD - 1);
    EXPECT_EQ(spared(crowd(), [](HintsFrame& frame) { frame.hints.resize(500); }), CROWD);
}

TEST_F(HintedLedgerTest, a_member_cannot_name_another_sender) {
    auto offered = crowd();
    offered[0].hint->key = *crypto::public_key(key_of(101));
    EXPECT_EQ(spared(offered, [](HintsFrame&) {}), CROWD);
}

TEST_F(HintedLedgerTest, a_crowd_waits_only_while_no_block_may_be_made) {
    std::vector<txpool::EncodedTransaction> last;
    do {
        last = crowd(2);
        a.ledger->on_offered(last);
        a.ledger->run();
        for (const Payload& block : std::exchange(a.orderer.proposed, {})) {
            commit(block, 1);
        }
    } while (received(b) == uint256{nonce} && nonce < 100);
    EXPECT_GT(nonce, 2U);
    EXPECT_FALSE(a.ledger->knows(last[0].hash));
    EXPECT_EQ(a.ledger->next_deadline_ns(), clock.now_ns + 50 * NS_PER_MS);
    pass_ms(50);
    commit(a.orderer.proposed.at(0), 1);
    EXPECT_EQ(received(b), uint256{nonce});
    EXPECT_TRUE(a.spread.empty()) << "too few for a frame";
}

TEST_F(HintedLedgerTest, offers_wait_neither_alone_nor_long_nor_in_any_number) {
    const auto due = [](const std::vector<txpool::EncodedTransaction>& offered) {
        Offers offers;
        offers.add(offered, 7);
        return offers.due_ns(5 * NS_PER_SECOND);
    };
    auto two = crowd(2);
    EXPECT_EQ(due(two), 7 + 50 * NS_PER_MS);
    EXPECT_EQ(due(std::vector(1000, two[0])), 7U);
    two[0].hint.reset();
    EXPECT_EQ(due({two[0]}), 7U);
    EXPECT_EQ(due({}), UINT64_MAX);
}

TEST(BlockHints, the_oldest_give_way) {
    BlockHints waiting;
    const auto add = [&](uint8_t block, size_t count) {
        waiting.add({.block_hash = {{block}}, .hints = std::vector<crypto::MaybeHint>(count)});
    };
    const auto take = [&](uint8_t block) { return waiting.take({{block}}).size(); };
    for (uint8_t block = 0; block <= BlockHints::FRAMES_MAX; ++block) {
        add(block, 20);
    }
    EXPECT_EQ(take(0), 0U);
    EXPECT_EQ(take(2), 20U);
    EXPECT_EQ(take(1), 0U);
    add(200, BlockHints::HINTS_MAX);
    EXPECT_EQ(take(BlockHints::FRAMES_MAX), 0U);
    EXPECT_EQ(take(200), BlockHints::HINTS_MAX);
}

}  // namespace
}  // namespace otento::consensus
