#include <common/net/acceptor.hpp>

#include <common/base/ascii.hpp>
#include <common/base/logger.hpp>

#include <boost/asio/ip/v6_only.hpp>

#include <algorithm>
#include <cerrno>

namespace otento::net {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;
namespace asio = boost::asio;

constexpr int ANY_PORT_ATTEMPTS = 16;

ListenError listen_error(const error_code& ec) noexcept {
    if (ec == asio::error::address_in_use) {
        return ListenError::address_in_use;
    }
    if (ec == asio::error::access_denied) {
        return ListenError::permission_denied;
    }
    const bool unknown_address = ec.value() == EADDRNOTAVAIL || ec.value() == EAFNOSUPPORT;
    return unknown_address ? ListenError::bad_address : ListenError::other;
}

/// Of the name, IPv4 first.
std::vector<asio::ip::address> addresses_of(asio::io_context& io, const std::string& host) {
    if (equal_ignoring_case(host, "localhost")) {
        // RFC 6761 6.3: whatever a hosts file says, and where there is none.
        return {asio::ip::address_v4::loopback(), asio::ip::address_v6::loopback()};
    }
    error_code ec;
    std::vector<asio::ip::address> out;
    for (const auto& found : tcp::resolver(io).resolve(host, "", tcp::resolver::passive, ec)) {
        const asio::ip::address address = found.endpoint().address();
        if (std::ranges::find(out, address) == out.end()) {
            out.push_back(address);
        }
    }
    std::ranges::partition(out, [](const auto& address) { return address.is_v4(); });
    return out;
}

Result<tcp::acceptor, ListenError> open_one(asio::io_context& io, const tcp::endpoint& endpoint,
                                            bool alone) {
    error_code ec;
    tcp::acceptor acceptor(io);
    acceptor.open(endpoint.protocol(), ec);
    if (!ec) {
        acceptor.set_option(tcp::acceptor::reuse_address(true), ec);
    }
    if (!ec && endpoint.protocol() == tcp::v6()) {
        // Beside an IPv4 socket on the same port there is no room for one that takes both.
        acceptor.set_option(asio::ip::v6_only(!alone), ec);
    }
    if (!ec) {
        acceptor.bind(endpoint, ec);
    }
    if (!ec) {
        acceptor.listen(tcp::acceptor::max_listen_connections, ec);
    }
    if (ec) {
        return Err(listen_error(ec));
    }
    return acceptor;
}

Result<std::vector<Acceptor>, ListenError> open_all(asio::io_context& io,
                                                    const std::vector<asio::ip::address>& addresses,
                                                    uint16_t port) {
    std::vector<Acceptor> out;
    for (const asio::ip::address& address : addresses) {
        auto opened = open_one(io, {address, port}, addresses.size() == 1);
        if (!opened && opened.error() == ListenError::bad_address) {
            continue;  // Of another machine, or of a protocol that this one does not have.
        }
        if (!opened) {
            return Err(opened.error());
        }
        out.push_back({*std::move(opened), asio::steady_timer(io)});
        port = port_of(out);
    }
    if (out.empty()) {
        return Err(ListenError::bad_address);
    }
    return out;
}

}  // namespace

std::string_view to_string(ListenError error) noexcept {
    switch (error) {
        case ListenError::address_in_use:
            return "address already in use";
        case ListenError::bad_address:
            return "the listen address is not an address of this machine";
        case ListenError::permission_denied:
            return "permission denied";
        case ListenError::other:
            return "listening failed";
    }
    return "unknown";
}

Result<std::vector<Acceptor>, ListenError> open_acceptors(asio::io_context& io,
                                                          const std::string& host, uint16_t port) {
    const auto addresses = addresses_of(io, host);
    auto result = open_all(io, addresses, port);
    // A port that is free at one address may be taken at the next.
    for (int again = 0; port == 0 && again < ANY_PORT_ATTEMPTS && !result &&
                        result.error() == ListenError::address_in_use;
         ++again) {
        result = open_all(io, addresses, port);
    }
    if (!result) {
        logger::error("net", "Cannot listen on {}:{}: {}", host, port, to_string(result.error()));
    }
    return result;
}

uint16_t port_of(const std::vector<Acceptor>& acceptors) {
    error_code ec;
    return acceptors.front().socket.local_endpoint(ec).port();
}

bool is_shortage(const error_code& ec) noexcept {
    return ec == asio::error::no_descriptors || ec == asio::error::no_memory ||
           ec == asio::error::no_buffer_space || ec.value() == ENFILE;
}

}  // namespace otento::net
