#include <fleet/cloud/fleet_names.hpp>

#include <common/jwt/sign.hpp>

namespace otento::cloud {

void read_fleet_names(Variables& from, FleetNames& to) {
    from.read("OTENTO_ENVIRONMENT", to.environment);
    from.read("OTENTO_REGISTRY", to.registry);
    from.read_if_set("OTENTO_TOKEN_SECRET", to.token_secret);
    if (to.token_secret.empty()) {
        from.read("OTENTO_JOIN_TOKEN", to.token);
    } else {
        from.read_if_set("OTENTO_JOIN_TOKEN", to.token);
    }
    from.read_port("OTENTO_P2P_PORT", to.p2p_port);
    from.read_port("OTENTO_RAFT_PORT", to.raft_port);
    from.read_port("OTENTO_HTTP_PORT", to.http_port);
    from.read_port("OTENTO_OPERATOR_PORT", to.operator_port);
}

Bytes operator_secret(std::string_view token) {
    return jwt::hmac_sha256(bytes_of(token), bytes_of("operators"));
}

aws::Pairs attributes_of(const reconcile::Entry& entry, const FleetNames& fleet) {
    // Omit values that change constantly, because each write may wake the registry's watchers.
    const std::string raft_id = std::to_string(entry.raft_id);
    aws::Pairs out{{"IP", entry.p2p_address.host},
                   {"env", fleet.environment},
                   {"order", raft_id},
                   {"p2pPort", std::to_string(entry.p2p_address.port)},
                   {"publicKey", entry.key},
                   {"raftId", raft_id},
                   {"raftPort", std::to_string(fleet.raft_port)},
                   {"role", entry.raft_id == 0 ? ""
                            : entry.voter      ? "voter"
                                               : "learner"}};
    std::erase_if(out, [](const auto& pair) { return pair.second.empty(); });
    return out;
}

}  // namespace otento::cloud
