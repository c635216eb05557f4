// Fuzzes the evidence of proof files. A fuzzer cannot find inputs whose hashes match, so the input
// also serves as a trie node and as a leaf's value, under roots that are computed from it.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <tools/proof/evidence.hpp>
#include <tools/proof/trie_walk.hpp>

#include <fmt/core.h>

namespace {

using namespace otento;

Bytes only_leaf(BytesView key, BytesView value) {
    Bytes path{0x20};
    append(path, key);
    return rlp::Writer().begin_list().string(path).string(value).end_list().take();
}

/// Parses `value` as a transaction, as the receipt of a valid transaction, and as an account.
void derive_from_value(BytesView value) {
    const Bytes key{0x80};
    const Address address;
    const Bytes leaf = only_leaf(key, value);
    const Bytes account = only_leaf(crypto::keccak256(address), value);
    for (const Bytes& tx : {leaf, only_leaf(key, types::encode_transaction({}))}) {
        types::Header header;
        header.transactions_root = crypto::keccak256(tx);
        header.receipts_root = crypto::keccak256(leaf);
        header.state_root = crypto::keccak256(account);
        const std::string start =
            fmt::format(R"({{"version":1,"header":"{}")", to_hex0x(types::encode_header(header)));
        static_cast<void>(proof::derive_facts(fmt::format(
            R"({},"transaction":{{"index":0,"transactionProof":["{}"],"receiptProof":["{}"]}}}})",
            start, to_hex0x(tx), to_hex0x(leaf))));
        static_cast<void>(proof::derive_facts(
            fmt::format(R"({},"account":{{"address":"{}","accountProof":["{}"]}}}})", start,
                        to_hex0x(address), to_hex0x(account))));
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    const BytesView input(data, size);
    static_cast<void>(proof::derive_facts(as_text(input)));
    const Bytes nodes[] = {to_bytes(input)};
    static_cast<void>(proof::walk_trie(crypto::keccak256(input), Bytes{0x12, 0x34}, nodes));
    derive_from_value(input);
    return 0;
}
