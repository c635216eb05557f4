// Blocks, receipts and their indexes in column families of the key-value store. Layout (README.md):
//   headers   number (8 bytes, big-endian) -> hash (32) || header RLP
//   bodies    number -> sender count (4) || senders (20 each) || block RLP
//   receipts  number -> RLP list of stored receipts
//   tx_index  transaction hash -> number (8) || index (4)
//   numbers   block hash -> number (8)
//   meta      "genesis" -> hash, "document" -> digest of the genesis document, "head" -> number (8)
//   || hash || applied index (8), "applied" -> index (8), "members" -> bytes of consensus,
//   "blocks_begin" -> number (8), "missing_history" -> number (8)
#pragma once

#include <ledger/chain/chain_view.hpp>
#include <ledger/database/key_value_store.hpp>
#include <ledger/evm/fork.hpp>

#include <string>

namespace otento::chain {

inline constexpr uint64_t BLOCK_HASH_WINDOW = 256;  ///< Yellow Paper 9.4, BLOCKHASH

/// A block as it travels to nodes that lack it.
struct StoredBlock {
    Bytes block;     ///< RLP.
    Bytes receipts;  ///< RLP list of stored receipts.
    friend bool operator==(const StoredBlock&, const StoredBlock&) = default;
};

/// Empty if the list does not decode.
[[nodiscard]] std::optional<std::vector<Receipt>> decode_receipts(BytesView record);

/// Returns the RLP list of stored receipts.
[[nodiscard]] Bytes encode_receipts(const std::vector<Receipt>& receipts);

/// Reading is thread-safe; staging belongs to the ledger thread. Records that cannot be read are
/// errors in words, and reported as damage of the key-value store.
class BlockStore {
  public:
    struct Head {
        uint64_t number = 0;
        Hash hash;
    };
    template <typename T>
    using ReadResult = Result<std::optional<T>, std::string>;

    /// In the order in which they must be opened.
    [[nodiscard]] static std::vector<database::ColumnFamily> column_families();
    /// Of a whole chain's store: those of state::Store, and ours from first_column() on.
    [[nodiscard]] static std::vector<database::ColumnFamily> chain_columns();
    [[nodiscard]] static database::ColumnId first_column();
    /// The last one; see log_index.hpp.
    [[nodiscard]] static database::ColumnId log_index_column();
    /// Those that hold the blocks themselves: a state is whole without them.
    [[nodiscard]] static std::vector<database::ColumnId> block_columns();
    /// Returns the columns that map a transaction hash and a block hash to a block number. Each of
    /// their values starts with that number.
    [[nodiscard]] static std::vector<database::ColumnId> hash_index_columns();
    /// Number of the block whose header, body or receipts are damaged; empty if it is something
    /// else.
    [[nodiscard]] static std::optional<uint64_t> block_of(const database::Damage& damage);

    /// @param kv     Outlives the store.
    /// @param first  Column of the first of column_families().
    BlockStore(const database::KeyValueStore& kv, database::ColumnId first,
               types::DecodeOptions options) noexcept
        : kv_(kv), first_(first), options_(options) {}

    // Reading; empty if there is no such thing.

