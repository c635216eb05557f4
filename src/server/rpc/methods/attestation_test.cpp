#include <common/base/hex.hpp>
#include <common/tlog/testing/signers.hpp>
#include <ledger/attestor/attestor.hpp>
#include <server/rpc/testing/fixture.hpp>

namespace otento::rpc::testing {
namespace {

class AttestationTest : public RpcTest {
  protected:
    AttestationTest() {
        Options options;
        options.modules = {"otento"};
        restart(std::move(options));
        backend.member_attestor = &node;
        chain().mine({transfer(0, LOGGER)});
        chain().mine({transfer(1, LOGGER)});
    }

    void publish(uint64_t size) {
        const tlog::TreeHead tree{size, node.tree().root(chain(), size).value()};
        Writer params;
        params.begin_array().string(keys.note(tree, {keys.log()})).end_array();
        EXPECT_EQ(member(call("otento_publishCheckpoint", params.view()), "size"),
                  '"' + to_quantity(size) + '"');
    }
    std::string prove(const std::string& fields) {
        return call("otento_proof", "[{" + fields + "}]");
    }
    std::string code_of_proof(const std::string& fields) {
        static_cast<void>(prove(fields));
        return last_error_code;
    }
    std::string transaction_in(uint64_t number) {
        return R"("transaction":)" + quoted(chain().block(number).value()->tx_hashes[0]);
    }

    const tlog::Origin origin{"ledger.example", Hash{}, 0};
    const tlog::testing::Signers keys{tlog::format_origin(origin)};
    const std::string account = R"("account":)" + quoted(RICH);
    attestor::Attestor node{{origin, Hash{}, 1, "", [] { return std::string(); }}, clock};
};

TEST_F(AttestationTest, a_proof_waits_for_a_checkpoint_that_includes_its_block) {
    EXPECT_EQ(code_of_proof(transaction_in(2)), "ATTESTATION_NOT_SET_UP");
    EXPECT_EQ(member(prove(transaction_in(2) + R"(,"evidenceOnly":true)"), "proof"), "null");
    publish(2);
    EXPECT_EQ(code_of_proof(transaction_in(2)), "NOT_ATTESTED_YET");
    EXPECT_EQ(code_of_proof(account + R"(,"block":2)"), "NOT_ATTESTED_YET");
    EXPECT_EQ(code_of_proof(R"("transaction":)" + quoted(Hash{})), "TRANSACTION_NOT_FOUND");
    EXPECT_EQ(member(prove(account), "blockNumber"), R"("0x1")");
    EXPECT_EQ(member(prove(account + R"(,"evidenceOnly":true)"), "blockNumber"), R"("0x2")");
    publish(3);
    EXPECT_TRUE(member(prove(transaction_in(2)), "proof").starts_with("\"c2sp.org/tlog-proof@v1"));
}

TEST_F(AttestationTest, invalid_requests_are_rejected) {
    publish(3);
    const std::string token = account + R"(,"token":)" + quoted(READER);
    for (const std::string& fields :
         {std::string(), account + "," + transaction_in(1), transaction_in(1) + R"(,"block":1)",
          token, account + R"(,"mappingSlot":0)", token + R"(,"mappingSlot":9007199254740992)",
          token + R"(,"mappingSlot":-1)", account + R"(,"blockNumber":1)"}) {
        EXPECT_TRUE(prove(fields).starts_with("error -32602 ")) << fields;
    }
    EXPECT_TRUE(call("otento_proof", "[[1]]").starts_with("error -32602 "));
    EXPECT_TRUE(call("otento_checkpoint", "[0]").starts_with("error -32602 "));
    EXPECT_TRUE(call("otento_inclusion", "[3,3]").starts_with("error -32602 "));
    EXPECT_TRUE(call("otento_consistency", "[3,2]").starts_with("error -32602 "));
    EXPECT_TRUE(call("otento_publishCheckpoint", R"(["text"])").starts_with("error -32602 "));
}

TEST_F(AttestationTest, unavailable_data_gives_error_4444) {
    publish(3);
    const std::string transaction = transaction_in(1);
    chain().prune_state(1);
    EXPECT_EQ(code_of_proof(account + R"(,"block":1)"), "HISTORY_TOO_OLD");
    chain().lack_blocks_below(2);
    EXPECT_TRUE(call("otento_checkpoint").starts_with("error 4444 "));
    EXPECT_EQ(last_error_code, "HISTORY_NOT_DOWNLOADED");
    chain().lack_blocks_below(0);
    chain().break_disk();
    EXPECT_TRUE(call("otento_checkpoint").starts_with("error 4444 "));
    EXPECT_TRUE(call("otento_inclusion", "[1,3]").starts_with("error 4444 "));
    EXPECT_TRUE(call("otento_consistency", "[1,3]").starts_with("error 4444 "));
    EXPECT_EQ(code_of_proof(transaction), "HISTORY_UNREADABLE");
}

}  // namespace
}  // namespace otento::rpc::testing
