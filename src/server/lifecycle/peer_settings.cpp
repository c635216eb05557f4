#include <server/lifecycle/peer_settings.hpp>

#include <server/lifecycle/history_archives.hpp>

namespace otento::lifecycle {

sync::Dialer PeerSettings::dialer() const {
    return {.secret_key = keys_.secret_key,
            .own_key = keys_.public_key,
            .network_id = network_id(),
            .genesis_hash = chain_.genesis_hash()};
}

p2p::NetworkOptions PeerSettings::network_options() const {
    p2p::NetworkOptions out;
    out.understands |= crypto::uses_hints() ? p2p::TAKES_HINTS : 0;
    out.understands |= p2p::SHARES_SESSIONS | (options_.rpc_consistent ? p2p::ANNOUNCES_HEADS : 0);
    out.understands |= p2p::FOLLOWS_RULE_CHANGES;
    out.secret_key = keys_.secret_key;
    out.network_id = network_id();
    out.genesis_hash = chain_.genesis_hash();
    out.listen_host = options_.listen_host;
    out.p2p_port = options_.p2p_port;
    out.raft_port = options_.raft_port;
    return out;
}

chain::ChainOptions PeerSettings::chain_options() const {
    chain::ChainOptions out;
    out.document = genesis_;
    out.document->first_block = chain_.first_block();
    out.history = options_.history_blocks;
    return out;
}

std::vector<sync::HistoryArchive> PeerSettings::archives() const {
    return history_archives(options_, datadir_);
}

Result<sync::JoinOptions, std::string> PeerSettings::join_options() const {
    sync::JoinOptions out;
    TRY(out.names, sync::JoinNames::parse(options_.join));
    out.dialer = dialer();
    out.own = {.raft_id = 0,
               .node_key = keys_.public_key,
               .host = options_.advertise_host,
               .p2p_port = options_.p2p_port,
               .raft_port = options_.raft_port,
               .spare = options_.bootstrap_expect != 0};
    out.token = options_.join_token;
    out.policy = policy_;
    out.files = {.joined = datadir_.joined(),
                 .incoming = datadir_.incoming(),
                 .fetch_wanted = datadir_.fetch_wanted()};
    out.chain = chain_options();
    out.chain.path = datadir_.incoming();
    out.block_bytes = options_.state_block_mb << 20;
    const auto view = chain_.view();
    // A member that replaces its chain keeps its history by downloading that first.
    if (view->head_number() == 0) {
        out.history_bytes = options_.state_history_mb << 20;
        out.archive = snapshot_archive(options_, datadir_);
    }
    out.have = {
        .applied_index = 0, .number = view->head_number(), .block_hash = view->head()->hash};
    return out;
}

}  // namespace otento::lifecycle
