// Implements eth_newFilter and the related methods for clients that poll.
#include <server/rpc/errors.hpp>
#include <server/rpc/events/filters.hpp>
#include <server/rpc/events/log_filter.hpp>
#include <server/rpc/events/watched_range.hpp>
#include <server/rpc/lookup.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

/// A poll returns no further blocks once its result has this size. The next poll continues there.
constexpr size_t POLL_BYTES_MAX = size_t{4} << 20;

Error filter_not_found() {
    return server_error("filter not found");
}

void install(Context& context, const Filter& filter, Reply reply) {
    context.filters.add(filter, [reply = std::move(reply)](const Result<std::string, Error>& id) {
        reply(id ? Outcome('"' + *id + '"') : id);
    });
}

Result<eth_json::LogFilter, Error> log_filter_param(const Context& context, const Params& params) {
    TRY(auto filter, params.required(0, eth_json::decode_log_filter));
    TRY_VOID(check_terms(filter, context.options.log_terms_max));
    TRY_VOID(check_watched_range(filter));
    return filter;
}

void eth_new_filter(Context& context, const Params& params, Reply reply) {
    auto logs = log_filter_param(context, params);
    if (!logs) {
        reply(Err(logs.error()));
        return;
    }
    const uint64_t next = context.view->head_number() + 1;
    install(context, {.kind = Filter::Kind::logs, .logs = *std::move(logs), .next = next},
            std::move(reply));
}

void eth_new_block_filter(Context& context, const Params&, Reply reply) {
    install(context, {.kind = Filter::Kind::blocks, .next = context.view->head_number() + 1},
            std::move(reply));
}

void eth_new_pending_transaction_filter(Context& context, const Params& params, Reply reply) {
    const auto full = params.optional(0, jsonrpc::decode_bool);
    if (!full) {
        reply(Err(full.error()));
        return;
    }
    Filter filter{.kind = Filter::Kind::mined_transactions,
                  .full = full->value_or(false),
                  .next = context.view->head_number() + 1};
    if (context.backend.sessions() == nullptr) {
        filter.kind = Filter::Kind::pending_transactions;
        filter.next = context.backend.pool_arrivals(UINT64_MAX).next;
    }
    install(context, filter, std::move(reply));
}

// Each of the following functions writes a filter's new events and returns its new cursor.

Result<uint64_t, Error> write_new_logs(const Context& context, const Filter& filter, Writer& out) {
    const BlockRange watched = watched_range(filter.logs);
    BlockRange range{.from = std::max(filter.next, watched.from),
                     .to = std::min(context.view->head_number(), watched.to)};
    if (range.from > range.to) {
        out.begin_array().end_array();
        return filter.next;
    }
    if (const uint64_t blocks_max = context.options.log_blocks_max; blocks_max != 0) {
        range.to = range.from + std::min(range.to - range.from, blocks_max - 1);
    }
    return write_logs_page(context, filter.logs, range, POLL_BYTES_MAX, out);
}

Answer write_block_events(const Context& context, const Filter& filter, uint64_t number,
                          Writer& out) {
    if (filter.kind == Filter::Kind::blocks) {
        TRY(const auto hash, available(context.view->hash_of(number)));
        out.data(hash.value());
        return {};
    }
    TRY(const auto block, available(context.view->block(number)));
    for (size_t i = 0; i < block->tx_hashes.size(); ++i) {
        write_as_pending(*block, i, filter.full, out);
    }
    return {};
}

Result<uint64_t, Error> write_new_blocks(const Context& context, const Filter& filter,
                                         Writer& out) {
    uint64_t number = filter.next;
    out.begin_array();
    for (; number <= context.view->head_number() && out.size() < POLL_BYTES_MAX; ++number) {
        if (context.expired()) {
            return Err(timed_out());
        }
        TRY_VOID(write_block_events(context, filter, number, out));
    }
    out.end_array();
    return number;
}

