// What a server knows of its connections, whatever they speak. Private to net: includes Asio.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <cstdint>

namespace otento::net {

using TcpSocket =
    boost::asio::basic_stream_socket<boost::asio::ip::tcp, boost::asio::io_context::executor_type>;

/// Lives on the thread that owns it.
class Connection {
  public:
    Connection() = default;
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;
    virtual ~Connection() = default;

    /// Takes nothing more; closes when what is in flight is answered and written.
    virtual void finish() = 0;
    virtual void close() = 0;
    /// Milliseconds for which it has been of no use; 0 while it is.
    [[nodiscard]] virtual uint64_t idle_ms(uint64_t now_ms) const noexcept = 0;
};

}  // namespace otento::net
