// Implements eth_newFilter and the related methods for clients that poll.
#include <server/rpc/errors.hpp>
#include <server/rpc/filters.hpp>
#include <server/rpc/log_filter.hpp>
#include <server/rpc/lookup.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;
Error filter_not_found() {
    return server_error("filter not found");
}

Answer install(Context& context, Filter filter, Writer& out) {
    TRY(const auto id, context.filters.add(std::move(filter)));
    out.string(id);
    return {};
}

Answer eth_new_filter(Context& context, const Params& params, Writer& out) {
    TRY(auto filter, params.required(0, jsonrpc::decode_log_filter));
    TRY_VOID(check_terms(filter, context.options.log_terms_max));
    return install(context,
                   {.kind = Filter::Kind::logs,
                    .logs = std::move(filter),
                    .next = context.view->head_number() + 1},
                   out);
}

Answer eth_new_block_filter(Context& context, const Params&, Writer& out) {
    return install(context, {.kind = Filter::Kind::blocks, .next = context.view->head_number() + 1},
                   out);
}

Answer eth_new_pending_transaction_filter(Context& context, const Params& params, Writer& out) {
    TRY(const auto full, params.optional(0, jsonrpc::decode_bool));
    return install(context,
                   {.kind = Filter::Kind::pending_transactions,
                    .full = full.value_or(false),
                    .next = context.backend.pool_arrivals(UINT64_MAX).next},
                   out);
}

Result<uint64_t, Error> write_new_logs(const Context& context, const Filter& filter, Writer& out) {
    const uint64_t head = context.view->head_number();
    if (filter.next > head) {
        out.begin_array().end_array();
        return filter.next;
    }
    TRY_VOID(write_logs(context, filter.logs, {.from = filter.next, .to = head}, out));
    return head + 1;
}

Result<uint64_t, Error> write_new_blocks(const Context& context, const Filter& filter,
                                         Writer& out) {
    const uint64_t head = context.view->head_number();
    out.begin_array();
    for (uint64_t number = filter.next; number <= head; ++number) {
        if (context.expired()) {
            return Err(timed_out());
        }
        TRY(const auto hash, available(context.view->hash_of(number)));
        out.data(hash.value());
    }
    out.end_array();
    return std::max(filter.next, head + 1);
}

Result<uint64_t, Error> write_arrivals(const Context& context, const Filter& filter, Writer& out) {
    const txpool::Arrivals arrivals = context.backend.pool_arrivals(filter.next);
    out.begin_array();
    for (const Hash& hash : arrivals.hashes) {
        if (filter.full) {
            out.raw(arrived_transaction(context.backend, hash));
        } else {
            out.data(hash);
        }
    }
    out.end_array();
    return arrivals.next;
}

Result<uint64_t, Error> write_changes(const Context& context, const Filter& filter, Writer& out) {
    switch (filter.kind) {
        case Filter::Kind::logs:
            return write_new_logs(context, filter, out);
        case Filter::Kind::blocks:
            context.confirmations.on_head_request();
            return write_new_blocks(context, filter, out);
        case Filter::Kind::pending_transactions:
            break;
    }
    return write_arrivals(context, filter, out);
}

/// Returns what is new since the filter's last poll. The filter's position advances only on
/// success, so a failed poll loses nothing.
Answer eth_get_filter_changes(Context& context, const Params& params, Writer& out) {
    TRY(const auto id, params.required(0, jsonrpc::decode_text));
    const auto filter = context.filters.find(id);
    if (!filter) {
        return Err(filter_not_found());
    }
    TRY(const uint64_t next, write_changes(context, *filter, out));
    context.filters.advance(id, next);
    return {};
}

Answer eth_get_filter_logs(Context& context, const Params& params, Writer& /*out*/) {
    TRY(const auto id, params.required(0, jsonrpc::decode_text));
    const auto filter = context.filters.find(id);
    if (!filter || filter->kind != Filter::Kind::logs) {
        return Err(filter_not_found());
    }
    TRY(const auto range, range_of(context, filter->logs));
    return stream_logs(context, filter->logs, range);
}

Answer eth_uninstall_filter(Context& context, const Params& params, Writer& out) {
    TRY(const auto id, params.required(0, jsonrpc::decode_text));
    out.boolean(context.filters.remove(id));
    return {};
}

}  // namespace

void add_filter_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_newFilter",
         .signature = "filter -> id",
         .summary = "Creates a filter for new logs, to be polled with eth_getFilterChanges, and "
                    "returns its ID.",
         .sync = eth_new_filter},
        {.name = "eth_newBlockFilter",
         .signature = "-> id",
         .summary = "Creates a filter for new blocks, to be polled with eth_getFilterChanges, and "
                    "returns its ID.",
         .sync = eth_new_block_filter},
        {.name = "eth_newPendingTransactionFilter",
         .signature = "[full] -> id",
         .summary = "Creates a filter for transactions that enter this node's pool, to be polled "
                    "with eth_getFilterChanges, and returns its ID.",
         .sync = eth_new_pending_transaction_filter},
        {.name = "eth_getFilterChanges",
         .signature = "id -> new logs, block hashes or transactions",
         .summary = "Returns the logs, blocks or transactions that a filter has matched since it "
                    "was last polled.",
         .sync = eth_get_filter_changes,
         .slow = true,
         .consumes_result = true},
        {.name = "eth_getFilterLogs",
         .signature = "id -> logs",
         .summary = "Returns all logs that match a log filter in its block range.",
         .sync = eth_get_filter_logs,
         .slow = true},
        {.name = "eth_uninstallFilter",
         .signature = "id -> whether the filter existed",
         .summary = "Removes a filter and returns whether it existed.",
         .sync = eth_uninstall_filter},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
