// The protocol-independent interface through which a server manages its connections. It includes
// Asio, so it is private to net.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <cstdint>

namespace otento::net {

using TcpSocket =
    boost::asio::basic_stream_socket<boost::asio::ip::tcp, boost::asio::io_context::executor_type>;

/// One client connection of a server. Only the thread that owns it may use it.
class Connection {
  public:
    Connection() = default;
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;
    virtual ~Connection() = default;

    /// Stops accepting requests, and closes the connection once all pending responses are written.
    virtual void finish() = 0;
    virtual void close() = 0;
    /// Returns how many milliseconds the connection has been idle, or 0 if it is in use.
    [[nodiscard]] virtual uint64_t idle_ms(uint64_t now_ms) const noexcept = 0;
};

}  // namespace otento::net
