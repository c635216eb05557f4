// Opening listening sockets. Private to net: includes Asio.
#pragma once

#include <common/base/result.hpp>
#include <common/net/listen_error.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace otento::net {

/// A listening socket, and the timer for pauses in which nothing can be accepted.
struct Acceptor {
    boost::asio::ip::tcp::acceptor socket;
    boost::asio::steady_timer pause;
};

/// Binds and listens at every address of this machine that `host` names, all with one port, so that
/// a client is served whichever of them it tries. `localhost` is 127.0.0.1, and ::1 where the
/// machine has it. Writes an error line with address and port when it cannot.
/// @param host  Name or literal; "::" takes IPv4 as well.
/// @param port  0: the kernel chooses; port_of() tells.
/// @return      At least one.
[[nodiscard]] Result<std::vector<Acceptor>, ListenError> open_acceptors(boost::asio::io_context& io,
                                                                        const std::string& host,
                                                                        uint16_t port);

/// The one port of all that open_acceptors() has returned.
[[nodiscard]] uint16_t port_of(const std::vector<Acceptor>& acceptors);

/// Until descriptors are free again, instead of spinning.
inline constexpr std::chrono::milliseconds ACCEPT_RETRY{100};

/// True for failures of accept() that pass when file descriptors or memory are freed.
[[nodiscard]] bool is_shortage(const boost::system::error_code& ec) noexcept;

}  // namespace otento::net
