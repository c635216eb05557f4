// The admin_* methods, which describe this node and its connections. Connections follow the cluster
// membership, which the raft_* methods change: a node connects to all members and to no other node.
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/config/enode.hpp>
#include <ledger/config/genesis_forks.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

std::string enode_of(const ClusterMember& member) {
    const auto node_id = fixed_from_hex<config::NodeId::SIZE>(member.node_id);
    return config::to_string({.node_id = node_id.value_or(config::NodeId{}),
                              .host = member.hostname,
                              .tcp_port = member.p2p_port,
                              .discport = 0,
                              .raft_port = member.raft_port});
}

/// Returns the member's ID as geth reports it: the hash of its public key.
std::string id_of(const ClusterMember& member) {
    return to_hex(crypto::keccak256(from_hex(member.node_id).value_or(Bytes{})));
}

std::string host_and_port(const std::string& host, uint16_t port) {
    const bool v6 = host.find(':') != std::string::npos;
    return fmt::format("{}{}{}:{}", v6 ? "[" : "", host, v6 ? "]" : "", port);
}

void write_chain_config(const types::ChainConfig& config, Writer& out) {
    out.begin_object();
    out.key("chainId").number(config.chain_id);
    for (const config::ForkField& fork : config::fork_fields()) {
        if (const auto at = config.forks.*fork.field) {
            out.key(fork.key).number(*at);
        }
    }
    out.end_object();
}

Answer write_protocol(const Context& context, Writer& out) {
    TRY(const Hash genesis, genesis_hash(*context.view));
    const auto head = context.view->head();
    out.begin_object();
    out.key("network").number(context.backend.network_id());
    out.key("difficulty").raw(head->block->header.difficulty.to_decimal());
    out.member("genesis", genesis);
    out.member("head", head->hash);
    out.key("config");
    write_chain_config(context.view->config(), out);
    out.end_object();
    return {};
}

Answer admin_node_info(Context& context, const Params&, Writer& out) {
    const NodeInfo info = context.backend.node_info();
    out.begin_object();
    out.key("id").string(id_of(info.self));
    out.key("name").string(context.backend.client_version());
    out.key("enode").string(enode_of(info.self));
    out.key("ip").string(info.self.hostname);
    out.key("ports").begin_object();
    out.key("discovery").number(uint64_t{0});  // There is no discovery protocol.
    out.key("listener").number(uint64_t{info.self.p2p_port});
    out.end_object();
    out.key("listenAddr").string(host_and_port(info.listen_host, info.listen_port));
    out.key("protocols").begin_object().key("eth");
    TRY_VOID(write_protocol(context, out));
    out.end_object();
    out.end_object();
    return {};
}

void write_peer(const PeerInfo& peer, const std::string& local, Writer& out) {
    out.begin_object();
    out.key("id").string(id_of(peer.member));
    out.key("name").string(fmt::format("Otento, raft ID {}", peer.member.raft_id));
    out.key("enode").string(enode_of(peer.member));
    out.key("caps").begin_array().string("otento/1").end_array();
    out.key("network").begin_object();
    out.key("localAddress").string(local);
    out.key("remoteAddress").string(peer.remote);
    out.key("inbound").boolean(peer.inbound);
    out.key("trusted").boolean(true);
    out.key("static").boolean(true);
    out.end_object();
    out.key("protocols").begin_object().key("otento").begin_object();
    out.key("version").number(uint64_t{1});
    out.key("raftId").number(peer.member.raft_id);
    out.key("role").string(peer.member.role);
    out.end_object().end_object();
    out.end_object();
}

Answer admin_peers(Context& context, const Params&, Writer& out) {
    const NodeInfo info = context.backend.node_info();
    const std::string local = host_and_port(info.self.hostname, info.self.p2p_port);
    out.begin_array();
    for (const PeerInfo& peer : context.backend.peers()) {
        write_peer(peer, local, out);
    }
    out.end_array();
    return {};
}

Answer admin_datadir(Context& context, const Params&, Writer& out) {
    out.string(context.backend.node_info().datadir);
    return {};
}

Result<bool, Error> is_member(const Context& context, const Params& params) {
    TRY(const auto url, params.required(0, jsonrpc::decode_text));
    const auto enode = config::parse_enode(url);
    if (!enode) {
        return Err(server_error("invalid enode: " + enode.error().message));
    }
    const auto members = context.backend.raft_cluster();
    return std::ranges::find(members, to_hex(enode->node_id), &ClusterMember::node_id) !=
           members.end();
}

/// Implements admin_addPeer without changing anything. Returns true if the node is a member,
/// because members are always connected.
Answer admin_add_peer(Context& context, const Params& params, Writer& out) {
    TRY(const bool member, is_member(context, params));
    out.boolean(member);
    return {};
}

Answer admin_remove_peer(Context& context, const Params& params, Writer& out) {
    TRY(const bool member, is_member(context, params));
    out.boolean(!member);
    return {};
}

}  // namespace

void add_admin_methods(std::vector<Method>& out) {
    constexpr std::string_view ADDED = "enode -> whether the node is a member";
    constexpr std::string_view REMOVED = "enode -> whether the node is not a member";
    const Method methods[] = {
        {.name = "admin_nodeInfo",
         .reads = Reads::nothing,
         .signature = "-> this node, its addresses and its chain",
         .summary = "Returns this node's enode URL, listening addresses and chain configuration.",
         .sync = admin_node_info},
        {.name = "admin_peers",
         .reads = Reads::nothing,
         .signature = "-> connected members",
         .summary = "Lists the cluster members that this node is connected to.",
         .sync = admin_peers},
        {.name = "admin_datadir",
         .reads = Reads::nothing,
         .signature = "-> path",
         .summary = "Returns the path of this node's data directory.",
         .sync = admin_datadir},
        {.name = "admin_addPeer",
         .reads = Reads::nothing,
         .signature = ADDED,
         .summary = "Changes nothing and returns whether the given node is a member, because "
                    "members are always connected; use raft_addPeer to add one.",
         .sync = admin_add_peer},
        {.name = "admin_addTrustedPeer",
         .reads = Reads::nothing,
         .signature = ADDED,
         .summary = "Changes nothing and returns whether the given node is a member, because "
                    "members are always connected; use raft_addPeer to add one.",
         .sync = admin_add_peer},
        {.name = "admin_removePeer",
         .reads = Reads::nothing,
         .signature = REMOVED,
         .summary = "Changes nothing and returns whether the given node is not a member, because "
                    "only members are connected; use raft_removePeer to remove one.",
         .sync = admin_remove_peer},
        {.name = "admin_removeTrustedPeer",
         .reads = Reads::nothing,
         .signature = REMOVED,
         .summary = "Changes nothing and returns whether the given node is not a member, because "
                    "only members are connected; use raft_removePeer to remove one.",
         .sync = admin_remove_peer},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
