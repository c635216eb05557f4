#include <common/net/client.hpp>

#include <poll.h>

namespace otento::net {

bool TcpClientEnd::gone() const noexcept {
    if (closed_) {
        return true;
    }
    // TCP does not tell a client that has closed its half only from one that is gone; Go's HTTP
    // server, and so geth, takes both for gone.
    pollfd probe{.fd = socket_, .events = POLLRDHUP, .revents = 0};
    return ::poll(&probe, 1, 0) == 1;
}

}  // namespace otento::net
