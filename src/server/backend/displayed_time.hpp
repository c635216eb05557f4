// How JSON-RPC answers show the time of a block.
#pragma once

#include <common/jsonrpc/forms.hpp>
#include <ledger/types/genesis.hpp>

namespace otento::backend {

/// Chains of GoQuorum count nanoseconds where every other Ethereum chain counts seconds, and most
/// libraries fail on the size of the number.
/// @param seconds  --http.seconds: seconds for those chains as well, with the nanoseconds beside
///                 them.
[[nodiscard]] jsonrpc::BlockTime displayed_time(const types::Header& header,
                                                const types::ChainConfig& config, bool seconds);

}  // namespace otento::backend
