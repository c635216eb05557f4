#include <ledger/attestor/evidence.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <common/jsonrpc/json.hpp>
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/trie/proof.hpp>

#include <gtest/gtest.h>

namespace otento::attestor {
namespace {

using namespace literals;

std::vector<Bytes> nodes_in(jsonrpc::Value object, std::string_view name) {
    std::vector<Bytes> nodes;
    const jsonrpc::Value array = object.find(name).value();
    for (const jsonrpc::Value node : array) {
        nodes.push_back(from_hex(node.text()).value());
    }
    return nodes;
}

/// Returns whether `nodes` is a hash chain from `root` whose last node ends in `value`.
bool leads_to(const Hash& root, const std::vector<Bytes>& nodes, BytesView value) {
    std::string_view parent = as_text(root);
    for (const Bytes& node : nodes) {
        if (!parent.contains(as_text(crypto::keccak256(node)))) {
            return false;
        }
        parent = as_text(node);
    }
    return parent.ends_with(as_text(value));
}

class EvidenceTest : public ::testing::Test {
  protected:
    void mine(std::deque<types::RecoveredPtr> transactions) {
        const uint64_t number = ledger->head_number() + 1;
        const auto block = chain::testing::build(*ledger, nullptr, std::move(transactions),
                                                 ledger->head()->block->header.timestamp + 1);
        ASSERT_TRUE(ledger->commit(block, number));
    }

    chain::testing::TempFolder folder;
    std::unique_ptr<chain::Chain> ledger =
        chain::testing::open_chain(folder.path("chain"), chain::testing::genesis());
    const chain::testing::Key sender = chain::testing::key(1);
};

TEST_F(EvidenceTest, links_each_transaction_and_receipt_to_the_header) {
    uint64_t nonce = 0;
    // From index 128 on, a key has two bytes.
    for (const uint32_t count : {1U, 2U, 17U, 131U}) {
        std::deque<types::RecoveredPtr> transactions;
        while (transactions.size() < count) {
            transactions.push_back(chain::testing::transfer(sender, nonce++, Address{}, 1));
        }
        mine(std::move(transactions));
        const auto head = ledger->head();
        const types::Header& header = head->block->header;
        ASSERT_EQ(head->receipts.size(), count);
        for (uint32_t index = 0; index < count; ++index) {
            const Evidence evidence =
                transaction_evidence(*ledger->view(), {header.number, index}).value();
            const auto document = jsonrpc::parse(evidence.json).value();
            EXPECT_EQ(crypto::keccak256(from_hex(document.root().find("header")->text()).value()),
                      evidence.block_hash);
            const jsonrpc::Value part = document.root().find("transaction").value();
            EXPECT_EQ(part.find("index")->raw(), std::to_string(index));
            EXPECT_TRUE(leads_to(header.transactions_root, nodes_in(part, "transactionProof"),
                                 types::encode_transaction(head->block->transactions[index])));
            EXPECT_TRUE(leads_to(header.receipts_root, nodes_in(part, "receiptProof"),
                                 types::encode_receipt(head->receipts[index])));
        }
        EXPECT_FALSE(transaction_evidence(*ledger->view(), {header.number, count}));
    }
}

TEST_F(EvidenceTest, proves_token_balances_and_absence_at_an_earlier_block) {
    // The constructor stores 42 for the caller in the mapping at slot 3.
    mine({chain::testing::creation(sender, 0, "0x336000526003602052602a604060002055"_hex)});
    const Address contract = ledger->head()->receipts[0].contract_address.value();
    const Hash state_root = ledger->head()->block->header.state_root;
    const Address stranger = chain::testing::key(77).address;
    mine({chain::testing::transfer(sender, 1, stranger, 5)});
    const auto view = ledger->view();

    const auto absent =
        jsonrpc::parse(balance_evidence(*view, 1, stranger, {}).value().json).value();
    EXPECT_FALSE(trie::verify_proof(state_root, crypto::keccak256(stranger),
                                    nodes_in(absent.root().find("account").value(), "accountProof"))
                     .value());

    const TokenBalances token{contract, 3};
    const auto held =
        jsonrpc::parse(balance_evidence(*view, 1, sender.address, token).value().json).value();
    const jsonrpc::Value account = held.root().find("account").value();
    EXPECT_EQ(account.find("address")->text(), to_hex0x(contract));
    const Bytes stored = trie::verify_proof(state_root, crypto::keccak256(contract),
                                            nodes_in(account, "accountProof"))
                             .value()
                             .value();
    const auto storage = nodes_in(account.find("token").value(), "storageProof");
    const Hash storage_root = crypto::keccak256(storage.at(0));
    EXPECT_TRUE(as_text(stored).contains(as_text(storage_root)));
    Bytes key = to_bytes(Hash::right_aligned(sender.address));
    append(key, Hash::right_aligned(Bytes{3}));
    EXPECT_EQ(trie::verify_proof(storage_root, crypto::keccak256(crypto::keccak256(key)), storage)
                  .value(),
              Bytes{42});

    EXPECT_EQ(std::get<Rejection>(balance_evidence(*view, 3, stranger, {}).error()).problem,
              Problem::beyond_head);
}

}  // namespace
}  // namespace otento::attestor
