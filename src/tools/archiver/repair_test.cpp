// Damages an archive in memory in every way and repairs it from scripted nodes.
#include <ledger/chain/genesis_block.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/state/genesis_state.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/archive/writer.hpp>
#include <tools/archiver/repair.hpp>
#include <tools/archiver/testing/node.hpp>

#include <gmock/gmock.h>

namespace otento::archiver {
namespace {

class RepairTest : public ::testing::Test {
  protected:
    void SetUp() override {
        const types::Genesis genesis = chain::testing::genesis();
        const types::Block first = chain::genesis_block(genesis, state::genesis_root(genesis));
        node.blocks = archive::testing::make_blocks(300, types::encode_block(first));
        node.genesis = config::print_genesis(genesis);
        node.head = 299;
        node.generation = 7;
        const archive::ChainIdentity identity{.chain_id = genesis.config.chain_id,
                                              .genesis = archive::testing::hash_of(node.blocks[0])};
        const auto writer = *archive::Writer::open(store, identity, node.genesis);
        for (size_t number = 0; number < 30; ++number) {
            writer->add(*archive::check_block(node.blocks[number]), node.blocks[number]);
            if (number % 10 == 9) {
                ASSERT_TRUE(writer->flush().has_value());
            }
        }
        archive::NodeKey member;
        std::fill_n(member.data(), member.size(), uint8_t{0xaa});
        ASSERT_TRUE(writer->record_generation(7, {member}).has_value());
        intact = store.files;
    }

    /// Returns the error, or an empty string.
    std::string repair_from(const std::vector<testing::NodeScript*>& nodes,
                            std::string genesis = {}) {
        std::vector<std::unique_ptr<follow::Source>> sources;
        sources.reserve(nodes.size());
        for (testing::NodeScript* const script : nodes) {
            sources.push_back(std::make_unique<follow::Source>(
                std::make_unique<testing::NodeTransport>("node", *script)));
        }
        repaired.clear();
        const auto report =
            repair(store, sources,
                   {.genesis = std::move(genesis),
                    .repaired = [this](const std::string& name) { repaired.push_back(name); }});
        return report ? std::string() : report.error().text;
    }
    std::string file(uint64_t first) {
        return archive::testing::write_segment(store, node.blocks, first, first + 9).segment.name();
    }

    testing::NodeScript node;
    archive::testing::MemoryStore store;
    std::map<std::string, Bytes> intact;
    std::vector<std::string> repaired;
};

TEST_F(RepairTest, writes_nothing_to_an_intact_archive) {
    store.bytes_written = 0;
    EXPECT_EQ(repair_from({&node}), "");
    EXPECT_EQ(store.bytes_written, 0);
}

TEST_F(RepairTest, restores_any_missing_empty_cut_or_corrupted_file) {
    ASSERT_EQ(intact.size(), 6);
    for (const auto& [name, content] : intact) {
        Bytes flipped = content;
        flipped[content.size() / 2] ^= 1;
        const Bytes cut = to_bytes(BytesView(content).first(content.size() / 2));
        for (const auto& damaged :
             std::vector<std::optional<Bytes>>{std::nullopt, Bytes{}, cut, flipped}) {
            store.files = intact;
            store.files.erase(name);
            if (damaged) {
                store.files[name] = *damaged;
            }
            EXPECT_EQ(repair_from({&node}), "") << name;
            EXPECT_EQ(repaired, std::vector{name});
            EXPECT_TRUE(store.files == intact) << name;
        }
    }
}

TEST_F(RepairTest, fills_a_long_gap_although_all_documents_are_lost) {
    store.files.erase(file(0));
    archive::testing::write_segment(store, node.blocks, 280, 289);
    for (const char* const name :
         {archive::IDENTITY_FILE, archive::MANIFEST_FILE, archive::GENESIS_FILE}) {
        store.files.erase(name);
    }
    EXPECT_EQ(repair_from({&node}), "");
    const auto summary = archive::read_summary(store);
    EXPECT_EQ((*summary)->head, 289);
    EXPECT_EQ((*summary)->generation, 7);
}

TEST_F(RepairTest, accepts_no_block_from_another_chain) {
    testing::NodeScript other = node;
    other.blocks = archive::testing::fork_blocks(node.blocks, 15);
    // This source has the archive's newest block, but serves other blocks for the gap.
    testing::NodeScript inconsistent = node;
    for (uint64_t number = 15; number < 20; ++number) {
        inconsistent.altered_blocks[number] = other.blocks[number];
    }
    for (const bool listed : {true, false}) {
        store.files.erase(file(10));
        if (!listed) {
            store.files.erase(archive::MANIFEST_FILE);
        }
        const auto damaged = store.files;
        EXPECT_THAT(repair_from({&other}), ::testing::HasSubstr("has a different block 29"));
        EXPECT_THAT(
            repair_from({&inconsistent}),
            ::testing::HasSubstr("block 19 does not have the hash that the archive records"));
        EXPECT_TRUE(store.files == damaged);
        EXPECT_EQ(repair_from({&other, &inconsistent, &node}), "");
        EXPECT_TRUE(store.files == intact);
    }
}

TEST_F(RepairTest, needs_the_genesis_document_from_the_user_if_no_source_serves_it) {
    store.files.erase(archive::GENESIS_FILE);
    node.otento = false;
    EXPECT_THAT(repair_from({&node}), ::testing::HasSubstr("with --genesis"));
    types::Genesis other = chain::testing::genesis();
    other.config.chain_id += 1;
    EXPECT_THAT(repair_from({&node}, config::print_genesis(other)),
                ::testing::HasSubstr("is not this chain's genesis document"));
    EXPECT_EQ(repair_from({&node}, node.genesis), "");
    EXPECT_TRUE(store.files == intact);
}

TEST_F(RepairTest, does_not_modify_a_newer_format_or_an_empty_store) {
    store.files[archive::MANIFEST_FILE] = to_bytes(bytes_of(R"({"format": 2})"));
    EXPECT_THAT(repair_from({&node}), ::testing::HasSubstr("has format 2"));
    EXPECT_TRUE(repaired.empty());
    store.files.clear();
    EXPECT_THAT(repair_from({&node}), ::testing::HasSubstr("there is no archive here"));
}

TEST_F(RepairTest, continues_after_a_failure_at_any_operation) {
    store.files.erase(file(10));
    store.files[file(20)].resize(10);
    store.files[archive::MANIFEST_FILE].resize(10);
    store.files[archive::GENESIS_FILE].resize(10);
    const auto damaged = store.files;
    for (uint64_t limit = 1;; ++limit) {
        store.files = damaged;
        store.operations = 0;
        store.fails = [&](const std::string&) { return store.operations >= limit; };
        if (repair_from({&node}).empty()) {
            break;
        }
        store.fails = {};
        ASSERT_EQ(repair_from({&node}), "") << limit;
        ASSERT_TRUE(store.files == intact) << limit;
    }
}

}  // namespace
}  // namespace otento::archiver
