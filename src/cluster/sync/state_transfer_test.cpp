// Tests the client and the server of a state transfer over an in-process connection.
#include <cluster/sync/state_fetch.hpp>
#include <cluster/sync/state_server.hpp>

#include <common/disk/testing/temporary_directory.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <future>
#include <map>

namespace otento::sync {
namespace {

namespace fs = std::filesystem;

class ManualClock final : public Clock {
  public:
    std::atomic<uint64_t> now_ns = 1'000'000'000;
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ns; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_ns; }
    void pass_ms(uint64_t ms) { now_ns += ms * 1'000'000; }
};

types::Genesis genesis(uint64_t balance) {
    types::Genesis out;
    out.config.chain_id = 1337;
    out.gas_limit = 30'000'000;
    // This is enough for files larger than one chunk.
    for (uint64_t i = 1; i <= 40'000; ++i) {
        out.alloc[uint256{i}.to_address()].balance = balance + i;
    }
    return out;
}

/// A connection to a StateServer in this process. It counts chunks and can corrupt or lose them.
class ToServer final : public p2p::Conversation {
  public:
    explicit ToServer(StateServer& server) : server_(server) {}

    uint64_t chunks = 0;
    uint64_t bytes = 0;
    uint64_t opened = 0;
    uint64_t lost_after = UINT64_MAX;  ///< The connection fails after this many chunks.
    std::function<void(StateChunk&)> change;

    Result<Bytes, std::string> ask(Bytes request, uint32_t) override {
        auto decoded = decode_request(request);
        if (!decoded) {
            return Err(std::string("does not decode"));
        }
        if (std::holds_alternative<OpenState>(*decoded)) {
            ++opened;
            return response_to(OpenState{});
        }
        if (const auto* blocks = std::get_if<GetBlocks>(&*decoded)) {
            return response_to(*blocks);
        }
        if (chunks == lost_after) {
            return Err(std::string("the member is gone"));
        }
        ++chunks;
        const Bytes response = response_to(std::get<ReadState>(*decoded));
        auto chunk = decode_state_chunk(response);
        EXPECT_TRUE(chunk);
        bytes += chunk->data.size();
        if (change) {
            change(*chunk);
        }
        return encode_state_chunk(*chunk);
    }
    [[nodiscard]] const p2p::NodeKey& peer_key() const noexcept override { return key_; }

  private:
    Bytes response_to(const StateServer::StateRequest& request) {
        auto promise = std::make_shared<std::promise<Bytes>>();
        auto future = promise->get_future();
        server_.enqueue(request,
                        [promise](Bytes response) { promise->set_value(std::move(response)); });
        return future.get();
    }
    StateServer& server_;
    p2p::NodeKey key_;
};

class StateTransferTest : public ::testing::Test {
  protected:
    disk::testing::TemporaryDirectory directory;
    ManualClock clock;
    std::unique_ptr<chain::Chain> chain;
    std::unique_ptr<StateServer> server;
    std::vector<std::string> reports;

