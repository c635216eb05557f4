// Receipts, logs and their bloom filter.
#include <ledger/types/block.hpp>

#include <common/crypto/accounts.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/types/fields.hpp>

namespace otento::types {
namespace {

void write_logs(rlp::Writer& out, const std::vector<Log>& logs) {
    out.begin_list();
    for (const Log& log : logs) {
        out.begin_list().string(log.address).begin_list();
        for (const Hash& topic : log.topics) {
            out.string(topic);
        }
        out.end_list().string(log.data).end_list();
    }
    out.end_list();
}

/// Uses the memory that `out` has.
void read_log(Fields entry, Log& out) {
    out.address = entry.fixed<20>();
    out.topics.clear();
    for (Fields topics = entry.list(); !topics.at_end();) {
        out.topics.push_back(topics.fixed<32>());
    }
    const BytesView data = entry.string();
    out.data.assign(data.begin(), data.end());
    entry.finish();
}

std::vector<Log> read_logs(Fields fields) {
    std::vector<Log> out;
    while (!fields.at_end()) {
        read_log(fields.list(), out.emplace_back());
    }
    return out;
}

/// State root before Byzantium, status since (EIP-658).
void write_outcome(rlp::Writer& out, const Receipt& receipt) {
    if (receipt.post_state) {
        out.string(*receipt.post_state);
    } else {
        out.uint(uint64_t{receipt.success});
    }
}

void read_outcome(Fields& fields, Receipt& out) {
    const BytesView outcome = fields.string();
    if (outcome.size() == 32) {
        out.post_state = Hash::from(outcome);
    } else if (outcome.size() == 1 && outcome[0] == 1) {
        out.success = true;
    } else if (!outcome.empty()) {
        fields.fail(rlp::Error::unexpected_length);
    }
}

/// Of an item's three bits: the low 11 bits of the first three pairs of bytes of its hash.
unsigned bit_number(const Hash& hash, size_t which) noexcept {
    return ((hash[2 * which] & 7U) << 8) | hash[2 * which + 1];
}

void set_bits(Bloom& bloom, const Hash& hash) noexcept {
    for (size_t i = 0; i < 3; ++i) {
        const unsigned bit = bit_number(hash, i);
        bloom[255 - bit / 8] |= static_cast<uint8_t>(1U << (bit % 8));
    }
}

/// Addresses and topics to be hashed. What has come shortly before is hashed once.
class BloomItems {
  public:
    /// The place of its hash. `item` has eight bytes or more, and outlives this.
    [[nodiscard]] uint32_t add(BytesView item) {
        constexpr uint64_t GOLDEN_RATIO = 0x9e3779b97f4a7c15;
        uint32_t& place = recent_[(load_be<uint64_t>(item.last(8).data()) * GOLDEN_RATIO) >> 56];
        if (place >= items_.size() || !equal(items_[place], item)) {
            place = static_cast<uint32_t>(items_.size());
            items_.push_back(item);
        }
        return place;
    }
    [[nodiscard]] std::vector<Hash> hashes() const {
        std::vector<Hash> out(items_.size());
        crypto::keccak256_many(items_.data(), items_.size(), out.data());
        return out;
    }

