// Tests eth_simulateV1 and eth_getProof on an Otento chain. round_trip_test.cpp compares the
// responses for the standard's test chains.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/state/record.hpp>
#include <ledger/trie/proof.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

using namespace literals;
using testing::member;
using testing::quoted;

class SimulateTest : public testing::RpcTest {
  protected:
    std::string simulate(const std::string& blocks, const std::string& more = "") {
        return call("eth_simulateV1", "[{\"blockStateCalls\":[" + blocks + "]" + more + "}]");
    }
    /// Returns element `index` of a JSON array.
    static std::string element(const std::string& json, size_t index) {
        const auto document = jsonrpc::parse(json);
        EXPECT_TRUE(document && document->root().is_array()) << json;
        size_t at = 0;
        for (const jsonrpc::Value value : document->root()) {
            if (at++ == index) {
                return testing::compact(value);
            }
        }
        return "absent";
    }
    static std::string transfer_to(const Address& to, const std::string& value) {
        return "{\"from\":" + quoted(testing::RICH) + ",\"to\":" + quoted(to) + ",\"value\":\"" +
               value + "\"}";
    }

    const Address OTHER = "0x00000000000000000000000000000000000000bb"_address;
};

TEST_F(SimulateTest, blocks_follow_on_the_head_and_on_each_other) {
    chain().mine({});
    const std::string blocks = simulate("{},{\"blockOverrides\":{\"number\":\"0x4\"}}");
    const std::string first = element(blocks, 0);
    EXPECT_EQ(member(first, "number"), "\"0x2\"");
    EXPECT_EQ(member(first, "parentHash"), quoted(chain().head()->hash));
    EXPECT_EQ(member(first, "stateRoot"), quoted(chain().head()->block->header.state_root));
    EXPECT_EQ(member(first, "timestamp"), "\"0x3f5\"") << "12 s after the head's 1001";
    EXPECT_EQ(member(element(blocks, 1), "number"), "\"0x3\"") << "gaps are filled";
    EXPECT_EQ(member(element(blocks, 1), "parentHash"), member(first, "hash"));
    EXPECT_EQ(member(element(blocks, 2), "number"), "\"0x4\"");
    EXPECT_EQ(element(blocks, 3), "absent");
}

TEST_F(SimulateTest, blocks_use_this_nodes_time_unit) {
    backend.nanos = 5;
    const std::string first = element(simulate("{}"), 0);
    EXPECT_EQ(member(first, "timestampNanos"), "\"0x5\"");
}

TEST_F(SimulateTest, a_simulated_transfer_gives_the_state_of_a_real_one) {
    const std::string simulated =
        element(simulate("{\"calls\":[" + transfer_to(OTHER, "0x5") + "]}"), 0);
    types::Transaction tx = testing::transfer(0, OTHER);
    tx.value = 5;
    types::sign(tx, testing::SECRET_KEY);
    chain().mine({tx});
    EXPECT_EQ(member(simulated, "stateRoot"), quoted(chain().head()->block->header.state_root));
    EXPECT_EQ(member(simulated, "receiptsRoot").size(), 68U);
    EXPECT_EQ(call("eth_getBalance", "[" + quoted(OTHER) + ",\"0x0\"]"), "\"0x0\"");
}

TEST_F(SimulateTest, later_blocks_see_what_earlier_ones_did) {
    const std::string back =
        "{\"from\":" + quoted(OTHER) + ",\"to\":" + quoted(testing::RICH) + ",\"value\":\"0x5\"}";
    const std::string blocks =
        simulate("{\"calls\":[" + transfer_to(OTHER, "0x5") + "]},{\"calls\":[" + back + "]}");
    EXPECT_EQ(member(element(member(element(blocks, 1), "calls"), 0), "status"), "\"0x1\"");
    EXPECT_EQ(simulate("{\"calls\":[" + back + "]}").substr(0, 13), "error -38014 ");
}

