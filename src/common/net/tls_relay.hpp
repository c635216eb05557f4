// Connects an accepted socket to a TlsTerminator. It includes Asio, so it is private to net.
#pragma once

#include <common/net/connection.hpp>
#include <common/net/tls_terminator.hpp>

#include <optional>

namespace otento::net {

/// Takes ownership of an accepted socket and relays its TLS traffic on the same thread.
/// @return  A socket that carries the plaintext. It reaches end of file when the client disconnects
/// or fails the handshake. Returns nothing if the process has no free file descriptors.
[[nodiscard]] std::optional<TcpSocket> relay_tls(TlsTerminator& tls_terminator, TcpSocket client);

}  // namespace otento::net
