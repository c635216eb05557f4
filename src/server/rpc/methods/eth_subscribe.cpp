// Implements eth_subscribe and eth_unsubscribe. They need a connection that can carry
// notifications: WebSocket or IPC.
#include <server/rpc/errors.hpp>
#include <server/rpc/events/log_filter.hpp>
#include <server/rpc/events/subscriptions.hpp>
#include <server/rpc/events/watched_range.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

Error not_supported() {
    return {.code = jsonrpc::METHOD_NOT_FOUND, .message = "notifications not supported"};
}

Result<Interest, Error> interest_of(const Context& context, const Params& params) {
    TRY(const auto name, params.required(0, jsonrpc::decode_text));
    if (name == "newHeads") {
        return Interest{.topic = Topic::new_heads};
    }
    if (name == "logs") {
        TRY(auto filter, params.optional(1, eth_json::decode_log_filter));
        Interest out{.topic = Topic::logs,
                     .filter = std::move(filter).value_or(eth_json::LogFilter{})};
        TRY_VOID(check_terms(out.filter, context.options.log_terms_max));
        TRY_VOID(check_watched_range(out.filter));
        return out;
    }
    if (name == "newPendingTransactions") {
        TRY(const auto full, params.optional(1, jsonrpc::decode_bool));
        const bool shared = context.backend.sessions() != nullptr;
        return Interest{.topic = shared ? Topic::mined_transactions : Topic::pending_transactions,
                        .full = full.value_or(false)};
    }
    if (name == "syncing") {
        return Interest{.topic = Topic::syncing};
    }
    if (name == "otento_members") {
        return Interest{.topic = Topic::members};
    }
    return Err(Error{.code = jsonrpc::METHOD_NOT_FOUND,
                     .message = fmt::format("no \"{}\" subscription in eth namespace", name)});
}

Answer eth_subscribe(Context& context, const Params& params, Writer& out) {
    if (!context.caller.peer) {
        return Err(not_supported());
    }
    TRY(auto interest, interest_of(context, params));
    interest.time_unit = context.caller.time_unit;
    TRY(auto id, context.subscriptions.add(context.caller.peer, std::move(interest),
                                           context.view->head_number()));
    out.string(id);
    context.after_answer.emplace_back(
        [&subscriptions = context.subscriptions, peer = context.caller.peer,
         started = std::move(id)] { subscriptions.start(*peer, started); });
    return {};
}

Answer eth_unsubscribe(Context& context, const Params& params, Writer& out) {
    if (!context.caller.peer) {
        return Err(not_supported());
    }
    TRY(const auto id, params.required(0, jsonrpc::decode_text));
    if (!context.subscriptions.remove(*context.caller.peer, id)) {
        return Err(server_error("subscription not found"));
    }
    out.boolean(true);
    return {};
}

}  // namespace

void add_subscribe_methods(std::vector<Method>& out) {
    out.push_back({.name = "eth_subscribe",
                   .reads = Reads::chain,
                   .signature = "topic, [filter] -> id",
                   .summary = "Subscribes to newHeads, logs, newPendingTransactions, syncing or "
                              "otento_members on a WebSocket or IPC connection.",
                   .sync = eth_subscribe});
    out.push_back({.name = "eth_unsubscribe",
                   .reads = Reads::nothing,
                   .signature = "id -> true",
                   .summary = "Ends a subscription that was created on the same connection.",
                   .sync = eth_unsubscribe});
}

}  // namespace otento::rpc
