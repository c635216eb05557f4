// Lets a request demand up-to-date state. Any node serves reads, and a follower can lag the leader
// by a few milliseconds. That matters to a client that has just written to or read from another
// node.
#pragma once

#include <common/net/http.hpp>
#include <server/rpc/backend.hpp>

namespace otento::rpc {

struct Freshness {
    /// Number of the block that this node must have before it responds to the request; 0 for no
    /// minimum.
    uint64_t min_block = 0;
    /// If true, the read is linearizable: before responding, this node must apply everything that
    /// the cluster had committed when the request arrived.
    bool linearizable = false;
    /// If true, the client has sent `fresh=false`. It accepts this node's own state even if the
    /// node gives session guarantees by default.
    bool accepts_stale = false;
    [[nodiscard]] bool asked() const noexcept { return min_block != 0 || linearizable; }
};

/// Reads the freshness requirement from the headers `Otento-Min-Block: N` and `Otento-Fresh: true`,
/// or from the query `?minBlock=N&fresh=true`. Returns an error message for an invalid value.
[[nodiscard]] Result<Freshness, std::string> freshness_of(const net::HttpRequest& request);
/// Returns true if the query of a WebSocket's request target has `fresh=false`.
[[nodiscard]] bool accepts_stale(std::string_view target);

/// Waits until this node's chain is as up to date as `wanted` demands, then calls `done` once with
/// an empty string. `done` gets an error message on a timeout or if `min_block` does not exist yet.
void await_freshness(Backend& backend, const Freshness& wanted,
                     std::function<void(std::string problem)> done);

}  // namespace otento::rpc
