#include <common/net/client.hpp>

#include <poll.h>

namespace otento::net {

bool TcpClientEnd::gone() const noexcept {
    if (closed_) {
        return true;
    }
    // TCP cannot distinguish a client that closed only its sending side from one that disconnected.
    // Like Go's HTTP server, and therefore geth, treat both as disconnected.
    pollfd probe{.fd = socket_, .events = POLLRDHUP, .revents = 0};
    return ::poll(&probe, 1, 0) == 1;
}

}  // namespace otento::net
