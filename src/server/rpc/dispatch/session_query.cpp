#include <server/rpc/dispatch/session_query.hpp>

#include <ledger/eth_json/call.hpp>
#include <server/rpc/errors.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

bool names_pending_block(const Params& params, size_t index) {
    const auto block = params.optional(index, jsonrpc::decode_block);
    return block && *block && (*block)->tag == jsonrpc::BlockParam::Tag::pending;
}

/// Appends a decoded parameter unless it is listed already. An invalid parameter is skipped,
/// because the method reports it.
template <typename T>
void add_parameter(std::vector<T>& out, const Result<T, Error>& parameter) {
    if (parameter && std::ranges::find(out, *parameter) == out.end()) {
        out.push_back(*parameter);
    }
}

Result<Address, Error> sender_parameter(const Params& params) {
    TRY(const auto call, params.required(0, eth_json::decode_call));
    return call.from.value_or(Address{});
}

void add_lookup(consistency::Query& query, const Params& params, const Backend& backend) {
    const auto hash = params.required(0, jsonrpc::decode_hash);
    // A transaction that is in this node's chain stays there, so no other member is asked.
    if (hash && !backend.view()->find_transaction(*hash).value_or(std::nullopt)) {
        add_parameter(query.hashes, hash);
    }
}

void add_filter_id(consistency::Query& query, const Params& params) {
    const auto id = params.required(0, jsonrpc::decode_text);
    if (id && id->size() <= Filters::ID_LENGTH) {
        add_parameter(query.filters, id);
    }
}

}  // namespace

void extend_session_query(std::optional<consistency::Query>& query, Reads::Kind reads,
                          const jsonrpc::Request& request, const Backend& backend) {
    if (reads != Reads::nothing && !query) {
        query.emplace();
    }
    if (reads == Reads::nothing || reads == Reads::chain) {
        return;
    }
    const Params params(request.params);
    switch (reads) {
        case Reads::pending_nonce:
            if (names_pending_block(params, 1)) {
                add_parameter(query->nonces_of, params.required(0, jsonrpc::decode_address));
            }
            break;
        case Reads::sender_nonce:
            add_parameter(query->nonces_of, sender_parameter(params));
            break;
        case Reads::receipt:
            // A node without its history returns a null receipt only for a pending transaction.
            if (backend.view()->missing_history() != 0) {
                add_lookup(*query, params, backend);
            }
            break;
        case Reads::transaction:
            add_lookup(*query, params, backend);
            break;
        case Reads::pool_of_address:
            add_parameter(query->transactions_of, params.required(0, jsonrpc::decode_address));
            break;
        case Reads::pool_of_sender:
            add_parameter(query->transactions_of, sender_parameter(params));
            break;
        case Reads::pool_if_pending:
            query->whole_pool = query->whole_pool || names_pending_block(params, 0);
            break;
        case Reads::pool:
            query->whole_pool = true;
            break;
        case Reads::filter:
            add_filter_id(*query, params);
            break;
        case Reads::nothing:
        case Reads::chain:
            break;
    }
}

Reply after_announcement(const Backend& backend, Reply reply) {
    return [&backend, reply = std::move(reply)](Outcome outcome) {
        if (!outcome) {
            reply(std::move(outcome));
            return;
        }
        backend.sessions()->announce(backend.view()->head_number(),
                                     [reply, outcome = std::move(outcome)] { reply(outcome); });
    };
}

Error session_unavailable(const Backend& backend) {
    const Readiness readiness = backend.readiness();
    return coded_error(
        error_codes::FRESHNESS_NOT_REACHED,
        fmt::format("this node could not confirm that its chain is up to date ({}): send the "
                    "request to another node, or add ?fresh=false to this node's URL to read its "
                    "own state",
                    readiness.ready ? "the cluster did not respond in time" : readiness.reason),
        jsonrpc::TIMED_OUT);
}

}  // namespace otento::rpc
