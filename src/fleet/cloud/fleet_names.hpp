// The settings that the node tasks and the Lambda function of one AWS fleet share.
#pragma once

#include <common/aws/http.hpp>
#include <fleet/cloud/variables.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>

namespace otento::cloud {

struct FleetNames {
    /// The fleet's name, which appears as "env" in registry entries and events.
    std::string environment{};
    std::string registry{};  ///< ID or ARN of the Cloud Map service that lists the nodes.
    std::string token{};     ///< Secret token that a new node presents to join the cluster.
    /// ARN of the Secrets Manager secret that has the current and the earlier join tokens. Empty if
    /// `token` is the only one.
    std::string token_secret{};
    // Every task has its own IP address, so all tasks use the same ports.
    uint16_t p2p_port = 30303;
    uint16_t raft_port = 50400;
    uint16_t http_port = 8545;      ///< Port on which nodes serve JSON-RPC to clients.
    uint16_t operator_port = 8551;  ///< Authenticated JSON-RPC port that the Lambda function uses.
};

/// Reads the required variables OTENTO_ENVIRONMENT, OTENTO_REGISTRY and OTENTO_JOIN_TOKEN, and the
/// optional OTENTO_P2P_PORT, OTENTO_RAFT_PORT, OTENTO_HTTP_PORT and OTENTO_OPERATOR_PORT. If
/// OTENTO_TOKEN_SECRET is set, OTENTO_JOIN_TOKEN is optional too. Errors are recorded in `from`.
void read_fleet_names(Variables& from, FleetNames& to);

/// Returns the JWT secret of the nodes' operator port. It is derived from the join token, which all
/// nodes and the Lambda function have.
[[nodiscard]] Bytes operator_secret(std::string_view token);

/// Returns the attributes that describe a node in Cloud Map and in events. Omits empty values.
[[nodiscard]] aws::Pairs attributes_of(const reconcile::Entry& entry, const FleetNames& fleet);

}  // namespace otento::cloud