Result<uint64_t, Error> write_arrivals(const Context& context, const Filter& filter, Writer& out) {
    const txpool::Arrivals arrivals = context.backend.pool_arrivals(filter.next);
    size_t count = 0;
    out.begin_array();
    for (; count < arrivals.hashes.size() && out.size() < POLL_BYTES_MAX; ++count) {
        if (filter.full) {
            out.raw(arrived_transaction(context.backend, context.caller.time_unit,
                                        arrivals.hashes[count]));
        } else {
            out.data(arrivals.hashes[count]);
        }
    }
    out.end_array();
    return arrivals.next - (arrivals.hashes.size() - count);
}

Result<uint64_t, Error> write_changes(const Context& context, const Filter& filter, Writer& out) {
    switch (filter.kind) {
        case Filter::Kind::logs:
            return write_new_logs(context, filter, out);
        case Filter::Kind::blocks:
            context.confirmations.on_head_request();
            return write_new_blocks(context, filter, out);
        case Filter::Kind::mined_transactions:
            return write_new_blocks(context, filter, out);
        case Filter::Kind::pending_transactions:
            break;
    }
    return write_arrivals(context, filter, out);
}

/// Returns what is new since the filter's last poll. The filter's position advances only on
/// success, so a failed poll loses nothing. Of two concurrent polls, only one gets an event.
void eth_get_filter_changes(Context& context, const Params& params, Reply reply) {
    const auto id = params.required(0, jsonrpc::decode_text);
    const auto filter = id ? context.filters.find(*id) : std::nullopt;
    if (!filter) {
        reply(Err(id ? filter_not_found() : id.error()));
        return;
    }
    Writer out;
    const auto next = write_changes(context, *filter, out);
    if (!next) {
        reply(Err(next.error()));
        return;
    }
    const auto events = std::make_shared<std::string>(out.take());
    context.filters.advance(*id, *filter, *next, [reply = std::move(reply), events](bool won) {
        reply(won ? std::move(*events) : "[]");
    });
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

void eth_uninstall_filter(Context& context, const Params& params, Reply reply) {
    const auto id = params.required(0, jsonrpc::decode_text);
    if (!id) {
        reply(Err(id.error()));
        return;
    }
    context.filters.remove(*id, [reply = std::move(reply)](bool existed) {
        reply(std::string(existed ? "true" : "false"));
    });
}

}  // namespace

void add_filter_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_newFilter",
         .reads = Reads::chain,
         .signature = "filter -> id",
         .summary = "Creates a filter for new logs, to be polled with eth_getFilterChanges, and "
                    "returns its ID.",
         .async = eth_new_filter},
        {.name = "eth_newBlockFilter",
         .reads = Reads::chain,
         .signature = "-> id",
         .summary = "Creates a filter for new blocks, to be polled with eth_getFilterChanges, and "
                    "returns its ID.",
         .async = eth_new_block_filter},
        {.name = "eth_newPendingTransactionFilter",
         .reads = Reads::chain,
         .signature = "[full] -> id",
         .summary = "Creates a filter for new transactions, to be polled "
                    "with eth_getFilterChanges, and returns its ID.",
         .async = eth_new_pending_transaction_filter},
        {.name = "eth_getFilterChanges",
         .reads = Reads::filter,
         .signature = "id -> new logs, block hashes or transactions",
         .summary = "Returns the logs, blocks or transactions that a filter has matched since it "
                    "was last polled.",
         .async = eth_get_filter_changes,
         .slow = true,
         .consumes_result = true},
        {.name = "eth_getFilterLogs",
         .reads = Reads::filter,
         .signature = "id -> logs",
         .summary = "Returns all logs that match a log filter in its block range.",
         .sync = eth_get_filter_logs,
         .slow = true},
        {.name = "eth_uninstallFilter",
         .reads = Reads::filter,
         .signature = "id -> whether the filter existed",
         .summary = "Removes a filter and returns whether it existed.",
         .async = eth_uninstall_filter},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
