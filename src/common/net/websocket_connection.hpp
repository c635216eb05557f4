// A WebSocket (RFC 6455) that took over an HTTP connection. Private to net: includes Asio.
#pragma once

#include <common/net/connection.hpp>
#include <common/net/http.hpp>
#include <common/net/http_parser.hpp>

#include <functional>
#include <memory>

namespace otento::net {

/// What a connection needs of the thread that owns it.
struct WebSocketContext {
    std::weak_ptr<boost::asio::io_context> io;  ///< What owns it owns the others, too.
    const HttpOptions* options = nullptr;
    const MessageHandler* handler = nullptr;
    std::function<void()> on_closed;  ///< Once: forget it.
};

/// Answers the handshake and goes on from there.
/// @param request  Asks for a WebSocket, and its origin may.
[[nodiscard]] std::shared_ptr<Connection> accept_websocket(TcpSocket socket,
                                                           const ParsedRequest& request,
                                                           WebSocketContext context);

}  // namespace otento::net
