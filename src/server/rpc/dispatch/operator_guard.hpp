// Requires the operator's token for methods that change the cluster (--rpc.operator-token).
#pragma once

#include <common/jsonrpc/error.hpp>
#include <common/net/credentials.hpp>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace otento::rpc {

/// JSON-RPC error code of a call that lacks the operator's token. Source: EIP-1193.
inline constexpr int UNAUTHORIZED = 4100;

struct OperatorGuard {
    /// Callback that checks the operator's token in an Authorization header. It returns why the
    /// token is invalid, or an empty string if it is valid. If the callback is unset, no client
    /// needs a token. If it is set, browsers and requests with the header Otento-Require-Token need
    /// the token for methods that change the cluster.
    std::function<std::string(std::string_view authorization)> verify = {};
    /// If true, all clients that connect from a non-loopback address need the operator's token for
    /// methods that change the cluster.
    bool remote_clients = false;

    /// Returns the error for a client that may not call `method`, or nothing if the client may.
    [[nodiscard]] std::optional<jsonrpc::Error> check(std::string_view method,
                                                      const net::Credentials& client) const;
};

}  // namespace otento::rpc
