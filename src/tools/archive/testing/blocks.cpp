#include <tools/archive/testing/blocks.hpp>

#include <common/crypto/precompiles.hpp>
#include <ledger/trie/ordered_root.hpp>
#include <ledger/types/block.hpp>
#include <tools/archive/block_check.hpp>

namespace otento::archive::testing {

std::vector<Bytes> make_blocks(size_t count, const Bytes& genesis) {
    std::vector<Bytes> out;
    Hash parent;
    if (!genesis.empty()) {
        out.push_back(genesis);
        parent = hash_of(genesis);
    }
    for (uint64_t number = out.size(); number < count; ++number) {
        types::Block block;
        block.header.number = number;
        block.header.parent_hash = parent;
        block.header.ommers_hash = types::EMPTY_OMMERS_HASH;
        block.header.timestamp = 1'700'000'000 + number;
        if (number % 3 != 0) {  // Every third block has no transactions.
            types::Transaction legacy;
            legacy.nonce = number;
            legacy.to = Address{};
            types::Transaction typed = legacy;
            typed.type = types::TxType::dynamic_fee;
            typed.chain_id = 1;
            block.transactions = {legacy, typed};
        }
        std::vector<Bytes> encoded;
        for (const types::Transaction& tx : block.transactions) {
            encoded.push_back(types::encode_transaction(tx));
        }
        block.header.transactions_root =
            trie::root_of(std::vector<BytesView>(encoded.begin(), encoded.end()));
        if (number != 0) {
            block.withdrawals.emplace();
            block.header.base_fee_per_gas = 0;
            block.header.withdrawals_root = trie::EMPTY_ROOT;
        }
        parent = types::header_hash(block.header);
        out.push_back(types::encode_block(block));
    }
    return out;
}

std::vector<Bytes> fork_blocks(std::vector<Bytes> blocks, size_t first) {
    for (size_t number = first; number < blocks.size(); ++number) {
        types::Block block = *types::decode_block(blocks[number]);
        block.header.parent_hash = hash_of(blocks[number - 1]);
        block.header.gas_limit += 1;
        blocks[number] = types::encode_block(block);
    }
    return blocks;
}

void set_generation(MemoryStore& store, uint64_t generation) {
    Manifest manifest = *parse_manifest(as_text(store.files.at(MANIFEST_FILE)));
    manifest.generation = generation;
    store.files[MANIFEST_FILE] = to_bytes(bytes_of(print_manifest(manifest)));
}

Hash hash_of(BytesView block) {
    return check_block(block)->hash;
}

ManifestEntry write_segment(MemoryStore& store, const std::vector<Bytes>& blocks, uint64_t first,
                            uint64_t last) {
    Bytes content;
    for (uint64_t number = first; number <= last; ++number) {
        append(content, blocks[number]);
    }
    const Hash hash = hash_of(blocks[last]);
    const ManifestEntry out{
        .segment = {.first = first,
                    .last = last,
                    .hash_prefix = FixedBytes<8>::from(BytesView(hash).first(8)),
                    .bytes = content.size()},
        .sha256 = crypto::sha256(content),
        .hash = hash};
    store.files[out.segment.name()] = std::move(content);
    return out;
}

void fill(MemoryStore& store, const std::vector<Bytes>& blocks,
          const std::vector<BlockRange>& files) {
    const BytesView genesis = bytes_of("{}");
    Manifest manifest{.genesis_sha256 = crypto::sha256(genesis)};
    for (const BlockRange& range : files) {
        manifest.segments.push_back(write_segment(store, blocks, range.first, range.last));
    }
    const auto put = [&store](const char* name, const std::string& text) {
        store.files[name] = to_bytes(bytes_of(text));
    };
    store.files[GENESIS_FILE] = to_bytes(genesis);
    put(IDENTITY_FILE, print_identity({.chain_id = 1337, .genesis = hash_of(blocks[0])}));
    put(MANIFEST_FILE, print_manifest(manifest));
}

}  // namespace otento::archive::testing
