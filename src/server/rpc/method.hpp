// What a method is: a name and a function of the node's view and the parameters.
#pragma once

#include <common/base/clock.hpp>
#include <common/jsonrpc/params.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/net/client.hpp>
#include <server/rpc/backend.hpp>
#include <server/rpc/events/block_waits.hpp>
#include <server/rpc/events/confirmations.hpp>
#include <server/rpc/events/filters.hpp>
#include <server/rpc/events/member_waits.hpp>
#include <server/rpc/events/subscriptions.hpp>
#include <server/rpc/options.hpp>

#include <algorithm>
#include <functional>
#include <string_view>

namespace otento::rpc {

using jsonrpc::Error;
using jsonrpc::Params;
using jsonrpc::Writer;

class ResultStream;

/// Who has asked.
struct Caller {
    Caller() = default;
    Caller(std::shared_ptr<const net::Client> over_http, net::Credentials of_request = {})
        : client(std::move(over_http)), credentials(std::move(of_request)) {}
    Caller(const std::shared_ptr<net::MessagePeer>& of_messages)
        : client(of_messages),
          peer(of_messages),
          credentials(of_messages ? of_messages->credentials() : net::Credentials{}) {}

    std::shared_ptr<const net::Client> client;  ///< Null: somebody who waits for ever.
    std::shared_ptr<net::MessagePeer> peer;     ///< Can be told of something later; null over HTTP.
    net::Credentials credentials;
    TimeUnit time_unit = TimeUnit::node_default;  ///< The unit that the client's URL selects.
    /// If true, the client wants this node's own state, without session guarantees.
    bool accepts_stale = false;
    /// If not null, it is set when no call ran because this node could not give its session
    /// guarantees. Another node can then serve the request.
    std::shared_ptr<bool> unavailable;
};

/// What a method sees of the node. Lives as long as the call.
struct Context {
    Backend& backend;
    const Options& options;
    Confirmations& confirmations;
    Filters& filters;
    Subscriptions& subscriptions;
    MemberWaits& member_waits;
    BlockWaits& block_waits;
    std::shared_ptr<const chain::ChainView> view;  ///< Never null.
    const Clock& clock;
    uint64_t deadline_ns = UINT64_MAX;  ///< Monotonic.
    Caller caller = {};
    /// The transactions in all members' pools that the request refers to. Null if the request has
    /// no session guarantees or refers to none. Use the functions in cluster_pool.hpp.
    const consistency::Pending* pending = nullptr;
    /// Done when the answer is on its way.
    std::vector<std::function<void()>> after_answer = {};
    /// A synchronous method sets this to write its result, or the remainder of it, in chunks.
    std::shared_ptr<ResultStream> stream = {};

    [[nodiscard]] bool expired() const { return clock.monotonic_ns() >= deadline_ns; }
    /// Returns a block's timestamp in the unit that the client has chosen.
    [[nodiscard]] eth_json::BlockTime time_of(const types::Header& header) const {
        return backend.time_of(header, caller.time_unit);
    }
    /// Nobody waits for the answer any more. Costs a system call.
    [[nodiscard]] bool abandoned() const { return caller.client && caller.client->gone(); }
};

/// Writes exactly one value, or returns an error; what was written is then dropped.
using SyncMethod = Result<void, Error> (*)(Context& context, const Params& params, Writer& out);

/// The result as JSON, or an error.
using Outcome = Result<std::string, Error>;
using Reply = std::function<void(Outcome)>;
/// Answers once, now or later, from any thread. Context and parameters end with the call.
using AsyncMethod = void (*)(Context& context, const Params& params, Reply reply);

/// What a method reads, which a node with session guarantees brings up to date before the call.
/// Every value except `nothing` includes the chain. Unlike an enum, it has no default value.
struct Reads {
    enum Kind : uint8_t {
        nothing,  ///< The call runs at once, even while the cluster has no leader.
        chain,
        pending_nonce,    ///< Of the address in parameter 0, if parameter 1 is "pending".
        sender_nonce,     ///< Of the sender of the transaction object in parameter 0.
        transaction,      ///< With the hash in parameter 0.
        receipt,          ///< Of the transaction with the hash in parameter 0.
        pool_of_address,  ///< The pending transactions of the address in parameter 0.
        pool_of_sender,   ///< Those of the sender of the transaction object in parameter 0.
        pool_if_pending,  ///< The whole pool, if parameter 0 is "pending".
        pool,
        filter,  ///< With the ID in parameter 0.
    };
    constexpr Reads(Kind value) : kind(value) {}

