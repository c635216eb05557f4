// Servers of tests: where they listen, and what they answer.
#pragma once

#include <common/net/http.hpp>

#include <memory>
#include <string>
#include <utility>

namespace otento::net::testing {

/// Any free port of loopback.
[[nodiscard]] inline HttpOptions loopback() {
    HttpOptions options;
    options.port = 0;
    return options;
}

/// Answers a message with itself.
inline void echo(const std::shared_ptr<MessagePeer>& /*peer*/, std::string message,
                 const MessageRespond& respond) {
    respond(std::move(message));
}

}  // namespace otento::net::testing
