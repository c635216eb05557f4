#include <ledger/chain/genesis_block.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/state/genesis_state.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/archive/rules_file.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/archive/verify.hpp>
#include <tools/archiver/archiver.hpp>
#include <tools/archiver/error_codes.hpp>
#include <tools/archiver/genesis_document.hpp>
#include <tools/archiver/testing/node.hpp>

#include <gtest/gtest.h>

namespace otento::archiver {
namespace {

using archive::testing::MemoryStore;
using testing::NodeScript;

/// A clock that advances only when the test or the archiver sleeps.
class WaitingClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ms * 1'000'000; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return monotonic_ns(); }

    uint64_t now_ms = 1'000'000;
};

class ArchiverTest : public ::testing::Test {
  protected:
    ArchiverTest() {
        const types::Genesis genesis = chain::testing::genesis();
        const types::Block first = chain::genesis_block(genesis, state::genesis_root(genesis));
        for (NodeScript* const node : {&one, &two}) {
            node->blocks = archive::testing::make_blocks(600, types::encode_block(first));
            node->genesis = config::print_genesis(genesis);
            node->head = 300;
        }
    }

    Archiver open(std::vector<NodeScript*> nodes, bool once = false) {
        std::vector<std::unique_ptr<follow::Source>> sources;
        const char* const names[] = {"one", "two"};
        for (NodeScript* const node : nodes) {
            sources.push_back(std::make_unique<follow::Source>(
                std::make_unique<testing::NodeTransport>(names[node == &two ? 1 : 0], *node)));
        }
        return {store,
                std::move(sources),
                clock,
                {.once = once, .genesis = {}, .pause = [this](uint32_t ms) {
                     clock.now_ms += ms;
                     return true;
                 }}};
    }
    /// Steps the archiver until block `number` is archived, it stops, or 5,000 steps have passed.
    const Status& run(Archiver& archiver, uint64_t number) {
        for (int i = 0; i < 5'000; ++i) {
            const Status& status = archiver.step();
            clock.now_ms += 50;  // Simulated duration of a step.
            const bool ended = status.state == State::done || status.state == State::inconsistent ||
                               status.state == State::failed;
            if (ended || status.number >= number) {
                return status;
            }
        }
        return archiver.status();
    }
    std::string problem() {
        const auto verified = archive::verify(store);
        return verified ? std::string() : verified.error().text;
    }

    archive::Manifest manifest() { return *(*archive::read_catalog(store))->manifest; }
    /// Takes enough steps for the archiver to finish whatever it has to do.
    const Status& settle(Archiver& archiver) {
        for (int i = 0; i < 100; ++i) {
            archiver.step();
            clock.now_ms += 50;
        }
        return archiver.status();
    }

    NodeScript one;
    NodeScript two;
    MemoryStore store;
    WaitingClock clock;
};

TEST_F(ArchiverTest, copies_to_the_head_and_exits) {
    Archiver archiver = open({&one}, true);
    const Status& status = run(archiver, UINT64_MAX);
    EXPECT_EQ(status.state, State::done) << status.text;
    EXPECT_EQ(status.number, 300);
    EXPECT_EQ(status.copied, 301);
    EXPECT_EQ(problem(), "");
    const auto summary = archive::read_summary(store);
    EXPECT_EQ((*summary)->head, 300);
    EXPECT_EQ((*summary)->members.size(), 1);
    EXPECT_EQ(as_text(store.files[archive::GENESIS_FILE]), one.genesis);
}

class ArchiverRulesTest : public ArchiverTest {
  protected:
    static constexpr uint64_t FORK_TIME = 4'000'000'000;

    ArchiverRulesTest() {
        types::Genesis genesis = chain::testing::genesis();
        genesis.config.forks.osaka_time.reset();
        one.genesis = two.genesis = config::print_genesis(genesis);
    }
    static void schedule_fork(NodeScript& node) {
        types::Genesis genesis = chain::testing::genesis();
        genesis.config.forks.osaka_time = FORK_TIME;
        node.genesis = config::print_genesis(genesis);
    }
    /// Returns the genesis document that a restore would use.
    std::string restored_genesis() {
        const auto rules = archive::read_rules_file(store);
        if (!rules || !*rules) {
            return "no rules";
        }
        const auto document = with_rules(as_text(store.files[archive::GENESIS_FILE]), **rules);
        return document ? document->text : document.error();
    }
};

