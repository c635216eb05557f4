// net_*, web3_*, and eth_* methods that look at no block.
#include <common/crypto/keccak.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

Answer net_version(Context& context, const Params&, Writer& out) {
    out.string(std::to_string(context.backend.network_id()));
    return {};
}

Answer net_listening(Context&, const Params&, Writer& out) {
    out.boolean(true);
    return {};
}

Answer net_peer_count(Context& context, const Params&, Writer& out) {
    out.quantity(context.backend.peer_count());
    return {};
}

Answer web3_client_version(Context& context, const Params&, Writer& out) {
    out.string(context.backend.client_version());
    return {};
}

Answer web3_sha3(Context&, const Params& params, Writer& out) {
    TRY(const auto data, params.required(0, jsonrpc::decode_data));
    out.data(crypto::keccak256(data));
    return {};
}

Answer eth_chain_id(Context& context, const Params&, Writer& out) {
    out.quantity(context.view->config().chain_id);
    return {};
}

Answer eth_syncing(Context& context, const Params&, Writer& out) {
    if (const auto progress = sync_progress(context.backend, *context.view)) {
        write_sync_progress(out, *progress);
    } else {
        out.boolean(false);
    }
    return {};
}

Answer eth_block_number(Context& context, const Params&, Writer& out) {
    TRY(const auto head, available(context.view->header(context.view->head_number())));
    context.confirmations.on_head_request();
    out.quantity(head->number);
    return {};
}

/// The node's first account, as on GoQuorum: consoles send from it. Without accounts it is what
/// blocks carry, which their rules prescribe, whoever mints.
Answer eth_coinbase(Context& context, const Params&, Writer& out) {
    const auto keys = context.backend.local_accounts().keys.list();
    out.data(keys.empty() ? context.view->head()->block->header.coinbase : keys.front().address);
    return {};
}

Answer eth_mining(Context& context, const Params&, Writer& out) {
    out.boolean(context.backend.raft_role() == "minter");
    return {};
}

Answer eth_hashrate(Context&, const Params&, Writer& out) {
    out.quantity(0);
    return {};
}

/// eth/65, the last that GoQuorum spoke. Members speak a protocol of their own; what asks for this
/// number wants to hear of a node that it knows.
Answer eth_protocol_version(Context&, const Params&, Writer& out) {
    out.quantity(65);
    return {};
}

}  // namespace

void add_node_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "net_version",
         .reads = Reads::nothing,
         .signature = "-> network id in decimal digits",
         .summary = "Returns the network ID as a decimal string.",
         .sync = net_version},
        {.name = "net_listening",
         .reads = Reads::nothing,
         .signature = "-> true",
         .summary = "Always returns true, because a running node accepts peer connections.",
         .sync = net_listening},
        {.name = "net_peerCount",
         .reads = Reads::nothing,
         .signature = "-> number of connected members",
         .summary = "Returns the number of other members that this node is connected to.",
         .sync = net_peer_count},
        {.name = "web3_clientVersion",
         .reads = Reads::nothing,
         .signature = "-> name and version of this node",
         .summary = "Returns the name and version of this node's software.",
         .sync = web3_client_version},
        {.name = "web3_sha3",
         .reads = Reads::nothing,
         .signature = "data -> Keccak-256",
         .summary = "Returns the Keccak-256 hash of the given data.",
         .sync = web3_sha3},
        {.name = "eth_chainId",
         .reads = Reads::nothing,
         .signature = "-> chain id",
         .summary = "Returns the chain ID for which transactions must be signed.",
         .sync = eth_chain_id},
        {.name = "eth_syncing",
         .reads = Reads::nothing,
         .signature = "-> false, or the sync progress",
         .summary = "Returns this node's progress while it is catching up, and false otherwise.",
         .sync = eth_syncing},
        {.name = "eth_blockNumber",
         .reads = Reads::chain,
         .signature = "-> number of the newest block",
         .summary = "Returns the number of this node's newest block.",
         .sync = eth_block_number},
        {.name = "eth_coinbase",
         .reads = Reads::nothing,
         .signature = "-> first account of this node",
         .summary = "Returns the first account in this node's keystore.",
         .sync = eth_coinbase,
         .slow = true},
        {.name = "eth_mining",
         .reads = Reads::nothing,
         .signature = "-> whether this node is the leader",
         .summary = "Returns whether this node is the leader, which creates the blocks.",
         .sync = eth_mining},
        {.name = "eth_hashrate",
         .reads = Reads::nothing,
         .signature = "-> 0",
         .summary = "Always returns 0, because there is no proof of work.",
         .sync = eth_hashrate},
        {.name = "miner_getHashrate",
         .reads = Reads::nothing,
         .signature = "-> 0",
         .summary = "Always returns 0, because there is no proof of work.",
         .sync = eth_hashrate},
        {.name = "eth_protocolVersion",
         .reads = Reads::nothing,
         .signature = "-> protocol version",
         .summary = "Returns GoQuorum's last Ethereum protocol version, for compatibility.",
         .sync = eth_protocol_version},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
