// eth_sendRawTransaction: into this node's pool; the hash says that another member has it, too.
// eth_sendRawTransactionSync (EIP-7966) answers with the receipt.
#include <common/base/hex.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>
#include <server/rpc/submission/submit.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

void eth_send_raw_transaction(Context& context, const Params& params, Reply reply) {
    auto encoded = params.required(0, jsonrpc::decode_data);
    if (!encoded) {
        reply(Err(encoded.error()));
        return;
    }
    // Most clients ask for the receipt next. The lease for that is renewed while they wait.
    if (consistency::Service* const sessions = context.backend.sessions()) {
        sessions->expect_read();
    }
    submit(context.backend, context.options, *std::move(encoded), std::move(reply));
}

Result<uint64_t, jsonrpc::Cause> decode_milliseconds(jsonrpc::Value value) {
    return jsonrpc::decode_number64(value,
                                    "expected a number of milliseconds to wait for the receipt");
}

Error not_in_time(const Hash& hash) {
    return {.code = jsonrpc::SYNC_TIMEOUT,
            .message =
                "The transaction was added to the transaction pool but wasn't processed in time: "
                "request its receipt later, or call otento_whyPending to see why it is pending",
            .data = '"' + to_hex0x(hash) + '"'};
}

Outcome receipt_by_now(const ReceiptFormat& format, const Hash& hash) {
    const auto view = format.backend.view();
    TRY(const auto mined, find_just_mined(*view, hash));
    if (!mined) {
        return Err(not_in_time(hash));
    }
    Writer out;
    write_receipt_of(format, *view, *mined, out);
    return out.take();
}

void eth_send_raw_transaction_sync(Context& context, const Params& params, Reply reply) {
    auto encoded = params.required(0, jsonrpc::decode_data);
    const auto timeout = params.optional(1, decode_milliseconds);
    if (!encoded || !timeout) {
        reply(Err(encoded ? timeout.error() : encoded.error()));
        return;
    }
    if (const auto checked = check_submission(context.backend, *encoded, context.options);
        !checked) {
        reply(Err(checked.error()));
        return;
    }
    const Options& options = context.options;
    const uint64_t wanted_ms = timeout->value_or(0);
    const uint64_t patience_ms =
        wanted_ms == 0 ? options.sync_timeout_ms : std::min(wanted_ms, options.sync_timeout_max_ms);
    const uint64_t deadline_ns = context.clock.monotonic_ns() + patience_ms * 1'000'000;
    Backend& backend = context.backend;
    const auto send_receipt = [&options, format = ReceiptFormat(context), reply](const Hash& hash) {
        if (options.revert_reasons && options.executor) {
            // A revert reason needs the block executed again, which must not hold up the relay.
            options.executor([format, hash, reply] { reply(receipt_by_now(format, hash)); });
        } else {
            reply(receipt_by_now(format, hash));
        }
    };
    backend.submit_transaction(
        *std::move(encoded), [&backend, deadline_ns, send_receipt,
                              reply = std::move(reply)](const SubmitAnswer& answer) {
            // It is kept until it is committed, whoever leads by then. Who calls again, having lost
            // the connection, gets the receipt all the same.
            if (answer.accepted || answer.known) {
                backend.await_block(answer.hash, deadline_ns,
                                    [send_receipt, hash = answer.hash] { send_receipt(hash); });
            } else {
                reply(Err(submit_error(answer.error, answer.code)));
            }
        });
}

}  // namespace

void add_send_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_sendRawTransaction",
         .reads = Reads::nothing,
         .signature = "data -> transaction hash",
         .summary = "Submits a signed transaction and returns its hash once it is stored durably.",
         .async = eth_send_raw_transaction},
        {.name = "eth_sendRawTransactionSync",
         .reads = Reads::nothing,
         .signature = "data, [milliseconds] -> receipt",
         .summary = "Submits a signed transaction and returns its receipt once it is in a block, "
                    "or error 4 with its hash after the timeout (EIP-7966).",
         .async = eth_send_raw_transaction_sync,
         .shows_newest_block = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