TEST_F(SimulateTest, transfers_are_logged_if_asked_for) {
    const std::string block = "{\"calls\":[" + transfer_to(OTHER, "0x5") + "," +
                              transfer_to(testing::REVERTER, "0x5") + "," +
                              transfer_to(OTHER, "0x6") + "]}";
    const std::string calls =
        member(element(simulate(block, ",\"traceTransfers\":true"), 0), "calls");
    const std::string log = element(member(element(calls, 0), "logs"), 0);
    EXPECT_EQ(member(log, "address"), "\"0xeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee\"");
    EXPECT_EQ(member(log, "data"), quoted(uint256{5}.to_be()));
    EXPECT_EQ(member(element(calls, 1), "logs"), "[]") << "a revert takes its transfer back";
    EXPECT_EQ(member(element(member(element(calls, 2), "logs"), 0), "logIndex"), "\"0x1\"");
    EXPECT_EQ(member(element(member(element(simulate(block), 0), "calls"), 0), "logs"), "[]");
}

TEST_F(SimulateTest, failed_calls_are_results_with_an_error) {
    const auto error_of = [&](const Address& to) {
        const std::string block =
            "{\"calls\":[{\"to\":" + quoted(to) + ",\"input\":\"0x12\",\"gas\":\"0xffff\"}]}";
        const std::string result = element(member(element(simulate(block), 0), "calls"), 0);
        EXPECT_EQ(member(result, "status"), "\"0x0\"");
        EXPECT_EQ(member(result, "returnData"), "\"0x\"");
        return member(result, "error");
    };
    EXPECT_EQ(error_of(testing::REVERTER),
              R"({"code":3,"message":"execution reverted","data":"0x12"})");
    EXPECT_EQ(error_of(testing::INVALID_CODE),
              R"({"code":-32015,"message":"invalid opcode: INVALID"})");
}

TEST_F(SimulateTest, invalid_calls_end_it_with_the_standards_codes) {
    const auto code_of = [&](const std::string& fields, const std::string& more) {
        const std::string answer = simulate(
            "{\"blockOverrides\":{\"baseFeePerGas\":\"0x5\"},"
            "\"calls\":[{\"from\":" +
                quoted(testing::RICH) + fields + "}]}",
            more);
        return answer.substr(0, answer.find(' ', 6));
    };
    const std::string strict = ",\"validation\":true";
    const std::string to = ",\"to\":" + quoted(OTHER);
    const std::string paid = to + ",\"maxFeePerGas\":\"0x5\",\"gas\":\"0x5208\"";
    EXPECT_EQ(code_of(paid + ",\"nonce\":\"0x1\"", strict), "error -38011");
    EXPECT_EQ(code_of(to, strict), "error -38012");
    EXPECT_EQ(code_of(to + ",\"maxFeePerGas\":\"0x4\"", ""), "error -38012");
    EXPECT_EQ(code_of(to + ",\"gas\":\"0x5207\"", ""), "error -38013");
    EXPECT_EQ(code_of(to + ",\"gas\":\"0x7fffffffffff\"", ""), "error -38015");
    EXPECT_EQ(code_of(",\"input\":\"0x" + std::string(2 * 49153, '0') + "\"", ""), "error -38025");
    EXPECT_EQ(code_of(paid, strict).substr(0, 5), "[{\"nu") << "a valid one";
    testing::RpcTest::chain().mine({testing::transfer(0, OTHER)});
    EXPECT_EQ(code_of(paid + ",\"nonce\":\"0x0\"", strict), "error -38010");
}

TEST_F(SimulateTest, blocks_ascend_and_are_bounded) {
    EXPECT_EQ(simulate(""), "error -32602 empty input");
    EXPECT_EQ(simulate(R"({"blockOverrides":{"number":"0x0"}})"),
              "error -38020 block numbers must be in order: 0 <= 0");
    EXPECT_EQ(simulate(R"({"blockOverrides":{"time":"0x3e8"}})"),
              "error -38021 block timestamps must be in order: 1000 <= 1000");
    EXPECT_EQ(simulate(R"({"blockOverrides":{"number":"0x101"}})"), "error -38026 too many blocks");
    restart({.simulated_blocks_max = 2, .simulated_block_calls_max = 2, .simulated_calls_max = 3});
    EXPECT_EQ(simulate("{},{},{}"), "error -38026 too many blocks");
    EXPECT_EQ(simulate(R"({"calls":[{},{},{}]})"), "error -38026 too many calls in block: 3 > 2");
    EXPECT_EQ(simulate(R"({"calls":[{},{}]},{"calls":[{},{}]})"),
              "error -38026 too many calls: 4 > 3");
}

