// What an HTTP request or a WebSocket handshake reveals about the client that sent it.
#pragma once

#include <string>

namespace otento::net {

struct HttpRequest;

/// All fields are empty for a client of the local socket.
struct Credentials {
    std::string remote = {};         ///< IP address of the TCP peer.
    std::string origin = {};         ///< Browsers send this header with every POST and handshake.
    std::string authorization = {};  ///< Value of the Authorization header.
    /// The request has the header Otento-Require-Token, which a proxy adds for untrusted clients.
    bool token_required = false;
};

/// Returns the credentials that `request` carries.
[[nodiscard]] Credentials credentials_of(const HttpRequest& request);

}  // namespace otento::net
