// The JSON-RPC client through which the wallet reads the chain and sends transactions.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/base/uint256.hpp>
#include <common/client/transport.hpp>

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
};

/// An event log entry that a contract emitted.
struct Log {
    uint64_t block = 0;
    uint64_t position = 0;  ///< The index of the log within its block.
    Hash transaction{};
    std::vector<Hash> topics{};
    Bytes data{};
};

/// What a node's error for eth_sendRawTransaction means to a sender that resends transactions.
enum class SendError {
    already_known,  ///< The transaction is already in the node's pool.
    nonce_too_low,  ///< A transaction with this nonce is in a block; the receipt has the outcome.
    rejected,       ///< The node did not accept the transaction for another reason.
};
/// Classifies the error message of eth_sendRawTransaction. geth and compatible nodes use the error
/// code -32000 for all of these cases, so geth's message texts are the only way to tell them apart.
[[nodiscard]] SendError classify_send_error(std::string_view message) noexcept;

/// Sends JSON-RPC requests to a list of nodes, and fails over to the next node when one does not
/// respond. Not thread-safe.
class NodeClient {
  public:
    explicit NodeClient(std::vector<std::string> urls) : urls_(std::move(urls)) {}

    /// Returns the chain ID.
    [[nodiscard]] Result<uint64_t, std::string> chain_id();
    /// Returns the number of the latest block.
    [[nodiscard]] Result<uint64_t, std::string> head();
    /// Returns the number of transactions from `account` that are included in blocks.
    [[nodiscard]] Result<uint64_t, std::string> next_nonce(const Address& account);
    /// Runs each read-only call against `contract` and returns the first word of each result. Fails
    /// if any call fails or returns no data.
    /// @param block  The block whose state is read. Empty means the latest block.
    [[nodiscard]] Result<std::vector<uint256>, std::string> call(
        const Address& contract, const std::vector<Bytes>& calls,
        std::optional<uint64_t> block = {});
    /// Simulates a call on the latest state and returns its revert data, which is empty if the call
    /// succeeds or the node reports an error without revert data.
    [[nodiscard]] Result<Bytes, std::string> revert_data(const Address& from,
                                                         const Address& contract,
                                                         const Bytes& data);

    /// Sends signed transactions in order and returns one string for each: the node's rejection
    /// message, or an empty string if the node accepted the transaction or already had it.
    [[nodiscard]] Result<std::vector<std::string>, std::string> send(
        std::span<const std::string> raw_hex);
    /// Returns the receipt of each transaction, or nothing for one that is not in a block yet.
    [[nodiscard]] Result<std::vector<std::optional<Receipt>>, std::string> receipts(
        std::span<const Hash> transactions);
    /// Returns the logs that `contract` emitted in blocks `from` to `to`, inclusive.
    [[nodiscard]] Result<std::vector<Log>, std::string> logs(const Address& contract, uint64_t from,
                                                             uint64_t to);
    /// Returns the timestamp of each block in Unix milliseconds.
    [[nodiscard]] Result<std::vector<uint64_t>, std::string> block_times_ms(
        std::span<const uint64_t> blocks);

  private:
    /// Sends a JSON-RPC batch and returns the response text. Tries each node at most once.
    [[nodiscard]] Result<std::string, std::string> exchange(std::string_view calls);

    std::vector<std::string> urls_;
    /// The index in `urls_` of the blockchain node to which requests are currently sent.
    size_t current_ = 0;
    std::unique_ptr<client::Transport> transport_;
};

}  // namespace otento::coin
