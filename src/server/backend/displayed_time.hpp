// How JSON-RPC responses show the timestamp of a block.
#pragma once

#include <ledger/eth_json/forms.hpp>
#include <ledger/types/genesis.hpp>
#include <server/rpc/time_unit.hpp>

namespace otento::backend {

/// Returns true if a client that has chosen `unit` gets seconds. `by_default` is --http.seconds.
[[nodiscard]] constexpr bool shows_seconds(rpc::TimeUnit unit, bool by_default) noexcept {
    return unit == rpc::TimeUnit::node_default ? by_default : unit == rpc::TimeUnit::seconds;
}

/// Returns a block's timestamp as JSON-RPC shows it. GoQuorum's Raft chains count nanoseconds
/// instead of seconds, and most client libraries fail on numbers that large.
/// @param seconds  If true, such timestamps are shown in seconds, with
/// the nanoseconds in a separate field.
[[nodiscard]] eth_json::BlockTime displayed_time(const types::Header& header,
                                                 const types::ChainConfig& config, bool seconds);

}  // namespace otento::backend
