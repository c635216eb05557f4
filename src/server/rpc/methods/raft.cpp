// raft_*: who leads and who belongs to the cluster, in GoQuorum's words and shapes
// (docs/reference/goquorum-network.md#raft-methods).
#include <common/base/hex.hpp>
#include <common/jsonrpc/decode.hpp>
#include <ledger/config/enode.hpp>
#include <server/rpc/cluster_form.hpp>
#include <server/rpc/dispatch/freshness.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

Answer raft_role(Context& context, const Params&, Writer& out) {
    out.string(context.backend.raft_role());
    return {};
}

Answer raft_leader(Context& context, const Params&, Writer& out) {
    const auto leader = context.backend.raft_leader();
    if (!leader) {
        return Err(server_error("no leader is currently elected"));
    }
    out.string(*leader);
    return {};
}

Answer raft_cluster(Context& context, const Params&, Writer& out) {
    write_cluster(out, context.backend.raft_cluster());
    return {};
}

/// By node id; unlike GoQuorum's, our own enode has an answer too.
Answer raft_get_raft_id(Context& context, const Params& params, Writer& out) {
    TRY(const auto enode, params.required(0, jsonrpc::decode_text));
    constexpr std::string_view SCHEME = "enode://";
    const std::string_view text = enode;
    const size_t at = text.find('@');
    if (!text.starts_with(SCHEME) || at == std::string_view::npos) {
        return Err(server_error("invalid URL scheme, want \"enode\""));
    }
    const auto node_id = text.substr(SCHEME.size(), at - SCHEME.size());
    for (const auto& member : context.backend.raft_cluster()) {
        if (member.node_id == node_id) {
            out.number(member.raft_id);
            return {};
        }
    }
    return Err(server_error("node not found in the cluster: " + enode));
}

// --- Changes of the membership, answered after commit

using Action = MembershipCall::Action;

/// Returns true if the call adds a node with an unusable enode URL. The backend rejects such a URL
/// with the message of geth or GoQuorum, which must not get an error code.
bool has_invalid_enode(const MembershipCall& call) {
    if (call.action != Action::add_peer && call.action != Action::add_learner) {
        return false;
    }
    const auto enode = config::parse_enode(call.enode);
    return !enode || !enode->raft_port;
}

/// `print` turns the answer's raft id into the result.
void change(Context& context, MembershipCall call, Reply reply, std::string (*print)(uint64_t)) {
    const bool bad_enode = has_invalid_enode(call);
    context.backend.change_membership(std::move(call), [reply = std::move(reply), print,
                                                        bad_enode](const MembershipAnswer& answer) {
        if (answer.done) {
            reply(print(answer.raft_id));
        } else {
            reply(Err(bad_enode ? server_error(answer.error) : membership_error(answer.error)));
        }
    });
}

std::string print_id(uint64_t id) {
    return std::to_string(id);
}
std::string print_true(uint64_t) {
    return "true";
}
std::string print_null(uint64_t) {
    return "null";
}

void add(Context& context, const Params& params, Reply reply, Action action) {
    auto enode = params.required(0, jsonrpc::decode_text);
    if (!enode) {
        reply(Err(enode.error()));
        return;
    }
    change(context, {.action = action, .enode = *std::move(enode)}, std::move(reply), print_id);
}

void raft_add_peer(Context& context, const Params& params, Reply reply) {
    add(context, params, std::move(reply), Action::add_peer);
}

void raft_add_learner(Context& context, const Params& params, Reply reply) {
    add(context, params, std::move(reply), Action::add_learner);
}

void raft_promote_to_peer(Context& context, const Params& params, Reply reply) {
    const auto id = params.required(0, jsonrpc::decode_raft_id);
    const auto force = params.optional(1, jsonrpc::decode_bool);
    if (!id || !force) {
        reply(Err(id ? force.error() : id.error()));
        return;
    }
    change(
        context,
        {.action = Action::promote, .enode = {}, .raft_id = *id, .force = force->value_or(false)},
        std::move(reply), print_true);
}

void raft_remove_peer(Context& context, const Params& params, Reply reply) {
    const auto id = params.required(0, jsonrpc::decode_raft_id);
    if (!id) {
        reply(Err(id.error()));
        return;
    }
    change(context, {.action = Action::remove, .enode = {}, .raft_id = *id}, std::move(reply),
           print_null);
}

void otento_transfer_leadership(Context& context, const Params& params, Reply reply) {
    const auto id = params.optional(0, jsonrpc::decode_raft_id);
    if (!id) {
        reply(Err(id.error()));
        return;
    }
    change(context, {.action = Action::hand_over, .enode = {}, .raft_id = id->value_or(0)},
           std::move(reply), print_true);
}

