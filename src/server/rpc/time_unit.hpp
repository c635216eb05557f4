// The unit in which JSON-RPC responses show the timestamps of GoQuorum's blocks.
#pragma once

#include <cstdint>

namespace otento::rpc {

/// A client's choice of unit. It does not affect blocks under Otento's rules, whose headers store
/// seconds.
enum class TimeUnit : uint8_t {
    node_default,  ///< The unit that --http.seconds selects.
    seconds,
    nanoseconds,  ///< The number in the header, from which a client can compute the block hash.
};

}  // namespace otento::rpc
