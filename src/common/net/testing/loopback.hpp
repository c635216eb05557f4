// Helpers for test servers.
#pragma once

#include <common/net/http.hpp>

#include <memory>
#include <string>
#include <utility>

namespace otento::net::testing {

/// Returns options for a server that listens on any free loopback port.
[[nodiscard]] inline HttpOptions loopback() {
    HttpOptions options;
    options.port = 0;
    return options;
}

/// Handles a message by sending it back unchanged.
inline void echo(const std::shared_ptr<MessagePeer>& /*peer*/, std::string message,
                 const MessageRespond& respond) {
    respond(std::move(message));
}

}  // namespace otento::net::testing