    void SetUp() override {
        auto opened = chain::Chain::open({.path = path("chain"), .genesis = genesis(1)});
        ASSERT_TRUE(opened) << opened.error().detail;
        chain = *std::move(opened);
        ASSERT_TRUE(chain->store().flush());
        serve();
    }
    void serve() {
        server = std::make_unique<StateServer>(
            StateServerOptions{.directory = path("outgoing"),
                               .bytes_per_second = uint64_t{1} << 40,
                               .idle_ms = 1'000},
            chain->store(), [] { return uint64_t{7}; }, clock);
    }
    [[nodiscard]] std::string path(const std::string& name) const {
        return directory.path() + "/" + name;
    }
    [[nodiscard]] Result<void, std::string> fetch(ToServer& from,
                                                  const std::atomic<bool>* stopping = nullptr) {
        return fetch_state(from, {.directory = path("incoming"),
                                  .report = [this](std::string text) { reports.push_back(text); },
                                  .alive = [] {},
                                  .stopping = stopping});
    }
    [[nodiscard]] Result<VerifiedState, std::string> prove(uint64_t balance = 1) {
        TRY(const auto fetched,
            open_fetched({.path = path("incoming"), .genesis = genesis(balance)}, {}));
        return verify_state(*fetched);
    }
    static uint64_t bytes_in(const std::string& folder) {
        uint64_t sum = 0;
        for (const auto& entry : fs::directory_iterator(folder)) {
            sum += entry.path().filename().string().front() == '.' ? 0 : entry.file_size();
        }
        return sum;
    }
};

TEST_F(StateTransferTest, the_fetched_state_passes_verification) {
    ToServer member(*server);
    const auto fetched = fetch(member);
    ASSERT_TRUE(fetched) << fetched.error();
    EXPECT_GT(member.bytes, CHUNK_BYTES_MAX) << "several pieces, or the test says little";
    EXPECT_EQ(bytes_in(path("incoming")), member.bytes);
    EXPECT_NE(reports.back().find("100 %"), std::string::npos);
    const auto verified_state = prove();
    ASSERT_TRUE(verified_state) << verified_state.error();
    EXPECT_EQ(verified_state->number, 0u);
    EXPECT_EQ(verified_state->block_hash, chain->head()->hash);
    EXPECT_EQ(verified_state->applied_index, chain->applied_index());
}

TEST_F(StateTransferTest, rejects_the_state_of_another_genesis) {
    ToServer member(*server);
    ASSERT_TRUE(fetch(member));
    EXPECT_FALSE(prove(2));
}

TEST_F(StateTransferTest, resumes_an_interrupted_download) {
    ToServer member(*server);
    ASSERT_TRUE(fetch(member));
    const uint64_t complete = member.bytes;
    fs::remove_all(path("incoming"));
    uint64_t bytes = 0;
    uint64_t attempts = 0;
    for (bool done = false; !done && attempts < 1'000; ++attempts) {
        ToServer attempt(*server);
        attempt.lost_after = 2;
        done = fetch(attempt).has_value();
        EXPECT_EQ(attempt.opened, attempts == 0 ? 1u : 0u) << "one copy serves all attempts";
        bytes += attempt.bytes;
    }
    EXPECT_GT(attempts, 2u);
    EXPECT_LE(bytes, complete + attempts) << "a byte each time, to ask whether it can go on";
    EXPECT_TRUE(prove());
}

TEST_F(StateTransferTest, starts_over_when_the_checkpoint_was_deleted) {
    ToServer member(*server);
    member.lost_after = 2;
    ASSERT_FALSE(fetch(member));
    server.reset();
    serve();
    ToServer again(*server);
    ASSERT_TRUE(fetch(again));
    EXPECT_EQ(again.opened, 1u);
    EXPECT_EQ(bytes_in(path("incoming")), again.bytes);
    EXPECT_TRUE(prove());
}

TEST_F(StateTransferTest, discards_files_of_an_older_attempt) {
    fs::create_directories(path("incoming"));
    std::ofstream(path("incoming") + "/000001.sst") << "of another time";
    std::ofstream(path("incoming") + "/.offer") << "nonsense";
    ToServer member(*server);
    ASSERT_TRUE(fetch(member));
    EXPECT_EQ(bytes_in(path("incoming")), member.bytes);
    EXPECT_TRUE(prove());
}

TEST_F(StateTransferTest, detects_a_corrupted_chunk) {
    ToServer member(*server);
    member.change = [](StateChunk& chunk) {
        if (!chunk.data.empty()) {
            chunk.data.back() ^= 1;
        }
    };
    const auto fetched = fetch(member);
    ASSERT_FALSE(fetched);
    EXPECT_EQ(fetched.error(), "a chunk of the state was corrupted in transit");
}

TEST_F(StateTransferTest, fails_when_a_file_is_shorter_than_announced) {
    ToServer member(*server);
    member.change = [](StateChunk& chunk) {
        chunk.data.clear();
        chunk.crc32c = 0;
    };
    const auto fetched = fetch(member);
    ASSERT_FALSE(fetched);
    EXPECT_NE(fetched.error().find("shorter than the sending member announced"), std::string::npos);
}

TEST_F(StateTransferTest, stops_between_two_chunks) {
    ToServer member(*server);
    const std::atomic<bool> stopping = true;
    const auto fetched = fetch(member, &stopping);
    ASSERT_FALSE(fetched);
    EXPECT_EQ(fetched.error(), "stopped");
    EXPECT_EQ(member.chunks, 0u);
}

TEST_F(StateTransferTest, shares_a_recent_checkpoint_and_replaces_an_old_one) {
    ToServer member(*server);
    const auto offer = [&] {
        const auto response = member.ask(encode_request(OpenState{}), 0);
        return *decode_state_offer(*response);
    };
    const StateOffer first = offer();
    EXPECT_EQ(first.applied_index, 7u);
    EXPECT_EQ(offer().handle, first.handle);
    clock.pass_ms(20'001);
    const StateOffer second = offer();
    EXPECT_NE(second.handle, first.handle);
    const auto chunk = decode_state_chunk(
        *member.ask(encode_request(ReadState{.handle = first.handle, .length = 1}), 0));
    EXPECT_FALSE(chunk->ok) << "one copy at a time";
}

TEST_F(StateTransferTest, serves_nothing_outside_the_checkpoint) {
    ToServer member(*server);
    const StateOffer offer = *decode_state_offer(*member.ask(encode_request(OpenState{}), 0));
    const auto read = [&](const ReadState& request) {
        return *decode_state_chunk(*member.ask(encode_request(request), 0));
    };
    EXPECT_FALSE(read({.handle = offer.handle + 1, .length = 1}).ok);
    EXPECT_FALSE(read({.handle = offer.handle, .file = offer.files.size(), .length = 1}).ok);
    EXPECT_FALSE(read({.handle = offer.handle, .file = UINT64_MAX, .length = 1}).ok);
    EXPECT_TRUE(read({.handle = offer.handle, .offset = UINT64_MAX / 2, .length = 1}).data.empty());
    uint64_t largest = 0;
    for (size_t i = 0; i < offer.files.size(); ++i) {
        largest = offer.files[i].size > offer.files[largest].size ? i : largest;
    }
    EXPECT_EQ(read({.handle = offer.handle, .file = largest, .length = UINT64_MAX}).data.size(),
              std::min<uint64_t>(offer.files[largest].size, CHUNK_BYTES_MAX));
}

TEST_F(StateTransferTest, deletes_an_idle_checkpoint) {
    ToServer member(*server);
    ASSERT_TRUE(member.ask(encode_request(OpenState{}), 0));
    ASSERT_FALSE(fs::is_empty(path("outgoing")));
    clock.pass_ms(1'001);
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (!fs::is_empty(path("outgoing")) && std::chrono::steady_clock::now() < until) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    EXPECT_TRUE(fs::is_empty(path("outgoing")));
}

TEST_F(StateTransferTest, adopts_only_a_finished_state) {
    ToServer member(*server);
    ASSERT_TRUE(fetch(member));
    fs::create_directories(path("ours"));
    std::ofstream(path("ours") + "/mark") << "ours";
    const auto adopt = [&] { return adopt_state(path("incoming"), path("ours"), path("former")); };
    ASSERT_TRUE(adopt());
    EXPECT_TRUE(fs::exists(path("ours") + "/mark")) << "not proven, not taken";
    ASSERT_TRUE(finish_state(path("incoming")));
    ASSERT_TRUE(adopt());
    EXPECT_FALSE(fs::exists(path("ours") + "/mark"));
    EXPECT_TRUE(fs::exists(path("former") + "/mark")) << "its blocks are of use";
    EXPECT_FALSE(fs::exists(path("incoming")));
    const auto opened =
        chain::Chain::open({.path = path("ours"), .genesis = genesis(1), .create = false});
    ASSERT_TRUE(opened) << opened.error().detail;
    EXPECT_EQ((*opened)->head()->hash, chain->head()->hash);
    // The same call must work after an interruption that left no chain, and again after it has
    // finished.
    ASSERT_TRUE(adopt());
    EXPECT_TRUE(fs::exists(path("ours") + "/CURRENT"));
}

}  // namespace
}  // namespace otento::sync
