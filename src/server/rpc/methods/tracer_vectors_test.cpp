// Compares the tracers with geth's recorded traces (the archives tracers and tracers-chain): single
// transactions from public networks, and a chain with debug_traceBlockByNumber responses. Every
// file is checked.
#include <common/base/hex.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/tracing/replay.hpp>
#include <ledger/tracing/tracers.hpp>
#include <server/rpc/testing/archive.hpp>
#include <server/rpc/testing/fixture.hpp>
#include <server/rpc/testing/json_difference.hpp>

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

namespace otento::rpc {
namespace {

using jsonrpc::Document;
using jsonrpc::Value;
using testing::compact;

Document read_json(const std::filesystem::path& path) {
    std::ifstream in(path, std::ios::binary);
    auto document = jsonrpc::parse({std::istreambuf_iterator<char>(in), {}});
    EXPECT_TRUE(document) << path;
    return *std::move(document);
}

/// Counts the files whose traces match, and reports a test failure for each one that does not.
class Judge {
  public:
    explicit Judge(std::string set) : set_(std::move(set)) {}
    ~Judge() {
        std::printf("%s: %zu passed, %zu failed\n", set_.c_str(), passed_, failed_);
        EXPECT_GT(passed_, 0u);
    }
    Judge(const Judge&) = delete;
    Judge& operator=(const Judge&) = delete;

    void take(const std::string& name, const std::string& difference) {
        ++(difference.empty() ? passed_ : failed_);
        EXPECT_EQ(difference, "") << name;
    }

