#include <cluster/consensus/relay_frames.hpp>

#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>

namespace otento::consensus {
namespace {

constexpr size_t TRANSACTIONS_MAX = 100'000;  // The limit per frame. Further items are ignored.
constexpr size_t HINT_SIZE = crypto::PublicKey::SIZE + Hash::SIZE;

/// Wraps an encoded transaction. The hash is left empty for hash_together() to fill in.
EncodedTransaction make_transaction(BytesView encoded, uint64_t accepted_ms) {
    return {.encoded = std::make_shared<const Bytes>(to_bytes(encoded)),
            .hash = {},
            .accepted_ms = accepted_ms};
}

void hash_together(std::span<EncodedTransaction> transactions) {
    std::vector<BytesView> views;
    views.reserve(transactions.size());
    for (const EncodedTransaction& tx : transactions) {
        views.emplace_back(*tx.encoded);
    }
    std::vector<Hash> hashes(views.size());
    crypto::keccak256_many(views.data(), views.size(), hashes.data());
    for (size_t i = 0; i < hashes.size(); ++i) {
        transactions[i].hash = hashes[i];
    }
}

void write_hint(rlp::Writer& out, const crypto::RecoveryHint& hint) {
    std::array<uint8_t, HINT_SIZE> bytes;
    std::ranges::copy(hint.r_y, std::ranges::copy(hint.key, bytes.begin()).out);
    out.string(BytesView(bytes));
}

/// Decodes a hint that speeds up recovering a transaction's sender, from exactly HINT_SIZE bytes.
crypto::RecoveryHint to_hint(BytesView bytes) noexcept {
    return {.key = crypto::PublicKey::from(bytes.first(crypto::PublicKey::SIZE)),
            .r_y = Hash::from(bytes.last(Hash::SIZE))};
}

Result<KeepFrame, rlp::Error> read_keep(BytesView frame) {
    rlp::Reader outer(frame);
    TRY(rlp::Reader message, outer.read_list());
    TRY_VOID(outer.finish());
    KeepFrame out;
    TRY(out.number, message.read_uint64());
    TRY(rlp::Reader items, message.read_list());
    TRY_VOID(message.finish());
    while (!items.at_end()) {
        TRY(rlp::Reader item, items.read_list());
        TRY(const uint64_t accepted_ms, item.read_uint64());
        TRY(const BytesView encoded, item.read_string());
        out.transactions.push_back(make_transaction(encoded, accepted_ms));
        if (!item.at_end()) {
            TRY(const auto hint, item.read_fixed<HINT_SIZE>());
            out.transactions.back().hint = to_hint(hint);
        }
        TRY_VOID(item.finish());
    }
    hash_together(out.transactions);
    return out;
}

Result<std::vector<uint64_t>, rlp::Error> read_kept(BytesView frame) {
    rlp::Reader outer(frame);
    TRY(rlp::Reader numbers, outer.read_list());
    TRY_VOID(outer.finish());
    std::vector<uint64_t> out;
    while (!numbers.at_end()) {
        TRY(const uint64_t number, numbers.read_uint64());
        out.push_back(number);
    }
    return out;
}

Result<HintsFrame, rlp::Error> read_hints(BytesView frame) {
    rlp::Reader outer(frame);
    TRY(rlp::Reader message, outer.read_list());
    TRY_VOID(outer.finish());
    HintsFrame out;
    TRY(out.block_hash, message.read_fixed<Hash::SIZE>());
    TRY(rlp::Reader items, message.read_list());
    TRY_VOID(message.finish());
    out.hints.reserve(std::min(TRANSACTIONS_MAX, frame.size() / HINT_SIZE));
    while (!items.at_end() && out.hints.size() < TRANSACTIONS_MAX) {
        TRY(const BytesView hint, items.read_string());
        out.hints.push_back(hint.size() == HINT_SIZE ? crypto::MaybeHint(to_hint(hint))
                                                     : std::nullopt);
    }
    return out;
}

}  // namespace

Bytes encode_keep(uint64_t number, std::span<const EncodedTransaction> transactions) {
    rlp::Writer out;
    out.begin_list().uint(number).begin_list();
    for (const EncodedTransaction& tx : transactions) {
        out.begin_list().uint(tx.accepted_ms).string(*tx.encoded);
        if (tx.hint) {
            write_hint(out, *tx.hint);
        }
        out.end_list();
    }
    out.end_list().end_list();
    return out.take();
}

std::optional<KeepFrame> decode_keep(BytesView frame) {
    auto read = read_keep(frame);
    return read ? std::optional(*std::move(read)) : std::nullopt;
}

Bytes encode_kept(std::span<const uint64_t> numbers) {
    rlp::Writer out;
    out.begin_list();
    for (const uint64_t number : numbers) {
        out.uint(number);
    }
    out.end_list();
    return out.take();
}

std::optional<std::vector<uint64_t>> decode_kept(BytesView frame) {
    auto read = read_kept(frame);
    return read ? std::optional(*std::move(read)) : std::nullopt;
}

Bytes encode_hints(const HintsFrame& frame) {
    rlp::Writer out;
    out.begin_list().string(frame.block_hash).begin_list();
    for (const crypto::MaybeHint& hint : frame.hints) {
        if (hint) {
            write_hint(out, *hint);
        } else {
            out.string(BytesView{});
        }
    }
    out.end_list().end_list();
    return out.take();
}

std::optional<HintsFrame> decode_hints(BytesView frame) {
    auto read = read_hints(frame);
    return read ? std::optional(*std::move(read)) : std::nullopt;
}

Bytes encode_transactions(std::span<const EncodedTransaction> transactions) {
    rlp::Writer out;
    out.begin_list();
    for (const EncodedTransaction& tx : transactions) {
        out.string(*tx.encoded);
    }
    out.end_list();
    return out.take();
}

std::vector<EncodedTransaction> decode_transactions(BytesView frame, uint64_t accepted_ms) {
    std::vector<EncodedTransaction> out;
    rlp::Reader outer(frame);
    auto list = outer.read_list();
    while (list && !list->at_end() && out.size() < TRANSACTIONS_MAX) {
        const auto item = list->read_string();
        if (!item) {
            break;
        }
        out.push_back(make_transaction(*item, accepted_ms));
    }
    hash_together(out);
    return out;
}

}  // namespace otento::consensus
