// The JSON-RPC client through which the wallet reads the chain and sends transactions.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/base/uint256.hpp>
#include <common/client/transport.hpp>
#include <wallet/messages/ids.hpp>

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace otento::coin {

/// The parts of a transaction receipt that the wallet uses.
struct Receipt {
    uint64_t block = 0;
    bool succeeded = false;
    Address contract{};  ///< The deployed contract, or the zero address if there is none.
    Hash block_hash{};
    uint64_t position = 0;  ///< The index in its block of the transaction's first log, or 0.
};

/// A transaction whose outcome is wanted.
struct SentTransaction {
    Address sender{};
    Hash hash{};
    uint64_t nonce = 0;
};

/// What one node knows about a transaction.
struct TransactionState {
    /// The sender's next nonce. It is read before the receipt, so a transaction with a lower nonce
    /// and no receipt has lost its nonce to another transaction.
    uint64_t next_nonce = 0;
    std::optional<Receipt> receipt{};
    uint64_t head = 0;  ///< The node's latest block, read after the nonce.
};

/// The parts of a block that the wallet uses.
struct BlockHeader {
    uint64_t number = 0;
    Hash hash{};
    uint64_t time_ms = 0;  ///< The timestamp in Unix milliseconds.
};

/// A call to simulate in order to learn why it reverts.
struct Simulation {
    Address from{};
    Bytes data{};
    std::optional<uint64_t> block{};  ///< The block whose state is used. Empty means the latest.
};

/// An event log entry that a contract emitted.
struct Log {
    uint64_t block = 0;
    uint64_t position = 0;  ///< The index of the log within its block.
    Hash transaction{};
    std::vector<Hash> topics{};
    Bytes data{};
};

/// Selects the logs of a contract.
struct LogQuery {
    Address contract{};
    uint64_t first = 0;               ///< The first block.
    uint64_t last = 0;                ///< The last block, inclusive, or NodeClient::LATEST.
    std::vector<Hash> topics{};       ///< A log matches if its first topic is one of these.
    std::vector<uint64_t> headers{};  ///< The blocks whose headers are read along with the logs.
    /// A sent transaction in hexadecimal, or empty. The node first waits up to `await_ms` for its
    /// block (EIP-7966), unless it rejects the transaction or lacks that method.
    std::string awaited{};
    uint32_t await_ms = 0;
};

/// Logs, and the headers from the same node. There are no logs if the node lacks one of the blocks.
struct LogPage {
    std::vector<Log> logs{};
    std::vector<std::optional<BlockHeader>> headers{};
};

/// What a node's error for eth_sendRawTransaction means to a sender that resends transactions.
enum class SendError {
    already_known,  ///< The transaction is already in the node's pool.
    nonce_too_low,  ///< A transaction with this nonce is in a block, but it may be another one.
    rejected,       ///< The node did not accept the transaction for another reason.
};
/// Classifies the error message of eth_sendRawTransaction. geth and compatible nodes use the error
/// code -32000 for all of these cases, so geth's message texts are the only way to tell them apart.
[[nodiscard]] SendError classify_send_error(std::string_view message) noexcept;

/// A holder's entry in a token contract's mapping of balances.
struct TokenBalance {
    Address contract{};
    Address holder{};
    uint64_t mapping_slot = 0;  ///< The storage slot of the mapping.
};

/// Why a node returned no proof.
struct ProofError {
    enum class Kind {
        not_attested_yet,  ///< The node's newest checkpoint does not cover the block.
        not_set_up,        ///< The node has no checkpoint, or does not serve proofs at all.
        other,
    };
    Kind kind = Kind::other;
    Message message{};
};

/// Sends JSON-RPC requests to a list of nodes, and fails over to the next node when one does not
/// respond. It splits long lists of calls into batches that nodes accept. Not thread-safe.
class NodeClient {
  public:
    explicit NodeClient(std::vector<std::string> urls, uint32_t timeout_ms = 10'000)
        : urls_(std::move(urls)), timeout_ms_(timeout_ms) {}

    /// Returns false if no node responded to the latest request, not even with an error.
    [[nodiscard]] bool responding() const noexcept { return responding_; }
    /// Sends the following requests to the next node in the list.
    void use_next_node();

    /// Returns the chain ID.
    [[nodiscard]] Result<uint64_t, Message> chain_id();
    /// Returns the number of the latest block.
    [[nodiscard]] Result<uint64_t, Message> head();
    /// Returns true if the node reports that it is still catching up with its cluster.
    [[nodiscard]] Result<bool, Message> syncing();
    /// Returns the number of transactions from `account` that are included in blocks.
    [[nodiscard]] Result<uint64_t, Message> next_nonce(const Address& account);
    /// Runs each read-only call against `contract` and returns the first word of each result. Fails
    /// if any call fails or returns no data.
    /// @param block  The block whose state is read. Empty means the latest block.
    [[nodiscard]] Result<std::vector<uint256>, Message> call(const Address& contract,
                                                             const std::vector<Bytes>& calls,
                                                             std::optional<uint64_t> block = {});
    /// Simulates each call and returns its revert data, which is empty if the call succeeds or the
    /// node reports an error without revert data.
    [[nodiscard]] Result<std::vector<Bytes>, Message> revert_data(
        const Address& contract, std::span<const Simulation> calls);

    /// Sends signed transactions in order and returns one string for each: the node's rejection
    /// message, or an empty string if the node accepted the transaction or has it in its pool.
    [[nodiscard]] Result<std::vector<std::string>, Message> send(
        std::span<const std::string> raw_hex);
    /// Returns the receipt of each transaction, or nothing for one that is not in a block yet.
    [[nodiscard]] Result<std::vector<std::optional<Receipt>>, Message> receipts(
        std::span<const Hash> transactions);
    /// Returns the state of each transaction and its sender.
    [[nodiscard]] Result<std::vector<TransactionState>, Message> transaction_states(
        std::span<const SentTransaction> transactions);
    /// Returns the signed bytes of each transaction, or no bytes if the node does not provide them.
    [[nodiscard]] Result<std::vector<Bytes>, Message> raw_transactions(
        std::span<const Hash> transactions);
    /// Returns the logs and headers that `query` selects.
    [[nodiscard]] Result<LogPage, Message> logs(const LogQuery& query);
    /// Returns the header of each block, or nothing for a block that the node does not have. The
    /// number LATEST stands for the node's latest block.
    [[nodiscard]] Result<std::vector<std::optional<BlockHeader>>, Message> headers(
        std::span<const uint64_t> blocks);
    static constexpr uint64_t LATEST = UINT64_MAX;

    /// Returns true if the node has a signed checkpoint, from which it can make proofs.
    [[nodiscard]] Result<bool, Message> has_checkpoint();
    /// Returns the proof file of a transaction and its receipt.
    [[nodiscard]] Result<std::string, ProofError> transaction_proof(const Hash& transaction);
    /// Returns the proof file of a token balance at the last block of the newest checkpoint.
    [[nodiscard]] Result<std::string, ProofError> token_balance_proof(const TokenBalance& balance);

  private:
    class Batch;
    class Responses;
    /// Sends a batch and returns its responses. Tries each node at most once.
    [[nodiscard]] Result<Responses, Message> exchange(Batch& batch);
    /// Makes the calls for `count` items in as many batches as necessary. `add(batch, i)` adds the
    /// calls of item `i`, and `read(responses, first)` returns its result, given the index of its
    /// first call.
    template <typename T, typename Add, typename Read>
    [[nodiscard]] Result<std::vector<T>, Message> for_each(size_t count, const Add& add,
                                                           const Read& read);
    /// Sends a batch whose only call is otento_proof, and returns the proof file.
    [[nodiscard]] Result<std::string, ProofError> exchange_proof(Batch& batch);
    /// Makes one call and returns the text of its result.
    [[nodiscard]] Result<std::string, Message> call_method(
        std::string_view method, std::initializer_list<std::string_view> parameters = {});

    std::vector<std::string> urls_;
    uint32_t timeout_ms_;
    /// The index in `urls_` of the blockchain node to which requests are currently sent.
    size_t current_ = 0;
    bool responding_ = true;
    std::unique_ptr<client::Transport> transport_;
};

}  // namespace otento::coin
