#include <common/base/hex.hpp>
#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/chain/block_store.hpp>
#include <ledger/state/store.hpp>
#include <ledger/types/encoded_block.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <numeric>

namespace otento::chain {

using database::ColumnFamily;
using database::Compression;
using database::Merging;
using database::WriteBatch;

namespace {

constexpr std::string_view GENESIS_KEY = "genesis";
constexpr std::string_view DOCUMENT_KEY = "document";
constexpr std::string_view HEAD_KEY = "head";
constexpr std::string_view APPLIED_KEY = "applied";
constexpr std::string_view MEMBERS_KEY = "members";
constexpr std::string_view BLOCKS_BEGIN_KEY = "blocks_begin";
constexpr std::string_view MISSING_HISTORY_KEY = "missing_history";
constexpr std::string_view PASSED_FORK_KEY = "passed_fork";
/// Replaces GENESIS_KEY once the ledger has recorded a rule change.
constexpr std::string_view GUARDED_GENESIS_KEY = "guarded_genesis";
/// Takes the place of the genesis hash then. A release that would ignore the records finds another
/// chain, and exits without changing the database.
constexpr std::string_view GENESIS_GUARD = "this ledger needs a newer otento";
static_assert(GENESIS_GUARD.size() == Hash::SIZE);
constexpr size_t HEAD_RECORD_SIZE = 8 + 32 + 8;

[[nodiscard]] std::array<uint8_t, 8> number_key(uint64_t number) noexcept {
    std::array<uint8_t, 8> out{};
    store_be(out.data(), number);
    return out;
}

[[nodiscard]] std::string corrupt(std::string_view what, uint64_t number) {
    return fmt::format("corrupt {} of block {}", what, number);
}

/// Of a header's record, without a look at the rest.
[[nodiscard]] std::optional<types::Bloom> bloom_of(BytesView record) {
    constexpr int FIELDS_BEFORE = 6;
    rlp::Reader reader(record.subspan(std::min(record.size(), Hash::SIZE)));
    auto fields = reader.read_list();
    for (int i = 0; fields && i < FIELDS_BEFORE; ++i) {
        if (!fields->read_raw()) {
            return std::nullopt;
        }
    }
    const auto bloom = fields ? fields->read_fixed<types::Bloom::SIZE>()
                              : Result<types::Bloom, rlp::Error>(Err(fields.error()));
    return bloom ? std::optional(*bloom) : std::nullopt;
}

/// The block's hash, and its header as it is in the block.
[[nodiscard]] Bytes encode_head(const Hash& hash, BytesView encoded) {
    rlp::Reader block(encoded);
    auto fields = block.read_list();
    ASSERT(fields.has_value());
    const auto header = fields->read_raw();
    ASSERT(header.has_value());
    Bytes out;
    out.reserve(Hash::SIZE + header->size());
    append(out, hash);
    append(out, *header);
    return out;
}

[[nodiscard]] Bytes encode_body(const ExecutedBlock& block, BytesView encoded) {
    Bytes out;
    out.reserve(4 + block.senders.size() * Address::SIZE + encoded.size());
    append_be(out, static_cast<uint32_t>(block.senders.size()));
    for (const auto& sender : block.senders) {
        append(out, sender);
    }
    append(out, encoded);
    return out;
}

/// The parts of a record of `bodies`.
struct BodyRecord {
    BytesView senders;
    BytesView block;
};
[[nodiscard]] std::optional<BodyRecord> split_body(BytesView record) noexcept {
    if (record.size() < 4) {
        return std::nullopt;
    }
    const size_t count = load_be<uint32_t>(record.data());
    record = record.subspan(4);
    if (record.size() / Address::SIZE < count) {
        return std::nullopt;
    }
    return BodyRecord{.senders = record.first(count * Address::SIZE),
                      .block = record.subspan(count * Address::SIZE)};
}

/// Fills senders and block; false if the record is damaged.
[[nodiscard]] bool decode_body(BytesView record, types::DecodeOptions options, ExecutedBlock& out) {
    const auto parts = split_body(record);
    if (!parts) {
        return false;
    }
    const size_t count = parts->senders.size() / Address::SIZE;
    out.senders.reserve(count);
    for (size_t i = 0; i < count; ++i) {
        out.senders.push_back(
            Address::from(parts->senders.subspan(i * Address::SIZE, Address::SIZE)));
    }
    auto block = types::decode_block(parts->block, options);
    if (!block || block->transactions.size() != count) {
        return false;
    }
    out.encoded_size = parts->block.size();
    out.block = std::make_shared<const Block>(*std::move(block));
    return true;
}

}  // namespace

Bytes encode_receipts(const std::vector<Receipt>& receipts) {
    constexpr size_t WITH_A_LOG = 192;
    rlp::Writer writer;
    writer.reserve(receipts.size() * WITH_A_LOG);
    writer.begin_list();
    for (const auto& receipt : receipts) {
        types::append_stored_receipt(writer, receipt);
    }
    writer.end_list();
    return writer.take();
}

std::optional<std::vector<Receipt>> decode_receipts(BytesView record) {
    rlp::Reader reader(record);
    auto list = reader.read_list();
    if (!list || !reader.at_end()) {
        return std::nullopt;
    }
    std::vector<Receipt> out;
    while (!list->at_end()) {
        const auto item = list->read_raw();
        if (!item) {
            return std::nullopt;
        }
        auto receipt = types::decode_stored_receipt(*item);
        if (!receipt) {
            return std::nullopt;
        }
        out.push_back(*std::move(receipt));
    }
    return out;
}

std::vector<ColumnFamily> BlockStore::column_families() {
    return {
        {.name = "headers", .compression = Compression::lz4},
        {.name = "bodies", .compression = Compression::lz4},
        {.name = "receipts", .compression = Compression::lz4},
        {.name = "tx_index", .merging = Merging::lazy},
        {.name = "numbers", .merging = Merging::tiered},
        {.name = "meta", .compression = Compression::none, .write_buffer_bytes = 1 << 20},
        {.name = "log_index", .bloom_filter = false, .merging = Merging::tiered},
    };
}

std::vector<ColumnFamily> BlockStore::chain_columns() {
    std::vector<ColumnFamily> out = state::Store::column_families();
    for (ColumnFamily& family : column_families()) {
        out.push_back(std::move(family));
    }
    return out;
}

database::ColumnId BlockStore::first_column() {
    return static_cast<database::ColumnId>(state::Store::column_families().size());
}

database::ColumnId BlockStore::log_index_column() {
    return first_column() + log_index;
}

std::vector<database::ColumnId> BlockStore::block_columns() {
    const database::ColumnId first = first_column();
    return {first + headers, first + bodies, first + receipts};
}

std::vector<database::ColumnId> BlockStore::hash_index_columns() {
    const database::ColumnId first = first_column();
    return {first + tx_index, first + numbers};
}

std::optional<uint64_t> BlockStore::block_of(const database::Damage& damage) {
    const auto columns = block_columns();
    const bool of_block =
        damage.column && std::ranges::find(columns, *damage.column) != columns.end();
    return of_block && damage.key.size() == 8 ? std::optional(load_be<uint64_t>(damage.key.data()))
                                              : std::nullopt;
}

void BlockStore::report_missing(uint64_t number) const {
    kv_.report_damage(column(bodies), number_key(number),
                      fmt::format("block {} is missing from the database", number));
}

Err<std::string> BlockStore::damaged(Column which, BytesView key, std::string text) const {
    kv_.report_damage(column(which), key, text);
    return Err(std::move(text));
}

Result<std::optional<Bytes>, std::string> BlockStore::get(Column which, BytesView key,
                                                          bool fill_cache) const {
    auto value = fill_cache ? kv_.get(column(which), key) : kv_.get_uncached(column(which), key);
    if (!value) {
        return Err(std::move(value).error().text);
    }
    return *std::move(value);
}

BlockStore::ReadResult<Header> BlockStore::header(uint64_t number) const {
    const auto key = number_key(number);
    TRY(const auto record, get(headers, key));
    if (!record) {
        return std::optional<Header>{};
    }
    if (record->size() < Hash::SIZE) {
        return damaged(headers, key, corrupt("header", number));
    }
    auto header = types::decode_header(BytesView{*record}.subspan(Hash::SIZE));
    if (!header) {
        return damaged(headers, key, corrupt("header", number));
    }
    return std::optional<Header>{*std::move(header)};
}

std::vector<uint64_t> BlockStore::blocks_by_bloom(uint64_t from, uint64_t to,
                                                  const LogQuery& query) const {
    const auto lower = number_key(from);
    const auto upper = number_key(to + 1);
    auto records =
        kv_.iterate(column(headers), {.lower = lower, .upper = upper, .fill_cache = false});
    std::vector<uint64_t> out;
    uint64_t next = from;
    const auto pass_over = [&](uint64_t until) {
        for (; next < until; ++next) {
            out.push_back(next);
        }
    };
    for (records.seek_to_first(); records.valid(); records.next()) {
        pass_over(load_be<uint64_t>(records.key().data()));
        const auto bloom = bloom_of(records.value());
        if (!bloom || query.may_match(*bloom)) {
            out.push_back(next);
        }
        ++next;
    }
    pass_over(to + 1);
    return out;
}

Result<void, std::string> BlockStore::scan_logs(uint64_t number,
                                                const types::StoredLogVisitor& visit,
                                                bool fill_cache) const {
    const auto key = number_key(number);
    TRY(const auto record, get(receipts, key, fill_cache));
    if (!record || !types::visit_stored_logs(*record, visit)) {
        return damaged(receipts, key, corrupt("receipts", number));
    }
    return {};
}

Result<void, std::string> BlockStore::visit_logs(uint64_t number, const LogQuery& query,
                                                 const LogVisitor& visit) const {
    struct Match {
        types::Log log;
        size_t transaction;
        uint64_t place;
    };
    std::vector<Match> matches;
    uint64_t place = 0;
    TRY_VOID(scan_logs(number, [&](size_t transaction, const types::Log& log) {
        if (query.matches(log)) {
            matches.push_back({log, transaction, place});
        }
        ++place;
    }));
    if (matches.empty()) {
        return {};
    }
    const auto key = number_key(number);
    TRY(const auto body, get(bodies, key));
    const auto parts = body ? split_body(*body) : std::nullopt;
    const auto encoded = types::encoded_transactions(parts ? parts->block : BytesView{});
    if (!parts || encoded.size() != parts->senders.size() / Address::SIZE ||
        matches.back().transaction >= encoded.size()) {
        return damaged(bodies, key, corrupt("body or receipts", number));
    }
    Hash tx_hash;
    size_t hashed = SIZE_MAX;
    for (const Match& match : matches) {
        if (std::exchange(hashed, match.transaction) != match.transaction) {
            tx_hash = crypto::keccak256(encoded[match.transaction]);
        }
        visit({.log = match.log,
               .tx_hash = tx_hash,
               .tx_index = match.transaction,
               .log_index = match.place});
    }
    return {};
}

BlockStore::ReadResult<Hash> BlockStore::hash_of(uint64_t number) const {
    const auto key = number_key(number);
    TRY(const auto record, get(headers, key));
    if (!record) {
        return std::optional<Hash>{};
    }
    if (record->size() < Hash::SIZE) {
        return damaged(headers, key, corrupt("header", number));
    }
    return std::optional<Hash>{Hash::from(BytesView{*record}.first(Hash::SIZE))};
}

BlockStore::ReadResult<uint64_t> BlockStore::number_of(const Hash& block_hash) const {
    TRY(const auto record, get(numbers, block_hash));
    if (!record) {
        return std::optional<uint64_t>{};
    }
    if (record->size() != 8) {
        return damaged(
            numbers, block_hash,
            fmt::format("the block index record that maps hash {} to a block number is corrupt",
                        to_hex0x(block_hash)));
    }
    return std::optional<uint64_t>{load_be<uint64_t>(record->data())};
}

BlockStore::ReadResult<TxLocation> BlockStore::find_transaction(const Hash& tx_hash) const {
    TRY(const auto record, get(tx_index, tx_hash));
    if (!record) {
        return std::optional<TxLocation>{};
    }
    if (record->size() != 12) {
        return damaged(
            tx_index, tx_hash,
            fmt::format("the index record that locates transaction {} in the chain is corrupt",
                        to_hex0x(tx_hash)));
    }
    return std::optional<TxLocation>{TxLocation{.number = load_be<uint64_t>(record->data()),
                                                .index = load_be<uint32_t>(record->data() + 8)}};
}

BlockStore::ReadResult<ExecutedBlock> BlockStore::block(uint64_t number) const {
    const auto key = number_key(number);
    TRY(const auto body, get(bodies, key));
    if (!body) {
        return std::optional<ExecutedBlock>{};
    }
    TRY(const auto hash, hash_of(number));
    TRY(const auto receipt_record, get(receipts, key));
    ExecutedBlock out;
    auto outcomes = receipt_record ? decode_receipts(*receipt_record) : std::nullopt;
    if (!hash || !outcomes || !decode_body(*body, options_, out) ||
        outcomes->size() != out.senders.size()) {
        return damaged(bodies, key, corrupt("body or receipts", number));
    }
    out.receipts = *std::move(outcomes);
    out.hash = *hash;
    out.tx_hashes.reserve(out.senders.size());
    for (const auto& tx : out.block->transactions) {
        out.tx_hashes.push_back(types::transaction_hash(tx));
    }
    return std::optional<ExecutedBlock>{std::move(out)};
}

BlockStore::ReadResult<StoredBlock> BlockStore::stored_block(uint64_t number) const {
    const auto key = number_key(number);
    TRY(const auto body, get(bodies, key));
    TRY(auto receipt_record, get(receipts, key));
    if (!body && !receipt_record) {
        return std::optional<StoredBlock>{};
    }
    const auto parts = body && receipt_record ? split_body(*body) : std::nullopt;
    if (!parts) {
        return damaged(bodies, key, corrupt("body", number));
    }
    return std::optional<StoredBlock>{
        {.block = to_bytes(parts->block), .receipts = *std::move(receipt_record)}};
}

BlockStore::ReadResult<Hash> BlockStore::hash_at(std::string_view key) const {
    TRY(const auto record, get(meta, bytes_of(key)));
    if (!record) {
        return std::optional<Hash>{};
    }
    if (record->size() != Hash::SIZE) {
        return damaged(meta, bytes_of(key), fmt::format("corrupt record '{}'", key));
    }
    return std::optional<Hash>{Hash::from(*record)};
}

BlockStore::ReadResult<Hash> BlockStore::genesis() const {
    TRY(const auto guarded, hash_at(GUARDED_GENESIS_KEY));
    return guarded ? guarded : hash_at(GENESIS_KEY);
}

BlockStore::ReadResult<Hash> BlockStore::genesis_document() const {
    return hash_at(DOCUMENT_KEY);
}

BlockStore::ReadResult<BlockStore::Head> BlockStore::head() const {
    TRY(const auto record, get(meta, bytes_of(HEAD_KEY)));
    if (!record) {
        return std::optional<Head>{};
    }
    if (record->size() != HEAD_RECORD_SIZE) {
        return damaged(meta, bytes_of(HEAD_KEY), "corrupt head record");
    }
    return std::optional<Head>{Head{.number = load_be<uint64_t>(record->data()),
                                    .hash = Hash::from(BytesView{*record}.subspan(8, 32))}};
}

BlockStore::ReadResult<uint64_t> BlockStore::head_index() const {
    TRY(const auto record, get(meta, bytes_of(HEAD_KEY)));
    if (!record) {
        return std::optional<uint64_t>{};
    }
    if (record->size() != HEAD_RECORD_SIZE) {
        return damaged(meta, bytes_of(HEAD_KEY), "corrupt head record");
    }
    return std::optional<uint64_t>{load_be<uint64_t>(record->data() + 40)};
}

BlockStore::ReadResult<uint64_t> BlockStore::number_at(std::string_view key) const {
    TRY(const auto record, get(meta, bytes_of(key)));
    if (!record) {
        return std::optional<uint64_t>{};
    }
    if (record->size() != 8) {
        return damaged(meta, bytes_of(key), fmt::format("corrupt record '{}'", key));
    }
    return std::optional<uint64_t>{load_be<uint64_t>(record->data())};
}

BlockStore::ReadResult<uint64_t> BlockStore::applied_index() const {
    return number_at(APPLIED_KEY);
}

BlockStore::ReadResult<uint64_t> BlockStore::blocks_begin() const {
    return number_at(BLOCKS_BEGIN_KEY);
}

BlockStore::ReadResult<uint64_t> BlockStore::missing_history() const {
    return number_at(MISSING_HISTORY_KEY);
}

BlockStore::ReadResult<uint64_t> BlockStore::passed_fork() const {
    return number_at(PASSED_FORK_KEY);
}

void BlockStore::stage_block(WriteBatch& batch, const ExecutedBlock& block,
                             BytesView encoded) const {
    const Header& header = block.block->header;
    const auto key = number_key(header.number);
    batch.put(column(headers), key, encode_head(block.hash, encoded));
    batch.put(column(bodies), key, encode_body(block, encoded));
    batch.put(column(receipts), key, encode_receipts(block.receipts));
    stage_indexes(batch, block);
}

void BlockStore::stage_indexes(WriteBatch& batch, const ExecutedBlock& block) const {
    const Header& header = block.block->header;
    batch.put(column(numbers), block.hash, number_key(header.number));

    std::array<uint8_t, 12> location{};
    store_be(location.data(), header.number);
    // In the order of the keys, the store finds the place of each near that of the last.
    std::vector<uint32_t> order(block.tx_hashes.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, [&](uint32_t i) -> const Hash& { return block.tx_hashes[i]; });
    for (const uint32_t i : order) {
        store_be(location.data() + 8, i);
        batch.put(column(tx_index), block.tx_hashes[i], location);
    }
}

void BlockStore::stage_head(WriteBatch& batch, const ExecutedBlock& block,
                            uint64_t applied_index) const {
    Bytes head;
    append_be(head, block.block->header.number);
    append(head, block.hash);
    append_be(head, applied_index);
    batch.put(column(meta), bytes_of(HEAD_KEY), head);
    stage_applied(batch, applied_index);
}

void BlockStore::stage_genesis(WriteBatch& batch, const Hash& hash) const {
    batch.put(column(meta), bytes_of(GENESIS_KEY), hash);
}

void BlockStore::stage_guarded_genesis(WriteBatch& batch, const Hash& hash) const {
    batch.put(column(meta), bytes_of(GUARDED_GENESIS_KEY), hash);
    batch.put(column(meta), bytes_of(GENESIS_KEY), bytes_of(GENESIS_GUARD));
}

void BlockStore::stage_genesis_document(WriteBatch& batch, const Hash& digest) const {
    batch.put(column(meta), bytes_of(DOCUMENT_KEY), digest);
}

BlockStore::ReadResult<Bytes> BlockStore::members() const {
    return get(meta, bytes_of(MEMBERS_KEY));
}

void BlockStore::stage_members(WriteBatch& batch, BytesView members) const {
    batch.put(column(meta), bytes_of(MEMBERS_KEY), members);
}

void BlockStore::stage_blocks_begin(WriteBatch& batch, uint64_t number) const {
    batch.put(column(meta), bytes_of(BLOCKS_BEGIN_KEY), number_key(number));
}

void BlockStore::stage_missing_history(WriteBatch& batch, uint64_t number) const {
    batch.put(column(meta), bytes_of(MISSING_HISTORY_KEY), number_key(number));
}

void BlockStore::stage_passed_fork(WriteBatch& batch, evm::Fork fork) const {
    batch.put(column(meta), bytes_of(PASSED_FORK_KEY), number_key(static_cast<uint64_t>(fork)));
}

void BlockStore::stage_header(WriteBatch& batch, const Header& header) const {
    Bytes record = to_bytes(types::header_hash(header));
    append(record, types::encode_header(header));
    batch.put(column(headers), number_key(header.number), record);
}

Result<void, std::string> BlockStore::stage_newest(WriteBatch& batch, const BlockStore& from,
                                                   uint64_t head) const {
    const auto copy = [&](Column which, uint64_t number) -> Result<void, std::string> {
        TRY(const auto record, from.get(which, number_key(number)));
        if (!record) {
            return Err(
                fmt::format("cannot copy block {}: it is missing from the chain database", number));
        }
        batch.put(column(which), number_key(number), *record);
        return {};
    };
    for (uint64_t n = head - std::min(head, BLOCK_HASH_WINDOW); n <= head; ++n) {
        TRY_VOID(copy(headers, n));
    }
    TRY_VOID(copy(bodies, head));
    TRY_VOID(copy(receipts, head));
    TRY(const auto newest, from.block(head));
    if (newest) {
        stage_indexes(batch, *newest);
    }
    stage_blocks_begin(batch, head);
    return {};
}

void BlockStore::stage_applied(WriteBatch& batch, uint64_t applied_index) const {
    batch.put(column(meta), bytes_of(APPLIED_KEY), number_key(applied_index));
}

}  // namespace otento::chain
