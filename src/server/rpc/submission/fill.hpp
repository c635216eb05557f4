// Transactions that a client describes and this node completes and signs.
#pragma once

#include <ledger/eth_json/call.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

/// What a client wants sent; private transactions of GoQuorum are refused.
[[nodiscard]] Result<eth_json::CallObject, Error> transaction_param(const Params& params);

/// Completes gas (by an estimate) and price (EIP-1559 where there is a base fee); the nonce stays
/// 0 where none is given.
[[nodiscard]] Result<types::Transaction, Error> fill(const Context& context,
                                                     eth_json::CallObject call);

/// As above for eth_signTransaction, which must be told gas, price and nonce.
[[nodiscard]] Result<types::Transaction, Error> complete(const Context& context,
                                                         eth_json::CallObject call);

}  // namespace otento::rpc