TEST_F(ArchiverRulesTest, fetches_the_rules_only_when_their_digest_changes) {
    one.generation = 0;
    one.rules = "0x01";
    Archiver archiver = open({&one});
    run(archiver, 300);
    EXPECT_EQ(restored_genesis(), one.genesis);
    one.calls.clear();
    clock.now_ms += 3'600'000;
    settle(archiver);
    EXPECT_EQ(one.calls["otento_genesis"], 0);

    schedule_fork(one);
    one.rules = "0x02";
    settle(archiver);
    EXPECT_EQ(restored_genesis(), one.genesis);
    EXPECT_EQ(as_text(store.files[archive::GENESIS_FILE]), two.genesis);
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverRulesTest, polls_a_source_that_reports_no_digest) {
    Archiver archiver = open({&one});
    run(archiver, 300);
    schedule_fork(one);
    clock.now_ms += 600'000;
    settle(archiver);
    EXPECT_EQ(restored_genesis(), one.genesis);
}

TEST_F(ArchiverRulesTest, ignores_the_rules_of_a_source_that_lacks_the_newest_block) {
    schedule_fork(one);
    Archiver current = open({&one}, true);
    run(current, UINT64_MAX);
    two.head = 200;
    Archiver halted = open({&two});
    settle(halted);
    EXPECT_EQ(restored_genesis(), one.genesis);
}

TEST_F(ArchiverRulesTest, verify_reports_damaged_rules_and_the_archiver_rewrites_them) {
    Archiver first = open({&one}, true);
    run(first, UINT64_MAX);
    Bytes& file = store.files[archive::RULES_FILE];
    file.at(as_text(file).find("1337")) = '2';
    EXPECT_NE(problem().find("rules.json is damaged"), std::string::npos) << problem();
    Archiver second = open({&one}, true);
    run(second, UINT64_MAX);
    EXPECT_EQ(problem(), "");
    EXPECT_EQ(restored_genesis(), one.genesis);
}

