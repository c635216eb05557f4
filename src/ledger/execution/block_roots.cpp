#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/execution/block_roots.hpp>
#include <ledger/trie/ordered_root.hpp>

namespace otento::execution {

Hash transactions_root(std::span<const BytesView> transactions) {
    return trie::root_of(transactions);
}

Hash receipts_root(const std::vector<types::Receipt>& receipts) {
    return trie::root_of(rlp::Encodings(receipts, types::append_receipt).views());
}

Hash withdrawals_root(const std::vector<types::Withdrawal>& withdrawals) {
    const auto write = [](rlp::Writer& writer, const types::Withdrawal& withdrawal) {
        writer.begin_list()
            .uint(withdrawal.index)
            .uint(withdrawal.validator_index)
            .string(withdrawal.address)
            .uint(withdrawal.amount_gwei)
            .end_list();
    };
    return trie::root_of(rlp::Encodings(withdrawals, write).views());
}

Hash ommers_hash(const std::vector<types::Header>& ommers) {
    if (ommers.empty()) {
        return types::EMPTY_OMMERS_HASH;
    }
    rlp::Writer writer;
    writer.begin_list();
    for (const auto& ommer : ommers) {
        writer.raw(types::encode_header(ommer));
    }
    writer.end_list();
    return crypto::keccak256(writer.view());
}

types::Bloom receipts_bloom(const std::vector<types::Receipt>& receipts) noexcept {
    using Words = std::array<uint64_t, types::Bloom::SIZE / 8>;
    Words all{};
    for (const auto& receipt : receipts) {
        for (size_t i = 0; i < all.size(); ++i) {
            uint64_t word = 0;
            std::memcpy(&word, receipt.logs_bloom.data() + 8 * i, sizeof word);
            all[i] |= word;
        }
    }
    return std::bit_cast<types::Bloom>(all);
}

}  // namespace otento::execution
