// Types for connections on which either side may send a message at any time: WebSocket and IPC.
#pragma once

#include <common/net/client.hpp>
#include <common/net/credentials.hpp>
#include <common/net/response_stream.hpp>

#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace otento::net {

/// The client of a WebSocket or IPC connection. Thread-safe.
class MessagePeer : public Client {
  public:
    /// Sends an unsolicited message, such as a notification, after all earlier responses. Never
    /// blocks. If the client leaves too many messages unread, its connection is closed.
    /// @return  False if the connection is closed.
    virtual bool push(std::shared_ptr<const std::string> message) = 0;

    /// Returns the credentials of the handshake that opened the connection.
    [[nodiscard]] virtual Credentials credentials() const { return {}; }
};

/// The response to one message. It converts implicitly from the text of a complete response.
struct MessageResponse {
    MessageResponse() = default;
    MessageResponse(std::string complete) : text(std::move(complete)) {}
    MessageResponse(const char* complete) : text(complete) {}

    std::string text;
    /// Produces what follows `text` in the same message. Null if `text` is the complete response.
    std::shared_ptr<ResponseStream> rest;
    ReservationPtr reservation;  ///< The server holds it until `text` is written.
};

/// Sends the response to one message. Call it once, from any thread. An empty string sends nothing.
using MessageRespond = std::function<void(MessageResponse)>;

/// Handles one message from a client. The server calls it on the connection's thread.
using MessageHandler = std::function<void(const std::shared_ptr<MessagePeer>& peer,
                                          std::string message, MessageRespond respond)>;

/// Resource limits for one WebSocket or IPC connection.
struct MessageLimits {
    size_t message_bytes_max = size_t{32} << 20;
    /// Maximum number of requests being handled at once. Together they may hold about
    /// `message_bytes_max` bytes. Further requests wait in the socket.
    size_t in_flight_max = 64;
    /// The server stops reading requests while this many bytes of output are not yet written.
    size_t output_bytes_soft_max = size_t{1} << 20;
    /// Maximum number of notifications that may wait to be sent to one client. Exceeding it closes
    /// the connection.
    size_t pushed_max = 20'000;
    /// Maximum total size in bytes of the notifications that wait to be sent to one client.
    /// Exceeding it closes the connection.
    size_t pushed_bytes_max = size_t{64} << 20;
    /// Counts the notifications that wait on all connections that have a copy of these limits.
    MemoryBudget pushed_total{size_t{256} << 20};
    /// Replaces `pushed_bytes_max` while `pushed_total` is exhausted.
    size_t pushed_bytes_under_pressure_max = size_t{256} << 10;
    /// While a response with a stream or a reservation waits, the connection closes if the client
    /// reads nothing during one full interval of this length.
    uint32_t stall_timeout_ms = 30'000;
};

}  // namespace otento::net
