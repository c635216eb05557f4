// A connection's way through a TlsTerminator. Private to net: includes Asio.
#pragma once

#include <common/net/connection.hpp>
#include <common/net/tls_terminator.hpp>

#include <optional>

namespace otento::net {

/// Takes over an accepted socket.
/// @return  What carries its plain bytes, on the same thread; it ends when the client has gone, or
///          has not got through. Empty: no file descriptors are left.
[[nodiscard]] std::optional<TcpSocket> relay_tls(TlsTerminator& tls_terminator, TcpSocket client);

}  // namespace otento::net
