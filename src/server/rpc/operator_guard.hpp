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
    /// Returns why an Authorization header is invalid, or an empty string if it is valid. If this
    /// function is empty, no client needs a token. Otherwise browsers need one, and so do requests
    /// with the header Otento-Require-Token.
    std::function<std::string(std::string_view authorization)> verify = {};
    bool remote_clients = false;  ///< Clients that do not connect over loopback need one too.

    /// Returns the error for a client that may not call `method`, or nothing if the client may.
    [[nodiscard]] std::optional<jsonrpc::Error> check(std::string_view method,
                                                      const net::Credentials& client) const;
};

}  // namespace otento::rpc
