// Implements the txpool_* methods, which show this node's transaction pool in geth's format.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/eth_json/forms.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/dispatch/result_stream.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

#include <optional>
#include <utility>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
using Entry = txpool::PoolIndex::Entry;
using WriteTransaction = void (*)(const types::RecoveredTransaction&, Writer&);

/// Returns the address in hex with the mixed-case checksum of EIP-55.
std::string checksummed(const Address& address) {
    std::string digits = to_hex(address);
    const std::string hash = to_hex(crypto::keccak256(bytes_of(digits)));
    for (size_t i = 0; i < digits.size(); ++i) {
        if (digits[i] >= 'a' && hash[i] >= '8') {
            digits[i] = static_cast<char>(digits[i] - 'a' + 'A');
        }
    }
    return "0x" + digits;
}

void write_line(const types::RecoveredTransaction& tx, Writer& out) {
    const types::Transaction& what = tx.tx;
    out.string(fmt::format(
        "{}: {} wei + {} gas × {} wei", what.to ? checksummed(*what.to) : "contract creation",
        what.value.to_decimal(), what.gas_limit, what.max_fee_per_gas.to_decimal()));
}

/// Writes a snapshot of the pool as {"pending": group, "queued": group}. A group is
/// {sender: {nonce: transaction}}, or {nonce: transaction} for the snapshot of one sender.
class PoolContent final : public ResultStream {
  public:
    PoolContent(const Context& context, const std::optional<Address>& sender,
                WriteTransaction write_transaction)
        : entries_(pool_content(context, sender)),
          by_sender_(!sender),
          write_transaction_(write_transaction) {}

    Result<bool, Error> write(const Context& /*context*/, ChunkSize size, Writer& out) override {
        if (!std::exchange(started_, true)) {
            out.begin_object().key("pending").begin_object();
        }
        while (write_group(size.target, out)) {
            if (!std::exchange(executable_, false)) {
                out.end_object();
                return true;
            }
            out.key("queued").begin_object();
            next_ = 0;
        }
        return false;
    }

    /// The snapshot keeps transactions alive that have left the pool, both decoded and encoded.
    [[nodiscard]] size_t retained_bytes() const override {
        size_t sum = 0;
        for (const Entry& entry : entries_) {
            sum += sizeof(types::RecoveredTransaction) + 2 * entry.tx->encoded->size();
        }
        return sum;
    }

  private:
    /// Continues the current group until `out` has `bytes_max` bytes. Returns true if it is closed.
    bool write_group(size_t bytes_max, Writer& out) {
        for (; next_ < entries_.size(); ++next_) {
            if (entries_[next_].executable != executable_) {
                continue;
            }
            if (out.size() >= bytes_max) {
                return false;
            }
            const types::RecoveredTransaction& tx = *entries_[next_].tx;
            if (by_sender_ && (open_sender_ == nullptr || *open_sender_ != tx.sender)) {
                close_sender(out);
                out.key(checksummed(tx.sender)).begin_object();
                open_sender_ = &tx.sender;
            }
            out.key(std::to_string(tx.tx.nonce));
            write_transaction_(tx, out);
        }
        close_sender(out);
        out.end_object();
        return true;
    }

    void close_sender(Writer& out) {
        if (std::exchange(open_sender_, nullptr) != nullptr) {
            out.end_object();
        }
    }

    const std::vector<Entry> entries_;  ///< Sorted by sender and nonce.
    const bool by_sender_;
    const WriteTransaction write_transaction_;
    bool started_ = false;
    bool executable_ = true;  ///< True while the group "pending" is written.
    size_t next_ = 0;
    const Address* open_sender_ = nullptr;  ///< The sender whose object is being written.
};

Answer txpool_content(Context& context, const Params&, Writer&) {
    context.stream = std::make_shared<PoolContent>(context, std::nullopt, write_pooled);
    return {};
}

Answer txpool_inspect(Context& context, const Params&, Writer&) {
    context.stream = std::make_shared<PoolContent>(context, std::nullopt, write_line);
    return {};
}

Answer txpool_content_from(Context& context, const Params& params, Writer&) {
    TRY(const auto sender, params.required(0, jsonrpc::decode_address));
    context.stream = std::make_shared<PoolContent>(context, sender, write_pooled);
    return {};
}

Answer txpool_status(Context& context, const Params&, Writer& out) {
    const txpool::PoolCounts counts = pool_counts(context);
    out.begin_object();
    out.member("pending", counts.executable);
    out.member("queued", counts.queued);
    out.end_object();
    return {};
}

}  // namespace

void add_txpool_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "txpool_status",
         .reads = Reads::pool,
         .signature = "-> numbers of pending and queued transactions",
         .summary = "Returns the numbers of executable (pending) and non-executable (queued) "
                    "transactions in this node's pool.",
         .sync = txpool_status},
        {.name = "txpool_content",
         .reads = Reads::pool,
         .signature = "-> transactions by sender and nonce",
         .summary = "Returns all transactions in this node's pool, grouped by sender and nonce.",
         .sync = txpool_content,
         .slow = true},
        {.name = "txpool_contentFrom",
         .reads = Reads::pool_of_address,
         .signature = "address -> its transactions by nonce",
         .summary = "Returns one sender's transactions in this node's pool, by nonce.",
         .sync = txpool_content_from,
         .slow = true},
        {.name = "txpool_inspect",
         .reads = Reads::pool,
         .signature = "-> transactions by sender and nonce, one line each",
         .summary = "Returns a one-line summary of each transaction in this node's pool, grouped "
                    "by sender and nonce.",
         .sync = txpool_inspect,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
