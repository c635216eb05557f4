// Connections that carry messages both ways at any time: WebSockets and the local socket.
#pragma once

#include <common/net/client.hpp>
#include <common/net/credentials.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::net {

/// The far end of such a connection. Any thread.
class MessagePeer : public Client {
  public:
    /// Sends what the peer did not ask for, behind all answers given before. Never waits: a peer
    /// that leaves too much unread is cut off.
    /// @return  False if it is gone.
    virtual bool push(std::shared_ptr<const std::string> message) = 0;

    /// Returns the credentials of the handshake that opened the connection.
    [[nodiscard]] virtual Credentials credentials() const { return {}; }
};

/// Answers one message: any thread, once; an empty text answers nothing.
using MessageRespond = std::function<void(std::string)>;

/// Called on the connection's thread.
using MessageHandler = std::function<void(const std::shared_ptr<MessagePeer>& peer,
                                          std::string message, MessageRespond respond)>;

/// What a connection may cost.
struct MessageLimits {
    size_t message_bytes_max = size_t{32} << 20;
    /// Messages answered at a time, with about message_bytes_max in all; more wait in the socket.
    size_t in_flight_max = 64;
    /// Unread output above which no further message is taken.
    size_t output_bytes_soft_max = size_t{1} << 20;
    /// Unread messages from push(), and their bytes, above which the connection is closed.
    size_t pushed_max = 20'000;
    size_t pushed_bytes_max = size_t{64} << 20;
};

}  // namespace otento::net
