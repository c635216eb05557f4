// What this member tells those who ask in a p2p::Conversation.
#pragma once

#include <cluster/consensus/ledger.hpp>
#include <cluster/ordering/orderer.hpp>
#include <cluster/sync/requests.hpp>

#include <string>

namespace otento::sync {

/// The address in `address:port` or `[address]:port`: from where an asker came.
[[nodiscard]] std::string host_of(const std::string& remote);

/// The place of whoever has proven `node_key`.
[[nodiscard]] JoinResponse join_response_to(const crypto::PublicKey& node_key,
                                            const ordering::Status& orderer,
                                            const consensus::MemberKeys& member_keys);

}  // namespace otento::sync
