// Parses --order, which names the etcd servers and the key prefix under which the log is stored.
#pragma once

#include <common/base/result.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::etcd {

/// The addresses of an etcd cluster and the credentials for it.
struct Access {
    std::vector<std::string> endpoints{};  ///< Server URLs: http://HOST:PORT or https://HOST:PORT.
    /// Path of the PEM file with the CA certificates that verify the servers; empty if there is
    /// none.
    std::string authorities{};
    /// Paths of the PEM files with the client certificate and its key; empty if there are none.
    std::string certificate{};
    std::string key{};
    std::string user{};  ///< The etcd user name; empty if no login is needed.
    std::string password{};
};

struct Order {
    Access access{};
    /// The prefix of all keys. It starts with a slash and does not end with one.
    std::string prefix{};
};

/// Parses "etcd://HOST:PORT,HOST:PORT/PREFIX". The scheme "etcds://" selects TLS.
[[nodiscard]] Result<Order, std::string> parse_order(std::string_view text);

}  // namespace otento::etcd