TEST_F(SimulateTest, precompiles_can_be_moved_and_covered) {
    const auto result_of = [&](const std::string& overrides, const std::string& to) {
        return member(element(member(element(simulate("{\"stateOverrides\":{" + overrides +
                                                      "},\"calls\":[{\"to\":\"" + to +
                                                      "\",\"input\":\"0x12\"}]}"),
                                             0),
                                     "calls"),
                              0),
                      "returnData");
    };
    const std::string identity = "0x0000000000000000000000000000000000000004";
    const std::string sha256 = "0x0000000000000000000000000000000000000002";
    const std::string place = "0x0000000000000000000000000000000000123456";
    const std::string moved =
        "\"" + identity + "\":{\"movePrecompileToAddress\":\"" + place + "\"}";
    EXPECT_EQ(result_of(moved, place), "\"0x12\"");
    EXPECT_EQ(result_of(moved, identity), "\"0x\"");
    EXPECT_EQ(result_of("\"" + identity + "\":{\"balance\":\"0x1\"}", identity), "\"0x\"");

    const auto refusal_of = [&](const std::string& overrides) {
        const std::string answer = simulate("{\"stateOverrides\":{" + overrides + "}}");
        return answer.substr(0, answer.find(' ', 6));
    };
    const auto move = [](const std::string& from, const std::string& to) {
        return "\"" + from + "\":{\"movePrecompileToAddress\":\"" + to + "\"}";
    };
    EXPECT_EQ(refusal_of(move(place, identity)), "error -32000") << "not a precompile";
    EXPECT_EQ(refusal_of(move(identity, identity)), "error -38022");
    EXPECT_EQ(refusal_of(move(identity, place) + "," + move(sha256, place)), "error -38023");
    EXPECT_EQ(refusal_of(move(identity, place) + ",\"" + place + "\":{}"), "error -32000");
}

TEST_F(SimulateTest, eth_call_knows_moved_precompiles_too) {
    const std::string call_place =
        R"([{"to":"0x0000000000000000000000000000000000123456","input":"0x12"},"latest",)"
        R"({"0x0000000000000000000000000000000000000004":)"
        R"({"movePrecompileToAddress":"0x0000000000000000000000000000000000123456"}}])";
    EXPECT_EQ(call("eth_call", call_place), "\"0x12\"");
}

TEST_F(SimulateTest, full_transactions_have_their_sender) {
    const std::string blocks = simulate("{\"calls\":[" + transfer_to(OTHER, "0x5") + "]}",
                                        ",\"returnFullTransactions\":true");
    const std::string tx = element(member(element(blocks, 0), "transactions"), 0);
    EXPECT_EQ(member(tx, "from"), quoted(testing::RICH));
    EXPECT_EQ(member(tx, "type"), "\"0x2\"");
    EXPECT_EQ(member(tx, "v"), "\"0x0\"");
    EXPECT_EQ(member(tx, "gas"), "\"0x1c9c380\"") << "what the block holds";
}

class ProofTest : public testing::RpcTest {};

