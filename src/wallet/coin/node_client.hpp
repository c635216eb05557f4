// What a wallet asks of the ledger's nodes, over JSON-RPC.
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

struct Receipt {
    uint64_t block = 0;
    bool succeeded = false;
    Address contract{};  ///< That it made.
};

struct Log {
    uint64_t block = 0;
    uint64_t position = 0;  ///< In the block.
    Hash transaction{};
    std::vector<Hash> topics{};
    Bytes data{};
};

/// One thread. A question that a node does not answer goes to the next one.
class NodeClient {
  public:
    explicit NodeClient(std::vector<std::string> urls) : urls_(std::move(urls)) {}

    [[nodiscard]] Result<uint64_t, std::string> chain_id();
    [[nodiscard]] Result<uint64_t, std::string> head();
    [[nodiscard]] Result<uint64_t, std::string> next_nonce(const Address& account);
    /// The number that a contract answers to each question. An error if any has none.
    /// @param block  As it was after that one; empty: as it is.
    [[nodiscard]] Result<std::vector<uint256>, std::string> call(
        const Address& contract, const std::vector<Bytes>& calls,
        std::optional<uint64_t> block = {});
    /// What a call that would be refused gives for a reason.
    [[nodiscard]] Result<Bytes, std::string> revert_data(const Address& from, const Address& contract,
                                                    const Bytes& data);

    /// Hands over signed transactions, in their order. What a node says against each; empty: it has
    /// it now, or had it.
    [[nodiscard]] Result<std::vector<std::string>, std::string> send(
        std::span<const std::string> raw_hex);
    [[nodiscard]] Result<std::vector<std::optional<Receipt>>, std::string> receipts(
        std::span<const Hash> transactions);
    [[nodiscard]] Result<std::vector<Log>, std::string> logs(const Address& contract, uint64_t from,
                                                             uint64_t to);
    /// When these blocks were made, in milliseconds of Unix time.
    [[nodiscard]] Result<std::vector<uint64_t>, std::string> block_times_ms(
        std::span<const uint64_t> blocks);

  private:
    /// @param calls  A JSON-RPC batch with the ids 0, 1, …
    [[nodiscard]] Result<std::string, std::string> exchange(std::string_view calls);

    std::vector<std::string> urls_;
    size_t current_ = 0;  ///< Who answered last.
    std::unique_ptr<client::Transport> transport_;
};

}  // namespace otento::coin
