#include <ledger/attestor/evidence.hpp>

#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>
#include <common/jsonrpc/writer.hpp>
#include <ledger/trie/ordered_proof.hpp>

#include <fmt/core.h>

namespace otento::attestor {
namespace {

constexpr uint64_t EVIDENCE_VERSION = 1;

jsonrpc::Writer begin_evidence(const types::Header& header) {
    jsonrpc::Writer out;
    out.begin_object().key("version").number(EVIDENCE_VERSION);
    out.member("header", types::encode_header(header));
    return out;
}

void write_trie_nodes(jsonrpc::Writer& out, std::string_view name,
                      const std::vector<Bytes>& nodes) {
    out.key(name).begin_array();
    for (const Bytes& node : nodes) {
        out.data(node);
    }
    out.end_array();
}

/// Returns the storage key of `holder` in the Solidity mapping at `mapping_slot`.
Hash mapping_key(const Address& holder, uint64_t mapping_slot) {
    FixedBytes<2 * Hash::SIZE> input;
    std::ranges::copy(holder, input.data() + Hash::SIZE - Address::SIZE);
    store_be(input.data() + input.size() - sizeof mapping_slot, mapping_slot);
    return crypto::keccak256(input);
}

}  // namespace

Result<Evidence, Failure> transaction_evidence(const chain::ChainView& view,
                                               chain::TxLocation location) {
    const auto damaged = [&] {
        return Err(chain::unreadable(fmt::format("block {}", location.number)));
    };
    TRY(const auto executed, view.block(location.number));
    if (!executed || location.index >= executed->receipts.size() ||
        location.index >= executed->block->transactions.size()) {
        return damaged();
    }
    const types::Header& header = executed->block->header;
    const rlp::Encodings transactions(executed->block->transactions,
                                      [](rlp::Writer& out, const types::Transaction& tx) {
                                          out.raw(types::encode_transaction(tx));
                                      });
    const rlp::Encodings receipts(executed->receipts, types::append_receipt);
    const auto transaction_proof = trie::prove_item(transactions.views(), location.index);
    const auto receipt_proof = trie::prove_item(receipts.views(), location.index);
    if (crypto::keccak256(transaction_proof.front()) != header.transactions_root ||
        crypto::keccak256(receipt_proof.front()) != header.receipts_root) {
        return damaged();
    }
    jsonrpc::Writer out = begin_evidence(header);
    out.key("transaction").begin_object().key("index").number(uint64_t{location.index});
    write_trie_nodes(out, "transactionProof", transaction_proof);
    write_trie_nodes(out, "receiptProof", receipt_proof);
    out.end_object().end_object();
    return Evidence{location.number, executed->hash, out.take()};
}

Result<Evidence, Failure> balance_evidence(const chain::ChainView& view, uint64_t number,
                                           const Address& holder,
                                           const std::optional<TokenBalances>& token) {
    TRY(const auto header, view.header(number));
    if (!header) {
        return reject(Problem::beyond_head,
                      fmt::format("block {} is beyond this node's chain, which ends at block {}",
                                  number, view.head_number()));
    }
    const Address& address = token ? token->contract : holder;
    std::vector<Hash> slots;
    if (token) {
        slots.push_back(mapping_key(holder, token->mapping_slot));
    }
    TRY(const auto proof, view.prove(number, address, slots));
    if (!proof) {
        return Err(chain::ReadFault{
            .kind = chain::ReadFault::too_old,
            .text = fmt::format("this node no longer has the state of block {}", number)});
    }
    jsonrpc::Writer out = begin_evidence(*header);
    out.key("account").begin_object().member("address", address);
    write_trie_nodes(out, "accountProof", proof->nodes);
    if (token) {
        out.key("token").begin_object().member("holder", holder);
        out.key("mappingSlot").number(token->mapping_slot);
        write_trie_nodes(out, "storageProof", proof->slots.front().nodes);
        out.end_object();
    }
    out.end_object().end_object();
    return Evidence{number, types::header_hash(*header), out.take()};
}

}  // namespace otento::attestor
