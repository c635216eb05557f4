// How fresh the state has to be on which a request is answered. Any node answers, and a follower
// may be a few milliseconds behind the leader: who has just written, or read on another node, can
// say so.
#pragma once

#include <common/net/http.hpp>
#include <server/rpc/backend.hpp>

namespace otento::rpc {

struct Freshness {
    uint64_t min_block = 0;     ///< Not before this block.
    bool linearizable = false;  ///< With everything that was committed when the request came.
    [[nodiscard]] bool asked() const noexcept { return min_block != 0 || linearizable; }
};

/// From the headers `Otento-Min-Block: N` and `Otento-Fresh: true`, or the query
/// `?minBlock=N&fresh=true`. An error says what is wrong with them.
[[nodiscard]] Result<Freshness, std::string> freshness_of(const net::HttpRequest& request);

/// Calls `done` once: empty when the state is as wanted, else why it is not in time.
void await_freshness(Backend& backend, const Freshness& wanted,
                     std::function<void(std::string problem)> done);

}  // namespace otento::rpc
