// JSON forms of blocks, transactions, receipts and logs
// (docs/reference/json-rpc-protocol.md#object-forms).
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <ledger/types/block.hpp>

#include <span>

namespace otento::eth_json {

using jsonrpc::Writer;

/// When a block was made, as answers show it.
struct BlockTime {
    uint64_t timestamp = 0;              ///< In the unit that clients expect.
    std::optional<uint64_t> nanos = {};  ///< Where more is known: `timestampNanos`.
};

/// Where a transaction was mined.
struct MinedAt {
    Hash block_hash = {};
    uint64_t block_number = 0;
    uint64_t block_timestamp = 0;
    uint64_t index = 0;
    uint256 base_fee = {};  ///< 0 before London.
    bool free_gas = false;  ///< Prices were offered and not charged.
};

/// Price per gas that is paid: EIP-1559. Without a base fee the cap of the older types is the
/// price.
[[nodiscard]] uint256 effective_gas_price(const types::Transaction& tx,
                                          const uint256& base_fee) noexcept;
/// The same of one that is mined; 0 where gas is free.
[[nodiscard]] uint256 effective_gas_price(const types::Transaction& tx,
                                          const MinedAt& mined) noexcept;

/// @param mined  Null while pending: the place is null and gasPrice the cap.
void write_transaction(Writer& out, const types::Transaction& tx, const Hash& hash,
                       const Address& from, const MinedAt* mined);

/// What a receipt needs besides itself.
struct ReceiptContext {
    const types::Transaction& tx;
    Hash tx_hash = {};
    Address from = {};
    MinedAt mined;
    uint64_t first_log_index = 0;  ///< Within the block.
    uint256 blob_gas_price = {};   ///< For type 3.
    BytesView revert_reason = {};  ///< The data of the transaction's REVERT; omitted if empty.
};
void write_receipt(Writer& out, const types::Receipt& receipt, const ReceiptContext& context);

/// Where a log was emitted.
struct LogPlace {
    Hash block_hash = {};
    uint64_t block_number = 0;
    uint64_t block_timestamp = 0;
    Hash tx_hash = {};
    uint64_t tx_index = 0;
    uint64_t log_index = 0;  ///< Within the block.
};
void write_log(Writer& out, const types::Log& log, const LogPlace& place);

/// What a block needs besides itself.
struct BlockContext {
    Hash hash = {};
    std::span<const Hash> tx_hashes = {};
    std::span<const Address> senders = {};  ///< Only for full transactions.
    uint64_t encoded_size = 0;
    std::optional<BlockTime> time = {};  ///< Absent: the header's number.
    bool full = false;                   ///< Transactions as objects, else hashes.
    bool pending = false;                ///< hash, nonce and miner are null.
    bool free_gas = false;               ///< As in MinedAt.
    std::optional<uint256> total_difficulty = {};
};
void write_block(Writer& out, const types::Block& block, const BlockContext& context);
/// The same within an object that has more.
void write_block_members(Writer& out, const types::Block& block, const BlockContext& context);
/// A block without size, transactions, uncles and withdrawals.
void write_header(Writer& out, const types::Header& header, const Hash& hash,
                  const BlockTime& time);

void write_access_list(Writer& out, const types::AccessList& list);

}  // namespace otento::eth_json