    [[nodiscard]] ReadResult<ExecutedBlock> block(uint64_t number) const;
    /// The same in the bytes of the store.
    [[nodiscard]] ReadResult<StoredBlock> stored_block(uint64_t number) const;
    [[nodiscard]] ReadResult<Header> header(uint64_t number) const;
    [[nodiscard]] ReadResult<Hash> hash_of(uint64_t number) const;
    /// Those whose bloom may match, and those that cannot be looked at.
    [[nodiscard]] std::vector<uint64_t> blocks_by_bloom(uint64_t from, uint64_t to,
                                                        const LogQuery& query) const;
    /// All logs of a block that has to be here.
    [[nodiscard]] Result<void, std::string> scan_logs(uint64_t number,
                                                      const types::StoredLogVisitor& visit,
                                                      bool fill_cache = true) const;
    /// The matching ones, without decoding the block.
    [[nodiscard]] Result<void, std::string> visit_logs(uint64_t number, const LogQuery& query,
                                                       const LogVisitor& visit) const;
    /// For a block that has to be here and is not.
    void report_missing(uint64_t number) const;
    [[nodiscard]] ReadResult<uint64_t> number_of(const Hash& block_hash) const;
    [[nodiscard]] ReadResult<TxLocation> find_transaction(const Hash& tx_hash) const;
    [[nodiscard]] ReadResult<Hash> genesis() const;
    /// Digest of a document that is known to make the genesis block.
    [[nodiscard]] ReadResult<Hash> genesis_document() const;
    [[nodiscard]] ReadResult<Head> head() const;
    /// Log index of the last consensus entry applied; and of the one that carried the head.
    [[nodiscard]] ReadResult<uint64_t> applied_index() const;
    [[nodiscard]] ReadResult<uint64_t> head_index() const;

    /// See ChainView::blocks_begin().
    [[nodiscard]] ReadResult<uint64_t> blocks_begin() const;
    /// Returns the stored value of ChainView::missing_history().
    [[nodiscard]] ReadResult<uint64_t> missing_history() const;
    /// Returns the newest fork that a stored block under Otento's rules is known to have had, as
    /// the value of its enumerator. Earlier releases recorded none.
    [[nodiscard]] ReadResult<uint64_t> passed_fork() const;

    /// What the last stage_members() of a written batch was given.
    [[nodiscard]] ReadResult<Bytes> members() const;

    // Writing.

    /// @param encoded  RLP of the block.
    void stage_block(database::WriteBatch& batch, const ExecutedBlock& block,
                     BytesView encoded) const;
    void stage_head(database::WriteBatch& batch, const ExecutedBlock& block,
                    uint64_t applied_index) const;
    void stage_genesis(database::WriteBatch& batch, const Hash& hash) const;
    void stage_genesis_document(database::WriteBatch& batch, const Hash& digest) const;
    void stage_applied(database::WriteBatch& batch, uint64_t applied_index) const;
    void stage_members(database::WriteBatch& batch, BytesView members) const;
    void stage_blocks_begin(database::WriteBatch& batch, uint64_t number) const;
    void stage_missing_history(database::WriteBatch& batch, uint64_t number) const;
    /// Stores the genesis hash so that releases without rule changes cannot open the database.
    void stage_guarded_genesis(database::WriteBatch& batch, const Hash& hash) const;
    void stage_passed_fork(database::WriteBatch& batch, evm::Fork fork) const;
    /// Adds a header without its block.
    void stage_header(database::WriteBatch& batch, const Header& header) const;
    /// What a chain needs of its blocks to go on from `head`: that one with its index entries, and
    /// the headers that BLOCKHASH can ask for.
    [[nodiscard]] Result<void, std::string> stage_newest(database::WriteBatch& batch,
                                                         const BlockStore& from,
                                                         uint64_t head) const;

  private:
    enum Column : database::ColumnId {
        headers,
        bodies,
        receipts,
        tx_index,
        numbers,
        meta,
        log_index
    };
    [[nodiscard]] database::ColumnId column(Column which) const noexcept { return first_ + which; }
    [[nodiscard]] Result<std::optional<Bytes>, std::string> get(Column which, BytesView key,
                                                                bool fill_cache = true) const;
    void stage_indexes(database::WriteBatch& batch, const ExecutedBlock& block) const;
    /// A record that is there and does not decode.
    [[nodiscard]] Err<std::string> damaged(Column which, BytesView key, std::string text) const;
    /// A hash kept in `meta`.
    [[nodiscard]] ReadResult<Hash> hash_at(std::string_view key) const;
    /// A number kept in `meta`.
    [[nodiscard]] ReadResult<uint64_t> number_at(std::string_view key) const;

    const database::KeyValueStore& kv_;
    database::ColumnId first_;
    types::DecodeOptions options_;
};

}  // namespace otento::chain