  private:
    const std::string set_;
    size_t passed_ = 0;
    size_t failed_ = 0;
};

// --- Single transactions

/// Parses the member `key` in the number format of geth's test files. Returns 0 if it is missing.
uint256 number(Value object, std::string_view key) {
    const auto value = object.find(key);
    return value ? uint256::parse(value->text()).value_or(uint256{}) : uint256{};
}

/// Returns the chain rules and accounts of a test file. Its other fields describe the parent of the
/// transaction's block.
types::Genesis genesis_of(Value document) {
    // Some test networks have neither London nor the merge, and would be mistaken for GoQuorum
    // chains.
    std::string config = compact(*document.find("config"));
    config.replace(0, 1, R"({"terminalTotalDifficulty":"1000000000000000000000000",)");
    const auto genesis =
        config::parse_genesis(R"({"gasLimit":"1","difficulty":"1","config":)" + config +
                              R"(,"alloc":)" + compact(*document.find("alloc")) + "}");
    EXPECT_TRUE(genesis) << genesis.error().message;
    return genesis ? *genesis : types::Genesis{};
}

types::Header header_of(Value context, Value parent, const types::ChainConfig& config) {
    types::Header out;
    out.number = number(context, "number").low64();
    out.timestamp = number(context, "timestamp").low64();
    out.gas_limit = number(context, "gasLimit").low64();
    out.difficulty = number(context, "difficulty");
    out.coinbase = *fixed_from_hex<20>(context.find("miner")->text());
    if (context.find("baseFeePerGas")) {
        out.base_fee_per_gas = number(context, "baseFeePerGas");
    }
    if (parent.find("excessBlobGas")) {
        const auto rules = execution::rules_at(config, out.number, out.timestamp);
        out.excess_blob_gas = execution::next_excess_blob_gas(
            number(parent, "excessBlobGas").low64(), number(parent, "blobGasUsed").low64(),
            out.base_fee_per_gas.value_or(uint256{}), rules);
    }
    return out;
}

/// The differences that geth's own tests tolerate. They treat a missing field as zero, and ignore
/// the transaction's position, which the files record only partly.
const testing::Leniency AS_GETH = {
    .may_be_missing =
        [](std::string_view, Value value) {
            return (value.is_object() && value.size() == 0) ||
                   (value.is_string() &&
                    value.text().find_first_not_of("0x") == std::string_view::npos);
        },
    .ignored = {"blockHash", "blockNumber", "transactionHash", "transactionPosition"},
};

std::string trace(const std::string& tracer, Value test) {
    const types::Genesis genesis = genesis_of(*test.find("genesis"));
    state::MemoryState state;
    for (const auto& [address, account] : genesis.alloc) {
        state.put(address, account.nonce, account.balance, account.code, account.storage);
    }
    types::Block block;
    block.header = header_of(*test.find("context"), *test.find("genesis"), genesis.config);
    const auto tx = types::decode_transaction(*from_hex(test.find("input")->text()));
    if (!tx) {
        return "the transaction does not decode";
    }
    block.transactions.push_back(*tx);
    const auto rules =
        execution::rules_at(genesis.config, block.header.number, block.header.timestamp);
    const auto sender = execution::recover_sender(*tx, rules);
    if (!sender) {
        return "the transaction has no sender";
    }
    const Hash hash = types::transaction_hash(*tx);
    const SystemClock clock;
    tracing::Guard guard(clock, {.timeout_ns = UINT64_MAX});
    tracing::Replay replay(
        state, rules,
        {.block = block, .hash = {}, .senders = {&*sender, 1}, .tx_hashes = {&hash, 1}}, nullptr,
        guard);
    const auto factory = tracing::find_tracer(tracer, test.find("tracerConfig"));
    if (!factory) {
        return factory.error();
    }
    jsonrpc::Writer out;
    if (const auto done = replay.trace(*factory, out); !done) {
        return std::string(execution::to_string(done.error().rejection));
    }
    return out.take();
}

TEST(TracerVectors, single_transactions_are_traced_as_by_geth) {
    const testing::Archive archive("tracers");
    if (!archive.present()) {
        GTEST_SKIP() << "vectors/ethereum/tracers.tar.zst is absent";
    }
    const std::pair<const char*, const char*> kinds[] = {
        {"call_tracer", "callTracer"},
        {"call_tracer_withLog", "callTracer"},
        {"call_tracer_flat", "flatCallTracer"},
        {"prestate_tracer", "prestateTracer"},
        {"prestate_tracer_with_diff_mode", "prestateTracer"},
    };
    for (const auto& [folder, tracer] : kinds) {
        Judge judge(folder);
        for (const auto& path : archive.files(folder, ".json")) {
            const Document test = read_json(path);
            const std::string ours = trace(tracer, test.root());
            const auto answer = jsonrpc::parse(ours);
            judge.take(
                path.filename().string(),
                answer ? testing::difference(answer->root(), *test.root().find("result"), AS_GETH)
                       : ours);
        }
    }
}

// --- A chain

TEST(TracerVectors, blocks_are_traced_as_by_geth) {
    const testing::Archive archive("tracers-chain");
    if (!archive.present()) {
        GTEST_SKIP() << "vectors/ethereum/tracers-chain.tar.zst is absent";
    }
    const auto data = archive.root() / "chain-data";
    std::shared_ptr<testing::FakeChain> chain;
    ASSERT_NO_FATAL_FAILURE(
        testing::import_chain(data / "genesis.json", data / "blocks.bin", chain));
    testing::FakeBackend backend(chain);
    const testing::FakeClock clock;
    Confirmations confirmations(clock, 0);
    Interests interests(backend, clock, confirmations, [] {});
    Dispatcher dispatcher(backend, clock, interests, Options{.modules = {"debug"}});
    Judge judge("tracers-chain");
    for (const auto& path : archive.files("specs", ".json")) {
        const Document test = read_json(path);
        std::string answer;
        dispatcher.handle(compact(*test.root().find("request")),
                          [&](std::string text) { answer = std::move(text); });
        const auto ours = jsonrpc::parse(answer);
        ASSERT_TRUE(ours);
        judge.take(path.filename().string(),
                   testing::difference(ours->root(), *test.root().find("response"), {}));
    }
}

}  // namespace
}  // namespace otento::rpc