    Kind kind;
};

struct Method {
    std::string_view name;
    Reads reads;  ///< Required: a row that omits it does not compile.
    /// Parameters in their order, in brackets what may be left out, and the result: "address,
    /// [block] -> wei". rpc.discover shows it, and more parameters than it has are refused.
    std::string_view signature = {};
    /// One sentence that says what the method does. rpc.discover returns it, and the method
    /// reference is generated from it.
    std::string_view summary = {};
    SyncMethod sync = nullptr;  ///< Exactly one of the two.
    AsyncMethod async = nullptr;
    bool slow = false;  ///< May run for milliseconds: goes to the executor, if there is one.
    /// Changes members, leadership or permissions, so Options::operator_guard applies.
    bool changes_cluster = false;
    /// The call cannot be repeated for the same result, as with a poll of a filter. The dispatcher
    /// therefore rejects it in advance when memory is short, and never discards its result.
    bool consumes_result = false;
    /// The result of this asynchronous method can show a newer block than the request's view has.
    /// With session guarantees, the response waits until this node may show that block.
    bool shows_newest_block = false;

    [[nodiscard]] size_t params_max() const {
        const auto params = signature.substr(0, signature.find("->"));
        return params.empty() ? 0 : 1 + static_cast<size_t>(std::ranges::count(params, ','));
    }
};

/// All methods of the node, enabled or not.
[[nodiscard]] std::vector<Method> all_methods();

// One for each file of a namespace.
void add_node_methods(std::vector<Method>& out);         ///< net, web3, and eth without a block
void add_block_methods(std::vector<Method>& out);        ///< eth: blocks
void add_transaction_methods(std::vector<Method>& out);  ///< eth: transactions and receipts
void add_state_methods(std::vector<Method>& out);        ///< eth: accounts
void add_call_methods(std::vector<Method>& out);         ///< eth: execution
void add_simulate_methods(std::vector<Method>& out);     ///< eth: execution of whole blocks
void add_fee_methods(std::vector<Method>& out);          ///< eth: prices
void add_log_methods(std::vector<Method>& out);          ///< eth: logs
void add_filter_methods(std::vector<Method>& out);       ///< eth: filters
void add_subscribe_methods(std::vector<Method>& out);    ///< eth: subscriptions
void add_send_methods(std::vector<Method>& out);         ///< eth: submission
void add_sign_methods(std::vector<Method>& out);         ///< eth: accounts of this node
void add_config_methods(std::vector<Method>& out);       ///< eth: forks, and what this node has
void add_personal_methods(std::vector<Method>& out);
void add_debug_methods(std::vector<Method>& out);  ///< debug: raw encodings
void add_txpool_methods(std::vector<Method>& out);
void add_admin_methods(std::vector<Method>& out);
void add_trace_methods(std::vector<Method>& out);       ///< debug: traces
void add_modified_methods(std::vector<Method>& out);    ///< debug: accounts that blocks changed
void add_state_dump_methods(std::vector<Method>& out);  ///< debug: listings of the state
void add_raft_methods(std::vector<Method>& out);
void add_member_methods(std::vector<Method>& out);       ///< otento_members
void add_autopilot_methods(std::vector<Method>& out);    ///< otento_autopilot and what it is told
void add_fork_methods(std::vector<Method>& out);         ///< otento: the fork schedule
void add_genesis_methods(std::vector<Method>& out);      ///< otento_genesis
void add_attestation_methods(std::vector<Method>& out);  ///< otento: checkpoints and proofs
void add_why_pending_methods(std::vector<Method>& out);  ///< otento_whyPending
void add_permission_list_methods(std::vector<Method>& out);  ///< quorumPermission: what there is
void add_permission_change_methods(
    std::vector<Method>& out);                           ///< quorumPermission: what changes it
void add_unsupported_methods(std::vector<Method>& out);  ///< Of geth and GoQuorum

}  // namespace otento::rpc
