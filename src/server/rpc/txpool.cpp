// Implements the txpool_* methods, which show this node's transaction pool in geth's format.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <common/jsonrpc/forms.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <span>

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

/// Writes one sender's executable or non-executable transactions as {nonce: transaction}.
void write_by_nonce(std::span<const Entry> entries, bool executable, WriteTransaction write,
                    Writer& out) {
    out.begin_object();
    for (const Entry& entry : entries) {
        if (entry.executable == executable) {
            out.key(std::to_string(entry.tx->tx.nonce));
            write(*entry.tx, out);
        }
    }
    out.end_object();
}

/// Writes the executable or non-executable transactions as {sender: {nonce: transaction}}.
void write_by_sender(std::span<const Entry> entries, bool executable, WriteTransaction write,
                     Writer& out) {
    out.begin_object();
    while (!entries.empty()) {
        const Address& sender = entries[0].tx->sender;
        const auto end = std::ranges::find_if(
            entries, [&](const Entry& entry) { return entry.tx->sender != sender; });
        const auto own = entries.first(static_cast<size_t>(end - entries.begin()));
        if (std::ranges::any_of(
                own, [&](const Entry& entry) { return entry.executable == executable; })) {
            out.key(checksummed(sender));
            write_by_nonce(own, executable, write, out);
        }
        entries = entries.subspan(own.size());
    }
    out.end_object();
}

Answer write_pool(const Context& context, WriteTransaction write, Writer& out) {
    const auto content = pool_content(context, std::nullopt);
    out.begin_object();
    out.key("pending");
    write_by_sender(content, true, write, out);
    out.key("queued");
    write_by_sender(content, false, write, out);
    out.end_object();
    return {};
}

Answer txpool_content(Context& context, const Params&, Writer& out) {
    return write_pool(context, write_pooled, out);
}

Answer txpool_inspect(Context& context, const Params&, Writer& out) {
    return write_pool(context, write_line, out);
}

Answer txpool_content_from(Context& context, const Params& params, Writer& out) {
    TRY(const auto sender, params.required(0, jsonrpc::decode_address));
    const auto content = pool_content(context, sender);
    out.begin_object();
    out.key("pending");
    write_by_nonce(content, true, write_pooled, out);
    out.key("queued");
    write_by_nonce(content, false, write_pooled, out);
    out.end_object();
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
         .signature = "-> numbers of pending and queued transactions",
         .summary = "Returns the numbers of executable (pending) and non-executable (queued) "
                    "transactions in this node's pool.",
         .sync = txpool_status},
        {.name = "txpool_content",
         .signature = "-> transactions by sender and nonce",
         .summary = "Returns all transactions in this node's pool, grouped by sender and nonce.",
         .sync = txpool_content,
         .slow = true},
        {.name = "txpool_contentFrom",
         .signature = "address -> its transactions by nonce",
         .summary = "Returns one sender's transactions in this node's pool, by nonce.",
         .sync = txpool_content_from,
         .slow = true},
        {.name = "txpool_inspect",
         .signature = "-> transactions by sender and nonce, one line each",
         .summary = "Returns a one-line summary of each transaction in this node's pool, grouped "
                    "by sender and nonce.",
         .sync = txpool_inspect,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
