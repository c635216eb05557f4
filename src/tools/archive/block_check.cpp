#include <tools/archive/block_check.hpp>

#include <common/base/hex.hpp>
#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/trie/ordered_root.hpp>

#include <fmt/core.h>

namespace otento::archive {
namespace {

Result<void, std::string> compare(const char* what, const Hash& computed, const Hash& named) {
    if (computed != named) {
        return Err(fmt::format("has {} that do not match its header", what));
    }
    return {};
}

/// Returns the trie root of an RLP list of transactions or withdrawals. A typed transaction is
/// hashed without the RLP string header that wraps it in the block.
Result<Hash, rlp::Error> root_of_list(rlp::Reader list) {
    std::vector<BytesView> items;
    while (!list.at_end()) {
        if (list.next_is_list()) {
            TRY(const BytesView item, list.read_raw());
            items.push_back(item);
        } else {
            TRY(const BytesView item, list.read_string());
            if (item.empty()) {
                return Err(rlp::Error::unexpected_length);
            }
            items.push_back(item);
        }
    }
    return trie::root_of(items);
}

struct Parts {
    BytesView header;
    Hash transactions_root;
    Hash ommers_hash;
    std::optional<Hash> withdrawals_root;
};

Result<Parts, rlp::Error> split_block(BytesView encoded) {
    Parts out;
    rlp::Reader outer(encoded);
    TRY(rlp::Reader block, outer.read_list());
    TRY_VOID(outer.finish());
    TRY(out.header, block.read_raw());
    TRY(const rlp::Reader transactions, block.read_list());
    TRY(out.transactions_root, root_of_list(transactions));
    TRY(const BytesView ommers, block.read_raw());
    out.ommers_hash = crypto::keccak256(ommers);
    if (!block.at_end()) {
        TRY(const rlp::Reader withdrawals, block.read_list());
        TRY(out.withdrawals_root, root_of_list(withdrawals));
    }
    TRY_VOID(block.finish());
    return out;
}

}  // namespace

Result<CheckedBlock, std::string> check_block(BytesView encoded) {
    const auto parts = split_block(encoded);
    if (!parts) {
        return Err(fmt::format("cannot be decoded: {}", to_string(parts.error())));
    }
    auto header = types::decode_header(parts->header);
    if (!header) {
        return Err(
            fmt::format("has a header that cannot be decoded: {}", to_string(header.error())));
    }
    TRY_VOID(compare("transactions", parts->transactions_root, header->transactions_root));
    TRY_VOID(compare("uncles", parts->ommers_hash, header->ommers_hash));
    if (parts->withdrawals_root != header->withdrawals_root) {
        return Err(std::string("has withdrawals that do not match its header"));
    }
    return CheckedBlock{.header = *std::move(header), .hash = crypto::keccak256(parts->header)};
}

Result<void, std::string> check_blocks(BytesView run, uint64_t first,
                                       const std::optional<Hash>& parent,
                                       const BlockVisitor& each) {
    rlp::Reader reader(run);
    std::optional<Hash> before = parent;
    for (uint64_t number = first; !reader.at_end(); ++number) {
        const auto encoded = reader.read_raw();
        if (!encoded) {
            return Err(
                fmt::format("block {} cannot be decoded: {}", number, to_string(encoded.error())));
        }
        const auto block = check_block(*encoded);
        if (!block) {
            return Err(fmt::format("block {} {}", number, block.error()));
        }
        if (block->header.number != number) {
            return Err(fmt::format("the archive file has block {} where block {} was expected",
                                   block->header.number, number));
        }
        if (before && block->header.parent_hash != *before) {
            return Err(fmt::format(
                "block {} has the parent hash {}, but the hash of block {} is {}", number,
                to_hex0x(block->header.parent_hash), number - 1, to_hex0x(*before)));
        }
        before = block->hash;
        if (!each(*block, *encoded)) {
            return {};
        }
    }
    return {};
}

}  // namespace otento::archive
