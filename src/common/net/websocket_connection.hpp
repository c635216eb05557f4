// A WebSocket connection (RFC 6455) that was upgraded from HTTP. It includes Asio, so it is private
// to net.
#pragma once

#include <common/net/connection.hpp>
#include <common/net/http.hpp>
#include <common/net/http_parser.hpp>

#include <functional>
#include <memory>

namespace otento::net {

/// The resources that a WebSocket connection uses from the server thread that owns it.
struct WebSocketContext {
    /// The event loop of the server thread. The object that owns the loop also owns `options` and
    /// `handler`, so they stay valid while the loop exists.
    std::weak_ptr<boost::asio::io_context> io;
    const HttpOptions* options = nullptr;
    const MessageHandler* handler = nullptr;
    /// Called once when the connection closes, so that the server can drop it.
    std::function<void()> on_closed;
};

/// Completes the WebSocket handshake on `socket` and starts receiving messages.
/// @param request  An upgrade request whose origin the caller has already allowed.
[[nodiscard]] std::shared_ptr<Connection> accept_websocket(TcpSocket socket,
                                                           const ParsedRequest& request,
                                                           WebSocketContext context);

}  // namespace otento::net