/// All of the node in one answer, for people and scripts: {version, raftId, role, leader, number,
/// missingBlocks, missingHistory, ready, reason, code, generation, rules}. `leader` is a node id,
/// or null; missingBlocks counts old blocks that a node that has joined still fetches.
Answer otento_status(Context& context, const Params&, Writer& out) {
    const Backend& backend = context.backend;
    const Readiness readiness = backend.readiness();
    out.begin_object();
    out.key("version").string(backend.client_version());
    out.key("raftId").number(backend.raft_id());
    out.key("role").string(backend.raft_role());
    if (const auto leader = backend.raft_leader()) {
        out.key("leader").string(*leader);
    } else {
        out.key("leader").null();
    }
    out.key("number").number(backend.view()->head_number());
    out.key("missingBlocks").number(chain::missing_blocks(*backend.view()));
    out.key("missingHistory").boolean(backend.view()->missing_history() != 0);
    out.key("ready").boolean(readiness.ready);
    out.key("reason").string(readiness.reason);
    if (!readiness.code.empty()) {
        out.key("code").string(readiness.code);
    }
    const NodeInfo info = backend.node_info();
    if (backend.raft_id() != 0) {  // A joining node does not know its generation yet.
        out.key("generation").number(info.generation);
    }
    out.key("rules").string(to_hex0x(info.rules));
    out.end_object();
    return {};
}

Result<uint64_t, jsonrpc::Cause> decode_wait(jsonrpc::Value value) {
    return jsonrpc::decode_number64(value,
                                    "expected a number of milliseconds to wait for the block");
}

/// Implements otento_awaitBlock, which gives WebSocket and IPC clients the same up-to-date reads as
/// the HTTP headers in freshness.hpp. With waitMs, it also waits for a block not yet created.
void otento_await_block(Context& context, const Params& params, Reply reply) {
    const auto number = params.optional(0, jsonrpc::decode_quantity64);
    const auto wait_ms = params.optional(1, decode_wait);
    if (!number || !wait_ms) {
        reply(Err(number ? wait_ms.error() : number.error()));
        return;
    }
    if (*number && *wait_ms) {
        const uint64_t deadline_ns =
            context.clock.monotonic_ns() + std::min(**wait_ms, WAIT_MS_MAX) * 1'000'000;
        const auto tell = [reply](uint64_t head) { reply('"' + to_quantity(head) + '"'); };
        if (!context.block_waits.add(**number, deadline_ns, tell)) {
            tell(context.view->head_number());  // Too many wait: this one has to ask again.
        }
        return;
    }
    const Freshness wanted{.min_block = number->value_or(0), .linearizable = !*number};
    await_freshness(context.backend, wanted,
                    [&backend = context.backend, reply = std::move(reply)](std::string problem) {
                        if (problem.empty()) {
                            reply('"' + to_quantity(backend.view()->head_number()) + '"');
                        } else {
                            reply(Err(coded_error(error_codes::FRESHNESS_NOT_REACHED,
                                                  std::move(problem), jsonrpc::TIMED_OUT)));
                        }
                    });
}

}  // namespace

void add_raft_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "raft_role",
         .reads = Reads::nothing,
         .signature = "-> minter, verifier, learner, or an empty string",
         .summary = "Returns this node's role: minter (the leader), verifier, learner, or an empty "
                    "string if it is not a member.",
         .sync = raft_role},
        {.name = "raft_leader",
         .reads = Reads::nothing,
         .signature = "-> node id of the minter",
         .summary = "Returns the node ID (public key) of the current leader.",
         .sync = raft_leader},
        {.name = "raft_cluster",
         .reads = Reads::nothing,
         .signature = "-> members",
         .summary = "Lists the cluster's members with their addresses and roles.",
         .sync = raft_cluster},
        {.name = "raft_getRaftId",
         .reads = Reads::nothing,
         .signature = "enode -> raft id",
         .summary = "Returns the Raft ID of the member with the given enode URL.",
         .sync = raft_get_raft_id},
        {.name = "raft_addPeer",
         .reads = Reads::nothing,
         .signature = "enode -> raft id of the new member",
         .summary = "Adds a node to the cluster and returns its Raft ID; the node votes once it is "
                    "in sync.",
         .async = raft_add_peer,
         .changes_cluster = true},
        {.name = "raft_addLearner",
         .reads = Reads::nothing,
         .signature = "enode -> raft id of the new learner",
         .summary = "Adds a node to the cluster as a non-voting learner and returns its Raft ID.",
         .async = raft_add_learner,
         .changes_cluster = true},
        {.name = "raft_promoteToPeer",
         .reads = Reads::nothing,
         .signature = "raftId, [force] -> true",
         .summary = "Promotes a learner to a voting member; unless force is true, the learner must "
                    "be in sync.",
         .async = raft_promote_to_peer,
         .changes_cluster = true},
        {.name = "raft_removePeer",
         .reads = Reads::nothing,
         .signature = "raftId -> null",
         .summary = "Removes a member from the cluster.",
         .async = raft_remove_peer,
         .changes_cluster = true},
        {.name = "otento_transferLeadership",
         .reads = Reads::nothing,
         .signature = "[raftId] -> true",
         .summary = "Transfers leadership to the member with the given Raft ID, or to the most "
                    "suitable voter if none is given.",
         .async = otento_transfer_leadership,
         .changes_cluster = true},
        {.name = "otento_awaitBlock",
         .reads = Reads::nothing,
         .signature = "[number], [waitMs] -> number of the newest block",
         .summary = "Waits until this node has the given block, or all committed blocks if none is "
                    "given, and returns the newest block number; with waitMs it waits up to that "
                    "many milliseconds for a block that does not exist yet.",
         .async = otento_await_block,
         .shows_newest_block = true},
        {.name = "otento_status",
         .reads = Reads::nothing,
         .signature = "-> identity, role, head block and readiness",
         .summary =
             "Returns this node's version, Raft ID, role, leader, newest block and readiness.",
         .sync = otento_status},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
