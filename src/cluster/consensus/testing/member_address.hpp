// Distinct member addresses for tests.
#pragma once

#include <cluster/consensus/member.hpp>

#include <string>

namespace otento::consensus::testing {

[[nodiscard]] inline MemberAddress address_of(uint8_t n, uint64_t raft_id = 0) {
    MemberAddress out;
    out.raft_id = raft_id;
    out.node_key.bytes.fill(n);
    out.host = "10.0.0." + std::to_string(n);
    out.p2p_port = 30303;
    out.raft_port = 50400;
    return out;
}

}  // namespace otento::consensus::testing