TEST_F(ProofTest, lead_from_the_headers_root_to_account_and_slot) {
    const std::string text =
        call("eth_getProof", "[" + quoted(testing::READER) + ",[\"0x0\",\"0x01\"," +
                                 quoted(Hash{}) + "],\"latest\"]");
    const auto document = jsonrpc::parse(text);
    ASSERT_TRUE(document) << text;
    const auto nodes_of = [](jsonrpc::Value list) {
        std::vector<Bytes> out;
        for (const jsonrpc::Value node : list) {
            out.push_back(*from_hex(node.text()));
        }
        return out;
    };
    const Hash root = chain().head()->block->header.state_root;
    const auto leaf = trie::verify_proof(root, crypto::keccak256(testing::READER),
                                         nodes_of(*document->root().find("accountProof")));
    ASSERT_TRUE(leaf && *leaf);
    const auto account = types::decode_account(**leaf);
    ASSERT_TRUE(account);
    EXPECT_EQ(member(text, "storageHash"), quoted(account->storage_root));
    EXPECT_EQ(member(text, "codeHash"), quoted(account->code_hash));

    const auto slots = *document->root().find("storageProof");
    std::vector<std::string> keys;
    for (const jsonrpc::Value slot : slots) {
        keys.emplace_back(slot.find("key")->text());
    }
    EXPECT_EQ(keys, (std::vector<std::string>{"0x0", "0x1", to_hex0x(Hash{})}));
    const jsonrpc::Value first = *slots.begin();
    EXPECT_EQ(first.find("value")->text(), "0x2a");
    const auto value = trie::verify_proof(account->storage_root, crypto::keccak256(Hash{}),
                                          nodes_of(*first.find("proof")));
    ASSERT_TRUE(value && *value);
    EXPECT_EQ(**value, Bytes{0x2a});
}

TEST_F(ProofTest, of_absent_accounts_show_that_they_are_absent) {
    const std::string text =
        call("eth_getProof", R"(["0x00000000000000000000000000000000000000cc",["0x0"],"latest"])");
    EXPECT_EQ(member(text, "balance"), "\"0x0\"");
    EXPECT_EQ(member(text, "codeHash"), quoted(Hash{}));
    EXPECT_NE(member(text, "accountProof"), "[]");
    EXPECT_EQ(member(text, "storageProof"), R"([{"key":"0x0","value":"0x0","proof":[]}])");
}

TEST_F(ProofTest, errors_give_the_reason) {
    const std::string reader = quoted(testing::READER);
    EXPECT_EQ(call("eth_getProof", "[" + reader + "]"),
              "error -32602 missing value for required argument 1");
    EXPECT_EQ(call("eth_getProof", "[" + reader + ",[],\"0x9\"]"), "error -32000 header not found");
    EXPECT_EQ(call("eth_getProof", "[" + reader + ",[\"0xzz\"]]").substr(0, 13), "error -32602 ");
    restart({.proof_slots_max = 1});
    EXPECT_EQ(call("eth_getProof", "[" + reader + ",[\"0x0\",\"0x1\"]]"),
              "error -32602 too many slots (max 1)");
}

// geth numbers the logs of a block across its calls, and reuses the numbers of reverted logs.
TEST_F(SimulateTest, log_indices_count_through_each_block) {
    const std::string log = "{\"to\":" + quoted(testing::LOGGER) + "}";
    const std::string log_and_revert = R"({"input":"0x60006000a060006000fd"})";
    const std::string blocks = simulate("{\"calls\":[" + log + "," + log_and_revert + "," +
                                            transfer_to(testing::LOGGER, "0x1") + "," + log +
                                            "]},{\"calls\":[" + log + "]}",
                                        ",\"traceTransfers\":true");
    const auto index_of = [&](size_t block, size_t call_index, size_t log_index) {
        const std::string result = element(member(element(blocks, block), "calls"), call_index);
        return member(element(member(result, "logs"), log_index), "logIndex");
    };
    EXPECT_EQ(index_of(0, 0, 0), "\"0x0\"");
    EXPECT_EQ(index_of(0, 2, 0), "\"0x1\"");
    EXPECT_EQ(index_of(0, 2, 1), "\"0x2\"");
    EXPECT_EQ(index_of(0, 3, 0), "\"0x3\"");
    EXPECT_EQ(index_of(1, 0, 0), "\"0x0\"");
}

}  // namespace
}  // namespace otento::rpc
