#include <cluster/sync/dialer.hpp>

#include <cluster/sync/join_file.hpp>

#include <algorithm>

namespace otento::sync {
namespace {

constexpr size_t RESPONSE_BYTES_MAX = 64u << 20;  // Enough for the largest block with all its logs.

}  // namespace

Result<std::unique_ptr<p2p::Conversation>, std::string> Dialer::dial(const std::string& host,
                                                                     uint16_t p2p_port) const {
    p2p::ConversationOptions options;
    options.secret_key = secret_key;
    options.network_id = network_id;
    options.genesis_hash = genesis_hash;
    options.host = host;
    options.port = p2p_port;
    options.answer_bytes_max = RESPONSE_BYTES_MAX;
    return p2p::Conversation::start(std::move(options));
}

Dialer::Members Dialer::reach(const raft::Configuration& configuration, uint64_t last) const {
    std::vector<p2p::Endpoint> endpoints = endpoints_of(configuration, 0);
    const auto waits = std::ranges::find(endpoints, last, &p2p::Endpoint::raft_id);
    if (waits != endpoints.end()) {
        std::rotate(waits, waits + 1, endpoints.end());
    }
    Members out;
    for (const p2p::Endpoint& endpoint : endpoints) {
        if (endpoint.node_key == own_key || !configuration.is_voter(endpoint.raft_id)) {
            continue;
        }
        auto member = dial(endpoint.host, endpoint.p2p_port);
        if (member && (*member)->peer_key() == endpoint.node_key) {
            out.push_back(*std::move(member));
        }
    }
    return out;
}

}  // namespace otento::sync
