// What all parts of one fleet on AWS agree about: its name, its registry, its ports, its secret.
#pragma once

#include <common/aws/http.hpp>
#include <fleet/cloud/variables.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>

namespace otento::cloud {

struct FleetNames {
    std::string environment{};  ///< The fleet's name, for whoever looks nodes up.
    std::string registry{};     ///< Id or ARN of a Cloud Map service.
    std::string token{};        ///< By which a node joins.
    // The same in every task: each has an address of its own.
    uint16_t p2p_port = 30303;
    uint16_t raft_port = 50400;
    uint16_t http_port = 8545;      ///< For clients.
    uint16_t operator_port = 8551;  ///< For the fleet itself, which proves who it is.
};

/// OTENTO_ENVIRONMENT, OTENTO_REGISTRY, OTENTO_JOIN_TOKEN, and where others than the usual ports
/// are wanted OTENTO_P2P_PORT, OTENTO_RAFT_PORT, OTENTO_HTTP_PORT and OTENTO_OPERATOR_PORT.
void read_fleet_names(Variables& from, FleetNames& to);

/// Opens the port for operators of every node: made of the token that all of them have.
[[nodiscard]] Bytes operator_secret(const FleetNames& fleet);

/// What the registry and events say about a node.
[[nodiscard]] aws::Pairs attributes_of(const reconcile::Entry& entry, const FleetNames& fleet);

}  // namespace otento::cloud
