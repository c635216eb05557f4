// Lets a request demand up-to-date state. Any node serves reads, and a follower can lag the leader
// by a few milliseconds. That matters to a client that has just written to or read from another
// node.
#pragma once

#include <common/net/http.hpp>
#include <server/rpc/backend.hpp>

namespace otento::rpc {

struct Freshness {
    /// The node must have this block before it responds; 0 for no minimum.
    uint64_t min_block = 0;
    /// If true, the node must first apply everything that was committed when the request arrived.
    bool linearizable = false;
    [[nodiscard]] bool asked() const noexcept { return min_block != 0 || linearizable; }
};

/// Reads the freshness requirement from the headers `Otento-Min-Block: N` and `Otento-Fresh: true`,
/// or from the query `?minBlock=N&fresh=true`. Returns an error message for an invalid value.
[[nodiscard]] Result<Freshness, std::string> freshness_of(const net::HttpRequest& request);

/// Waits until this node's state satisfies `wanted`, then calls `done` once with an empty string.
/// If it does not in time, calls `done` with the reason.
void await_freshness(Backend& backend, const Freshness& wanted,
                     std::function<void(std::string problem)> done);

}  // namespace otento::rpc