TEST_F(ArchiverTest, batches_new_blocks_and_writes_nothing_while_idle) {
    Archiver archiver = open({&one, &two});
    EXPECT_EQ(run(archiver, 300).lag(), 0);
    for (int i = 0; i < 200; ++i) {
        archiver.step();
    }
    store.operations = 0;
    one.calls.clear();
    for (int i = 0; i < 50; ++i) {
        archiver.step();
    }
    EXPECT_EQ(store.operations, 0);
    EXPECT_LE(one.calls["otento_awaitBlock"], 50);
    EXPECT_EQ(one.calls["eth_blockNumber"], 0) << "that looks like a client who wants more blocks";
    one.head = two.head = 320;
    const Status& status = run(archiver, 320);
    EXPECT_EQ(status.number, 320);
    EXPECT_LE(status.delay_ms, 1'500);
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, switches_source_when_one_is_down_or_lags) {
    Archiver archiver = open({&one, &two});
    EXPECT_EQ(run(archiver, 300).source, "one");
    one.down = true;
    two.head = 310;
    EXPECT_EQ(run(archiver, 310).source, "two");
    one.down = false;
    one.head = 330;  // The second source stops advancing.
    EXPECT_EQ(run(archiver, 330).source, "one");
    one.down = two.down = true;
    while (archiver.step().state != State::unreachable) {
    }
    EXPECT_EQ(archiver.status().code, follow::SOURCE_UNAVAILABLE);
    EXPECT_NE(archiver.status().text.find("is down"), std::string::npos);
    clock.now_ms += 60'000;
    two.down = false;
    two.head = 340;
    EXPECT_EQ(run(archiver, 340).source, "two");
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, a_single_run_copies_up_to_the_highest_head_of_its_sources) {
    two.head = 400;
    Archiver archiver = open({&one, &two}, true);
    EXPECT_EQ(run(archiver, UINT64_MAX).state, State::done);
    EXPECT_EQ(archiver.status().number, 400U);
}

TEST_F(ArchiverTest, a_single_run_keeps_the_blocks_but_fails_if_no_source_is_ready) {
    one.unready = "NOT_A_MEMBER";
    two.unready = "NO_LEADER";
    two.head = 400;
    Archiver archiver = open({&one, &two}, true);
    const Status& status = run(archiver, UINT64_MAX);
    EXPECT_EQ(status.state, State::failed);
    EXPECT_EQ(status.code, ARCHIVE_SOURCE_NOT_CURRENT);
    EXPECT_EQ(status.number, 400U);
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, does_not_report_that_it_follows_a_removed_node) {
    one.unready = "NOT_A_MEMBER";
    Archiver archiver = open({&one});
    run(archiver, 300);
    EXPECT_EQ(settle(archiver).state, State::unreachable);
    EXPECT_EQ(archiver.status().code, ARCHIVE_SOURCE_NOT_CURRENT);
    one.unready.clear();
    EXPECT_EQ(settle(archiver).state, State::following);
}

TEST_F(ArchiverTest, polls_a_source_without_the_otento_module) {
    one.otento = false;
    Archiver without_genesis = open({&one}, true);
    EXPECT_EQ(run(without_genesis, 300).state, State::failed);
    EXPECT_EQ(without_genesis.status().code, archive::ARCHIVE_GENESIS_REQUIRED);
    EXPECT_NE(without_genesis.status().text.find("--genesis"), std::string::npos);
    EXPECT_TRUE(store.files.empty());
    one.otento = true;
    Archiver first = open({&one}, true);
    run(first, UINT64_MAX);
    one.otento = false;
    Archiver archiver = open({&one});
    one.head = 350;
    EXPECT_EQ(run(archiver, 350).number, 350) << "the document is there";
}

TEST_F(ArchiverTest, rejects_invalid_blocks_and_names_conflicting_sources) {
    Archiver archiver = open({&one, &two});
    run(archiver, 300);
    // The block is invalid, so the archiver switches to the other source.
    one.altered_blocks[301] = one.blocks[302];
    one.head = two.head = 305;
    EXPECT_EQ(run(archiver, 305).source, "two") << archiver.status().text;
    // The block is valid but differs from the other source's block.
    Bytes other = two.blocks[306];
    types::Block block = *types::decode_block(other);
    block.header.timestamp += 1;
    two.altered_blocks[306] = types::encode_block(block);
    one.head = two.head = 306;
    one.altered_blocks.clear();
    clock.now_ms += 10'000;  // The first source's backoff ends.
    const Status& status = run(archiver, 306);
    EXPECT_EQ(status.state, State::inconsistent);
    EXPECT_EQ(status.code, follow::SOURCE_INCONSISTENT);
    EXPECT_NE(status.text.find("block 306 has the hash 0x"), std::string::npos) << status.text;
    EXPECT_NE(status.text.find("at two, but 0x"), std::string::npos) << status.text;
    EXPECT_EQ(status.number, 305) << "it is not archived";
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, detects_a_chain_that_was_restored_to_an_earlier_block) {
    Archiver archiver = open({&one});
    run(archiver, 300);
    one.head = 200;
    for (int i = 0; i < 20; ++i) {
        EXPECT_EQ(archiver.step().state, State::following) << "it may lag";
    }
    types::Block block = *types::decode_block(one.blocks[201]);
    block.header.timestamp += 1;
    one.altered_blocks[201] = types::encode_block(block);
    one.head = 201;
    const Status& status = run(archiver, 301);
    EXPECT_EQ(status.state, State::inconsistent);
    EXPECT_EQ(status.code, ARCHIVE_DIVERGED);
    EXPECT_NE(status.text.find("restored to an earlier block needs a new archive location"),
              std::string::npos)
        << status.text;
}

TEST_F(ArchiverTest, stops_when_every_source_sends_invalid_blocks) {
    one.altered_blocks[150] = one.blocks[151];
    Archiver archiver = open({&one});
    const Status& status = run(archiver, 300);
    EXPECT_EQ(status.state, State::inconsistent);
    EXPECT_EQ(status.code, follow::SOURCE_INCONSISTENT);
    EXPECT_NE(status.text.find("block 150 "), std::string::npos) << status.text;
}

TEST_F(ArchiverTest, rejects_a_source_with_the_same_blocks_and_another_chain_id) {
    two.chain_id = 7;
    Archiver fresh = open({&two});
    EXPECT_EQ(run(fresh, 300).code, archive::ARCHIVE_GENESIS_REQUIRED);
    EXPECT_TRUE(store.files.empty());
    one.chain_id = 1337;
    Archiver archiver = open({&one}, true);
    run(archiver, UINT64_MAX);
    const auto files = store.files;
    two.head = 310;
    Archiver other = open({&two});
    EXPECT_EQ(run(other, 310).code, archive::ARCHIVE_WRONG_CHAIN);
    EXPECT_TRUE(other.status().text.contains("the chain ID 1337 instead of 7"));
    EXPECT_EQ(store.files, files);
}

TEST_F(ArchiverTest, rejects_sources_of_another_chain) {
    Archiver archiver = open({&one}, true);
    run(archiver, UINT64_MAX);
    two.blocks = archive::testing::make_blocks(400);
    const auto files = store.files;
    Archiver other = open({&two});
    EXPECT_EQ(run(other, 300).state, State::failed);
    EXPECT_NE(other.status().text.find("belongs to another ledger"), std::string::npos);
    Archiver mixed = open({&one, &two});
    one.head = 310;
    run(mixed, 310);
    one.down = true;
    EXPECT_EQ(run(mixed, 320).state, State::failed);
    EXPECT_EQ(mixed.status().code, archive::ARCHIVE_WRONG_CHAIN);
    EXPECT_NE(mixed.status().text.find("two belongs to another ledger"), std::string::npos);
    // This source serves a genesis document that does not match its chain.
    store.files.clear();
    two.blocks = one.blocks;
    two.genesis.replace(two.genesis.find("1337"), 4, "1338");
    two.genesis.replace(two.genesis.find("gasLimit"), 13, "gasLimit\": \"0x");
    Archiver wrong = open({&two});
    EXPECT_EQ(run(wrong, 300).state, State::failed);
    EXPECT_TRUE(store.files.empty());
}

TEST_F(ArchiverTest, retries_while_the_store_is_unavailable) {
    Archiver archiver = open({&one});
    run(archiver, 300);
    store.fails = [](const std::string&) { return true; };
    one.head = 310;
    while (archiver.step().state != State::stuck) {
        clock.now_ms += 50;
    }
    EXPECT_EQ(archiver.status().code, archive::ARCHIVE_UNAVAILABLE);
    EXPECT_EQ(archiver.status().lag(), 10);
    one.head = 320;
    for (int i = 0; i < 50; ++i) {
        clock.now_ms += 1'000;
        ASSERT_EQ(archiver.step().state, State::stuck) << "whatever else goes well";
    }
    store.fails = {};
    EXPECT_EQ(run(archiver, 320).number, 320);
    EXPECT_EQ(archiver.status().state, State::following);
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, stands_by_for_another_archiver_and_takes_over) {
    Archiver first = open({&one});
    Archiver second = open({&one});
    run(first, 300);
    run(second, 300);
    uint64_t standby = 0;
    for (uint64_t head = 301; head <= 400; ++head) {
        one.head = head;
        run(first, head);
        store.bytes_written = 0;
        clock.now_ms += 1'000;
        standby += second.step().state == State::standby && store.bytes_written == 0 ? 1 : 0;
    }
    EXPECT_GE(standby, 90);
    one.head = 410;
    EXPECT_EQ(run(second, 410).number, 410) << "the first one is gone";
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, reports_a_source_that_is_behind_the_archive) {
    Archiver first = open({&one}, true);
    EXPECT_EQ(run(first, UINT64_MAX).ahead, 0);
    for (const bool otento : {true, false}) {
        one.otento = otento;
        one.head = 200;
        Archiver archiver = open({&one});
        EXPECT_EQ(settle(archiver).ahead, 100);
        one.head = 300;
        EXPECT_EQ(settle(archiver).ahead, 0);
    }
}

TEST_F(ArchiverTest, fills_a_gap_only_with_blocks_of_the_archived_chain) {
    Archiver first = open({&one}, true);
    run(first, UINT64_MAX);
    store.files.erase(manifest().segments.back().segment.name());
    const auto damaged = store.files;
    two.blocks = archive::testing::fork_blocks(two.blocks, 290);
    for (const uint64_t head : {uint64_t{295}, uint64_t{310}}) {
        two.head = head;
        Archiver other = open({&two}, true);
        EXPECT_EQ(run(other, UINT64_MAX).state, State::failed);
        EXPECT_NE(other.status().text.find("--repair"), std::string::npos) << other.status().text;
        EXPECT_EQ(store.files, damaged);
    }
    Archiver both = open({&two, &one}, true);
    EXPECT_EQ(run(both, UINT64_MAX).state, State::done) << both.status().text;
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, writes_fetched_blocks_when_all_sources_have_failed) {
    Archiver archiver = open({&one});
    run(archiver, 300);
    one.head = 301;
    while (archiver.step().copied < 302) {
    }
    ASSERT_EQ(archiver.status().number, 300);
    one.down = true;
    EXPECT_EQ(settle(archiver).number, 301);
}

TEST_F(ArchiverTest, records_a_higher_generation_and_its_members_without_new_blocks) {
    one.raft = false;
    Archiver archiver = open({&one});
    run(archiver, 300);
    settle(archiver);
    EXPECT_EQ(manifest().generation, 0);
    one.generation = 5;
    one.member = 'b';
    settle(archiver);
    EXPECT_EQ(manifest().generation, 5);
    EXPECT_EQ(manifest().members.at(0)[0], 0xbb);
    EXPECT_EQ(problem(), "");
}

TEST_F(ArchiverTest, records_no_generation_of_a_source_without_the_archived_head) {
    Archiver first = open({&one}, true);
    run(first, UINT64_MAX);
    two.generation = 5;
    two.member = 'b';
    two.head = 200;
    Archiver shorter = open({&two}, true);
    EXPECT_EQ(run(shorter, UINT64_MAX).state, State::done);
    two.blocks = archive::testing::fork_blocks(two.blocks, 250);
    two.head = 310;
    Archiver forked = open({&two}, true);
    EXPECT_EQ(run(forked, UINT64_MAX).state, State::inconsistent);
    EXPECT_EQ(manifest().generation, 0);
    EXPECT_EQ(manifest().members.at(0)[0], 0xaa);
    EXPECT_EQ((*archive::read_summary(store))->head, 300);
}

TEST_F(ArchiverTest, archives_nothing_from_a_lower_generation) {
    one.generation = 5;
    Archiver first = open({&one}, true);
    run(first, UINT64_MAX);
    const auto files = store.files;
    two.generation = 4;
    two.blocks = archive::testing::fork_blocks(two.blocks, 301);
    two.head = 320;
    Archiver once = open({&two}, true);
    EXPECT_EQ(run(once, UINT64_MAX).state, State::failed);
    EXPECT_NE(
        once.status().text.find("two has generation 4, but the archive memory has generation 5"),
        std::string::npos)
        << once.status().text;
    EXPECT_EQ(once.status().code, ARCHIVE_SOURCE_OUTDATED);
    Archiver service = open({&two});
    EXPECT_EQ(settle(service).state, State::unreachable);
    EXPECT_EQ(store.files, files);

    one.head = 310;
    Archiver both = open({&two, &one}, true);
    EXPECT_EQ(run(both, UINT64_MAX).state, State::done) << both.status().text;
    EXPECT_EQ(both.status().number, 310);

    one.generation.reset();  // An older release does not report one.
    one.head = 315;
    Archiver unknown = open({&one}, true);
    EXPECT_EQ(run(unknown, UINT64_MAX).number, 315);
    EXPECT_EQ(manifest().generation, 5);
}

TEST_F(ArchiverTest, stops_when_another_archiver_records_a_higher_generation) {
    one.generation = 1;
    Archiver old_cluster = open({&one});
    run(old_cluster, 300);
    settle(old_cluster);
    two.generation = 2;
    Archiver new_cluster = open({&two}, true);
    run(new_cluster, UINT64_MAX);
    one.head = 310;
    EXPECT_EQ(settle(old_cluster).state, State::unreachable);
    old_cluster.finish();
    EXPECT_EQ((*archive::read_summary(store))->head, 300);
    EXPECT_EQ(manifest().generation, 2);
}

}  // namespace
}  // namespace otento::archiver