  private:
    std::vector<BytesView> items_;
    std::array<uint32_t, 256> recent_{};
};

}  // namespace

void append_receipt(rlp::Writer& out, const Receipt& receipt) {
    if (receipt.type != TxType::legacy) {
        const uint8_t type = static_cast<uint8_t>(receipt.type);
        out.raw({&type, 1});
    }
    out.begin_list();
    write_outcome(out, receipt);
    out.uint(receipt.cumulative_gas_used).string(receipt.logs_bloom);
    write_logs(out, receipt.logs);
    out.end_list();
}

Bytes encode_receipt(const Receipt& receipt) {
    rlp::Writer out;
    append_receipt(out, receipt);
    return out.take();
}

Bytes encode_logs(const std::vector<Log>& logs) {
    rlp::Writer out;
    write_logs(out, logs);
    return out.take();
}

void append_stored_receipt(rlp::Writer& out, const Receipt& receipt) {
    out.begin_list().uint(static_cast<uint64_t>(receipt.type));
    write_outcome(out, receipt);
    out.uint(receipt.cumulative_gas_used).uint(receipt.gas_used);
    out.string(receipt.contract_address ? BytesView{*receipt.contract_address} : BytesView{});
    write_logs(out, receipt.logs);
    out.end_list();
}

Bytes encode_stored_receipt(const Receipt& receipt) {
    rlp::Writer out;
    append_stored_receipt(out, receipt);
    return out.take();
}

Result<Receipt, BlockDecodeError> decode_stored_receipt(BytesView in) {
    std::optional<rlp::Error> error;
    Fields fields = Fields::of_item(in, error);
    Receipt out;
    const uint64_t type = fields.u64();
    read_outcome(fields, out);
    out.cumulative_gas_used = fields.u64();
    out.gas_used = fields.u64();
    out.contract_address = fields.optional_fixed<20>();
    out.logs = read_logs(fields.list());
    fields.finish();
    if (error) {
        return Err(*error == rlp::Error::trailing_bytes ? BlockDecodeError::trailing_bytes
                                                        : BlockDecodeError::rlp);
    }
    if (type > static_cast<uint64_t>(TxType::set_code)) {
        return Err(BlockDecodeError::transaction);
    }
    out.type = static_cast<TxType>(type);
    out.logs_bloom = logs_bloom(out.logs);
    return out;
}

bool visit_stored_logs(BytesView receipts, const StoredLogVisitor& visit) {
    constexpr int FIELDS_BEFORE_LOGS = 5;
    std::optional<rlp::Error> error;
    Fields all = Fields::of_item(receipts, error);
    Log log;
    for (size_t tx_index = 0; !all.at_end(); ++tx_index) {
        Fields receipt = all.list();
        for (int i = 0; i < FIELDS_BEFORE_LOGS; ++i) {
            (void)receipt.string();
        }
        for (Fields logs = receipt.list(); !logs.at_end();) {
            read_log(logs.list(), log);
            if (!error) {
                visit(tx_index, log);
            }
        }
        receipt.finish();
    }
    return !error;
}

Bloom logs_bloom(const std::vector<Log>& logs) noexcept {
    // Hashed in batches, for the sake of the vector paths.
    constexpr size_t BATCH = 32;
    BytesView items[BATCH];
    Hash hashes[BATCH];
    size_t count = 0;
    Bloom bloom;
    const auto flush = [&] {
        crypto::keccak256_many(items, count, hashes);
        for (size_t i = 0; i < count; ++i) {
            set_bits(bloom, hashes[i]);
        }
        count = 0;
    };
    const auto add = [&](BytesView item) {
        items[count++] = item;
        if (count == BATCH) {
            flush();
        }
    };
    for (const Log& log : logs) {
        add(log.address);
        for (const Hash& topic : log.topics) {
            add(topic);
        }
    }
    flush();
    return bloom;
}

void fill_blooms(std::span<Receipt> receipts) {
    BloomItems items;
    std::vector<std::pair<Bloom*, uint32_t>> uses;
    for (Receipt& receipt : receipts) {
        for (const Log& log : receipt.logs) {
            uses.emplace_back(&receipt.logs_bloom, items.add(log.address));
            for (const Hash& topic : log.topics) {
                uses.emplace_back(&receipt.logs_bloom, items.add(topic));
            }
        }
    }
    const std::vector<Hash> hashes = items.hashes();
    for (const auto& [bloom, place] : uses) {
        set_bits(*bloom, hashes[place]);
    }
}

BloomItem::BloomItem(BytesView item) noexcept {
    const Hash hash = crypto::keccak256(item);
    for (size_t i = 0; i < bits_.size(); ++i) {
        const unsigned bit = bit_number(hash, i);
        bits_[i] = {.place = static_cast<uint8_t>(255 - bit / 8),
                    .mask = static_cast<uint8_t>(1U << (bit % 8))};
    }
}

// Literal bytes, so that they are there before any constructor of another file runs.
constinit const Hash EMPTY_OMMERS_HASH{{
    0x1d, 0xcc, 0x4d, 0xe8, 0xde, 0xc7, 0x5d, 0x7a, 0xab, 0x85, 0xb5, 0x67, 0xb6, 0xcc, 0xd4, 0x1a,
    0xd3, 0x12, 0x45, 0x1b, 0x94, 0x8a, 0x74, 0x13, 0xf0, 0xa1, 0x42, 0xfd, 0x40, 0xd4, 0x93, 0x47,
}};
constinit const Hash EMPTY_CODE_HASH = crypto::EMPTY_CODE_HASH;
constinit const Hash EMPTY_TRIE_ROOT{{
    0x56, 0xe8, 0x1f, 0x17, 0x1b, 0xcc, 0x55, 0xa6, 0xff, 0x83, 0x45, 0xe6, 0x92, 0xc0, 0xf8, 0x6e,
    0x5b, 0x48, 0xe0, 0x1b, 0x99, 0x6c, 0xad, 0xc0, 0x01, 0x62, 0x2f, 0xb5, 0xe3, 0x63, 0xb4, 0x21,
}};

}  // namespace otento::types
