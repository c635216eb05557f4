#include <server/etcd_orderer/connection.hpp>

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>

namespace otento::etcd_orderer {

namespace {

/// Returns the local address from which this machine reaches `url`. The other members reach the
/// same etcd, so they can probably reach that address.
std::string own_address_towards(const std::string& url) {
    const size_t host_at = url.find("://") + 3;
    const size_t colon = url.rfind(':');
    std::string host = url.substr(host_at, colon - host_at);
    if (host.starts_with('[')) {
        host = host.substr(1, host.size() - 2);
    }
    addrinfo hints{};
    hints.ai_socktype = SOCK_DGRAM;
    addrinfo* found = nullptr;
    std::string out = "127.0.0.1";
    if (getaddrinfo(host.c_str(), url.c_str() + colon + 1, &hints, &found) != 0) {
        return out;
    }
    const int socket = ::socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    sockaddr_storage own{};
    socklen_t size = sizeof own;
    char text[NI_MAXHOST];
    // A datagram socket sends nothing when it connects.
    if (connect(socket, found->ai_addr, found->ai_addrlen) == 0 &&
        getsockname(socket, reinterpret_cast<sockaddr*>(&own), &size) == 0 &&
        getnameinfo(reinterpret_cast<sockaddr*>(&own), size, text, sizeof text, nullptr, 0,
                    NI_NUMERICHOST) == 0) {
        out = text;
    }
    close(socket);
    freeaddrinfo(found);
    return out;
}

}  // namespace

Result<etcd::Order, std::string> parse_order_flags(const config::NodeOptions& options) {
    auto out = etcd::parse_order(options.order);
    if (!out) {
        return Err("--order " + out.error());
    }
    out->access.authorities = options.order_authorities;
    out->access.certificate = options.order_certificate;
    out->access.key = options.order_key;
    const size_t colon = options.order_user.find(':');
    out->access.user = options.order_user.substr(0, colon);
    if (colon != std::string::npos) {
        out->access.password = options.order_user.substr(colon + 1);
    }
    return out;
}

consensus::MemberAddress own_address(const config::NodeOptions& options, const etcd::Order& order,
                                     const crypto::PublicKey& public_key, uint64_t id) {
    const bool everywhere = options.listen_host == "0.0.0.0" || options.listen_host == "::";
    return {.raft_id = id,
            .node_key = public_key,
            .host = !options.advertise_host.empty() ? options.advertise_host
                    : everywhere                    ? own_address_towards(order.access.endpoints[0])
                                                    : options.listen_host,
            .p2p_port = options.p2p_port,
            .raft_port = options.raft_port};
}

const std::atomic<bool>& never_stop() {
    static const std::atomic<bool> NEVER{false};
    return NEVER;
}

bool stop_signal_pending() {
    sigset_t pending;
    sigemptyset(&pending);
    sigpending(&pending);
    return sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1;
}

}  // namespace otento::etcd_orderer
