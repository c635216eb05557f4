// What an HTTP request or a WebSocket handshake reveals about the client that sent it.
#pragma once

#include <string>

namespace otento::net {

struct HttpRequest;

/// The data that identifies the client of a request. All fields are empty for an IPC client.
struct Credentials {
    std::string remote = {};  ///< IP address of the TCP peer.
    /// Value of the Origin header, which browsers send with every POST and WebSocket handshake.
    std::string origin = {};
    std::string authorization = {};  ///< Value of the Authorization header.
    /// True if the request has the header Otento-Require-Token, which a proxy adds for untrusted
    /// clients.
    bool token_required = false;
    std::string target = {};  ///< Path and query of the URL that the client has connected to.
};

/// Returns the credentials that `request` carries.
[[nodiscard]] Credentials credentials_of(const HttpRequest& request);

}  // namespace otento::net
