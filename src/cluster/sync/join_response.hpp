// Builds a member's response to a JoinRequest.
#pragma once

#include <cluster/consensus/ledger.hpp>
#include <cluster/ordering/orderer.hpp>
#include <cluster/sync/requests.hpp>

#include <string>

namespace otento::sync {

/// Returns the address part of `address:port` or `[address]:port`.
[[nodiscard]] std::string host_of(const std::string& remote);

/// Returns the response for the node that authenticated with `node_key`: its Raft ID and the
/// membership if it is a member, or else whether it was removed.
[[nodiscard]] JoinResponse join_response_to(const crypto::PublicKey& node_key,
                                            const ordering::Status& orderer,
                                            const consensus::MemberKeys& member_keys);

}  // namespace otento::sync
