#include <tools/proof/evidence.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>
#include <common/jsonrpc/json.hpp>
#include <ledger/types/account.hpp>
#include <tools/proof/trie_walk.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <charconv>

namespace otento::proof {
namespace {

using jsonrpc::Value;

constexpr jsonrpc::ParseLimits EVIDENCE_LIMITS{
    .depth_max = 8, .values_max = 1024, .bytes_max = EVIDENCE_BYTES_MAX};
/// A header's timestamp above this value counts nanoseconds, as in GoQuorum's Raft chains.
constexpr uint64_t TIMESTAMP_SECONDS_MAX = 1'000'000'000'000;

Err<std::string> bad_field(std::string_view name, std::string_view expected) {
    return Err(fmt::format("the field '{}' is missing or is not {}", name, expected));
}

std::optional<Bytes> hex_value(Value value) {
    return value.is_string() && value.text().starts_with("0x") ? from_hex(value.text())
                                                               : std::nullopt;
}

Result<Bytes, std::string> bytes_field(Value object, std::string_view name) {
    const auto field = object.find(name);
    auto bytes = field ? hex_value(*field) : std::nullopt;
    if (!bytes) {
        return bad_field(name, "hexadecimal data");
    }
    return *std::move(bytes);
}

Result<Address, std::string> address_field(Value object, std::string_view name) {
    const auto bytes = bytes_field(object, name);
    if (!bytes || bytes->size() != Address::SIZE) {
        return bad_field(name, "an address");
    }
    return Address::from(*bytes);
}

Result<uint64_t, std::string> number_field(Value object, std::string_view name) {
    const auto field = object.find(name);
    if (field && field->kind() == jsonrpc::Kind::number) {
        const std::string_view text = field->text();
        uint64_t out = 0;
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
        if (error == std::errc() && end == text.data() + text.size()) {
            return out;
        }
    }
    return bad_field(name, "a non-negative integer");
}

/// Returns the value that the trie nodes in the field `name` prove for `key` under `root`.
Result<std::optional<Bytes>, std::string> proven_value(Value object, std::string_view name,
                                                       const Hash& root, BytesView key) {
    const auto field = object.find(name);
    if (!field || !field->is_array()) {
        return bad_field(name, "a list of trie nodes");
    }
    std::vector<Bytes> nodes;
    for (const Value element : *field) {
        auto node = hex_value(element);
        if (!node) {
            return bad_field(name, "a list of trie nodes");
        }
        nodes.push_back(*std::move(node));
    }
    auto value = walk_trie(root, key, nodes);
    if (!value) {
        return Err(fmt::format("'{}' does not match the block: {}", name, value.error()));
    }
    return value;
}

/// Reads one log of a receipt, and adds it to `out` if it is an ERC-20 Transfer event.
Result<void, rlp::Error> read_transfer(rlp::Reader log, std::vector<TokenTransfer>& out) {
    TRY(const Address token, log.read_fixed<Address::SIZE>());
    TRY(rlp::Reader list, log.read_list());
    std::vector<Hash> topics;
    while (!list.at_end()) {
        TRY(const Hash topic, list.read_fixed<Hash::SIZE>());
        topics.push_back(topic);
    }
    TRY(const BytesView data, log.read_string());
    // An ERC-721 Transfer has the same signature, but four topics and no data.
    if (topics.size() == 3 && data.size() == Hash::SIZE &&
        topics[0] == crypto::keccak256(bytes_of("Transfer(address,address,uint256)"))) {
        out.push_back({.token = token,
                       .from = Address::from(BytesView(topics[1]).last(Address::SIZE)),
                       .to = Address::from(BytesView(topics[2]).last(Address::SIZE)),
                       .amount = uint256::from_be(data)});
    }
    return log.finish();
}

/// Reads the status and the transfers from a receipt in its consensus encoding.
Result<void, rlp::Error> read_receipt(BytesView encoded, TransactionFacts& out) {
    constexpr uint8_t TYPE_MAX = 0x7f;  // EIP-2718
    rlp::Reader outer(encoded.subspan(encoded[0] <= TYPE_MAX ? 1 : 0));
    TRY(rlp::Reader fields, outer.read_list());
    TRY(const BytesView outcome, fields.read_string());
    if (outcome.size() != Hash::SIZE) {  // Before EIP-658, this field is a state root.
        out.success = outcome.size() == 1 && outcome[0] == 1;
    }
    TRY_VOID(fields.read_uint64());
    TRY_VOID(fields.read_string());
    TRY(rlp::Reader logs, fields.read_list());
    while (!logs.at_end()) {
        TRY(const rlp::Reader log, logs.read_list());
        TRY_VOID(read_transfer(log, out.transfers));
    }
    return outer.finish();
}

Result<TransactionFacts, std::string> transaction_facts(Value part, const types::Header& header) {
    TRY(const uint64_t index, number_field(part, "index"));
    const Bytes key = rlp::Writer().uint(index).take();
    TRY(const auto encoded, proven_value(part, "transactionProof", header.transactions_root, key));
    TRY(const auto receipt, proven_value(part, "receiptProof", header.receipts_root, key));
    if (!encoded || !receipt) {
        return Err(fmt::format("the block has no transaction with the index {}", index));
    }
    // No Otento or GoQuorum chain has the chain ID 1, so v = 37 or 38 marks a private transaction.
    const auto tx = types::decode_transaction(*encoded, {.quorum_private = true});
    if (!tx) {
        return Err(fmt::format("the transaction cannot be decoded: {}", to_string(tx.error())));
    }
    TransactionFacts out{.index = index,
                         .hash = crypto::keccak256(*encoded),
                         .from = types::recover_sender(*tx, false),
                         .to = tx->to,
                         .value = tx->value,
                         .is_private = tx->quorum_private};
    if (const auto read = read_receipt(*receipt, out); !read) {
        return Err(fmt::format("the receipt cannot be decoded: {}", to_string(read.error())));
    }
    if (out.is_private) {
        out.success.reset();
    }
    return out;
}

Result<TokenFacts, std::string> token_facts(Value part, const Hash& storage_root) {
    TRY(const Address holder, address_field(part, "holder"));
    TRY(const uint64_t slot, number_field(part, "mappingSlot"));
    TRY(const auto stored, proven_value(part, "storageProof", storage_root,
                                        crypto::keccak256(mapping_entry_slot(holder, slot))));
    TokenFacts out{.holder = holder, .mapping_slot = slot};
    if (stored) {
        const auto value = rlp::Reader(*stored).read_uint256();
        if (!value) {
            return Err(std::string("the storage value cannot be decoded"));
        }
        out.balance = *value;
    }
    return out;
}

Result<AccountFacts, std::string> account_facts(Value part, const types::Header& header) {
    TRY(const Address address, address_field(part, "address"));
    TRY(const auto encoded,
        proven_value(part, "accountProof", header.state_root, crypto::keccak256(address)));
    types::Account account;
    if (encoded) {
        const auto decoded = types::decode_account(*encoded);
        if (!decoded) {
            return Err(std::string("the account cannot be decoded"));
        }
        account = *decoded;
    }
    AccountFacts out{.address = address, .balance = account.balance, .nonce = account.nonce};
    // A damaged name of the optional field must not turn the proof into one of another balance.
    if (part.size() != (part.find("token") ? 3U : 2U)) {
        return Err(std::string("the field 'account' has an unknown or repeated field"));
    }
    if (const auto token = part.find("token")) {
        TRY(out.token, token_facts(*token, account.storage_root));
    }
    return out;
}

}  // namespace

Hash mapping_entry_slot(const Address& holder, uint64_t mapping_slot) {
    FixedBytes<2 * Hash::SIZE> words;
    std::ranges::copy(holder, words.data() + Hash::SIZE - Address::SIZE);
    for (size_t i = 0; i < sizeof(mapping_slot); ++i) {
        words[words.size() - 1 - i] = static_cast<uint8_t>(mapping_slot >> (8 * i));
    }
    return crypto::keccak256(words);
}

Result<Facts, std::string> derive_facts(std::string_view evidence) {
    const auto document = jsonrpc::parse(std::string(evidence), EVIDENCE_LIMITS);
    if (!document) {
        return Err(fmt::format("it cannot be parsed as JSON: {}", to_string(document.error())));
    }
    const Value root = document->root();
    TRY(const uint64_t version, number_field(root, "version"));
    if (version != 1) {
        return Err(fmt::format("it has version {}, but this program reads only 1", version));
    }
    TRY(const Bytes encoded, bytes_field(root, "header"));
    const auto header = types::decode_header(encoded);
    if (!header) {
        return Err(std::string("the block header cannot be decoded"));
    }
    const uint64_t time = header->timestamp;
    Facts out{.block_number = header->number,
              .block_hash = crypto::keccak256(encoded),
              .block_time_s = time > TIMESTAMP_SECONDS_MAX ? time / NS_PER_SECOND : time};
    const auto transaction = root.find("transaction");
    const auto account = root.find("account");
    if (transaction.has_value() == account.has_value()) {
        return Err(std::string("it must have either the field 'transaction' or 'account'"));
    }
    if (transaction) {
        TRY(out.subject, transaction_facts(*transaction, *header));
    } else {
        TRY(out.subject, account_facts(*account, *header));
    }
    return out;
}

}  // namespace otento::proof
